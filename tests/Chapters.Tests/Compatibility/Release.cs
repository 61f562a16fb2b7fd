using System.IO.Compression;
using System.Text.Json.Nodes;
using Fundamentals.Cli.Executing;
using Fundamentals.Notebooks.Documents;

namespace Chapters.Tests.Compatibility;

/// <summary>A release (see snapshot.sh), unpacked so that its own setup.csx loads the current libraries.</summary>
public class Release : IAsyncDisposable
{
    private readonly TemporaryFolder _folder;
    private readonly NotebookWorker _worker;

    internal Release(string commit)
    {
        _folder = Unpack(commit);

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

    /// <summary>Reads a sample from capture-browser.mjs.</summary>
    public static JsonNode ReadSample(string commit, string name) =>
        JsonNode.Parse(File.ReadAllText(PathOf($"{commit}.{name}.json")))!;

    /// <summary>Unpacks a snapshot into a folder that the caller may change, and must dispose.</summary>
    internal static TemporaryFolder Unpack(string commit)
    {
        var folder = new TemporaryFolder();
        ZipFile.ExtractToDirectory(PathOf($"{commit}.zip"), folder.Path);
        return folder;
    }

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

    /// <summary>
    /// Gets a released notebook with the outputs that it has on the current libraries. If its code is unchanged, it
    /// needn't run again, because <c>verify</c> checks the current notebook's committed outputs.
    /// </summary>
    public async Task<NotebookDocument> WithCurrentOutputsAsync(string name)
    {
        var (released, current) = (Load(name), NotebookDocument.Load(Book.PathOf($"{name}.ipynb")));
        var isUnchanged = _folder.Read("notebooks/setup.csx") == _folder.Read("current/setup.csx")
            && CodeOf(released).SequenceEqual(CodeOf(current));
        return isUnchanged ? current : await RunAsync(released);

        static IEnumerable<string> CodeOf(NotebookDocument notebook) =>
            notebook.Cells.Where(cell => cell.Kind == CellKind.Code).Select(cell => cell.Source);
    }

    public async ValueTask DisposeAsync()
    {
        await _worker.DisposeAsync();
        _folder.Dispose();
        GC.SuppressFinalize(this);
    }
}

public sealed class Release953787d() : Release("953787d")
{
    public const string Collection = "Release 953787d";
}

[CollectionDefinition(Release953787d.Collection)]
public sealed class Release953787dDefinition : ICollectionFixture<Release953787d>;
