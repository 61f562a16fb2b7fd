using Chapters.Tests.Live;
using Chapters.Tests.Pages;

[assembly: AssemblyFixture(typeof(PublishedEngine))]

namespace Chapters.Tests.Live;

/// <summary>The live book and its engine, which take minutes to make. Every <see cref="LiveEngine"/> shares them.</summary>
public sealed class PublishedEngine : IAsyncDisposable
{
    private readonly TemporaryFolder _folder = new();
    private readonly Lazy<Task> _published;

    public PublishedEngine()
    {
        _published = new(PublishAsync);
        CurrentBook = new LiveBook(Folder);
    }

    /// <summary>Gets the folder that has the engine's <see cref="Folder"/> and nothing else.</summary>
    public string Root => _folder.Path;

    public string Folder => _folder["live"];

    public LiveBook CurrentBook { get; }

    /// <summary>Publishes the engine, unless that has been done.</summary>
    public Task ReadyAsync() => _published.Value;

    public async ValueTask DisposeAsync()
    {
        await CurrentBook.DisposeAsync();
        _folder.Dispose();
    }

    private async Task PublishAsync()
    {
        // What it refers to is built already, and in use.
        string[] options = ["-c", "Release", "-p:BuildProjectReferences=false", $"-p:LiveFolder={Folder}/"];
        using var publish = new ProgramRun("dotnet", ["publish", "src/Tools/Fundamentals.Browser", .. options], Book.Root);
        var (exitCode, output, error) = await publish.EndAsync();
        Assert.True(exitCode == 0, output + error);
    }
}
