using System.IO.Compression;
using Fundamentals.Cli.Executing;
using Fundamentals.Notebooks.Documents;

namespace Chapters.Tests.Compatibility;

/// <summary>A release (see snapshot.sh), unpacked so that its own setup.csx loads the current libraries.</summary>
public abstract class Release : IAsyncDisposable
{
    private readonly TemporaryFolder _folder = new();
    private readonly NotebookWorker _worker;

    protected Release(string commit)
    {
        var snapshot = PathOf($"{commit}.zip");
        ZipFile.ExtractToDirectory(snapshot, _folder.Path);

        const string libraries = "artifacts/bin/Fundamentals.Exercises";
        Directory.CreateDirectory(_folder[libraries]);
        foreach (var file in Directory.EnumerateFiles(Path.Combine(Book.Root, libraries)))
            File.Copy(file, _folder[$"{libraries}/{Path.GetFileName(file)}"]);

        _folder.Write("current/setup.csx", File.ReadAllText(Book.PathOf("setup.csx")));
        _worker = new NotebookWorker(_folder.Path);
    }

    public string ApiFolder => _folder["api"];

    public string NotebookFolder => _folder["notebooks"];

    /// <summary>Gets the path of a file next to the snapshots.</summary>
    public static string PathOf(string file) => Path.Combine(Book.Root, "tests", "Chapters.Tests", "Compatibility", file);

    public NotebookDocument Load(string name) => NotebookDocument.Load(_folder[$"notebooks/{name}.ipynb"]);

    /// <summary>Saves a notebook next to the current setup.csx.</summary>
    public NotebookDocument SaveWithCurrentSetup(NotebookDocument notebook, string subfolder = "")
    {
        var path = Path.Combine("current", subfolder, Path.GetFileName(notebook.Path));
        return NotebookDocument.Load(_folder.Write(path, notebook.ToJson()));
    }

    /// <summary>Runs a notebook, and fails the test if a cell fails.</summary>
    public async Task<NotebookDocument> RunAsync(NotebookDocument notebook)
    {
        var execution = await _worker.RunAsync(notebook, _ => { }, TestContext.Current.CancellationToken);
        Assert.True(execution.Failure is null, execution.Failure);
        return execution.Executed!;
    }

    public async ValueTask DisposeAsync()
    {
        await _worker.DisposeAsync();
        _folder.Dispose();
        GC.SuppressFinalize(this);
    }
}

public sealed class Release4e19bcd() : Release("4e19bcd")
{
    public const string Collection = "Release 4e19bcd";

    public static TheoryData<string> Chapters => Sweep.IsWhole
        ?
        [
            "00-start-here", "01-fallacies", "02-cap", "03-pacelc", "04-consistency-models", "05-clocks",
            "06-replication", "07-consensus", "08-failure-modes", "09-byzantine", "10-partitioning", "12-messages",
            "13-staying-up", "14-observability",
        ]
        : ["00-start-here", "07-consensus"];
}

public sealed class Release953787d() : Release("953787d")
{
    public const string Collection = "Release 953787d";
}

[CollectionDefinition(Release4e19bcd.Collection)]
public sealed class Release4e19bcdDefinition : ICollectionFixture<Release4e19bcd>;

[CollectionDefinition(Release953787d.Collection)]
public sealed class Release953787dDefinition : ICollectionFixture<Release953787d>;
