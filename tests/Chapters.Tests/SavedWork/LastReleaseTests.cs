using System.IO.Compression;
using System.Text.RegularExpressions;
using Fundamentals.Cli.Executing;
using Fundamentals.Notebooks.Documents;

namespace Chapters.Tests.SavedWork;

/// <summary>The last release's notebooks run after the upgrade steps. Their outputs may differ.</summary>
[Trait("Runs", "InFull")]
public sealed partial class LastReleaseTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    [Fact]
    public async Task Notebooks_OnTodaysLibraries_RunWithoutAnError()
    {
        var cancellationToken = TestContext.Current.CancellationToken;
        await ExtractNotebooksAsync(cancellationToken);
        _folder.Write("notebooks/setup.csx", Book.ReadPortableSetup());
        ApplyUpgradeSteps();
        var notebooks = Directory.GetFiles(_folder["notebooks"], "*.ipynb", SearchOption.AllDirectories);
        await using var worker = new NotebookWorker(_folder.Path);

        List<string> failures = [];
        foreach (var path in notebooks.Order(StringComparer.Ordinal))
        {
            var execution = await worker.RunAsync(NotebookDocument.Load(path), _ => { }, cancellationToken);
            if (execution.Failure is { } failure)
                failures.Add(failure);
        }

        Assert.NotEmpty(notebooks);
        Assert.True(failures.Count == 0, string.Join("\n\n", failures));
    }

    public void Dispose() => _folder.Dispose();

    // These are the changelog's steps that a released notebook needs.
    private void ApplyUpgradeSteps()
    {
        foreach (var path in Directory.GetFiles(_folder["notebooks"], "*.*", SearchOption.AllDirectories))
            File.WriteAllText(path, DeletedCall().Replace(File.ReadAllText(path), ""));
    }

    [GeneratedRegex(
        @"ui\.NeverFixed\(.*?\);|SliderChart\.Of\(.*?\){4}", RegexOptions.Singleline, matchTimeoutMilliseconds: 10_000)]
    private static partial Regex DeletedCall();

    // The labs are left out, because they take minutes on real servers.
    private async Task ExtractNotebooksAsync(CancellationToken cancellationToken)
    {
        var archive = _folder["notebooks.zip"];
        string[] arguments = ["archive", "--output", archive, Releases.Newest, "notebooks", ":!notebooks/labs"];
        using var git = new ProgramRun("git", arguments, Book.Root);
        var (exitCode, _, error) = await git.EndAsync();
        Assert.SkipWhen(
            exitCode != 0,
            $"Git can't read release {Releases.Newest}. In a shallow clone, run 'git fetch --unshallow'. {error}");
        await ZipFile.ExtractToDirectoryAsync(archive, _folder.Path, cancellationToken);
    }
}
