using System.Runtime.Loader;
using System.Text;
using Fundamentals.Book.Pages;
using Fundamentals.Cli.Running;
using Fundamentals.Notebooks.Documents;

namespace Fundamentals.Cli.Serving;

/// <summary>What a checkout remembers about the last whole book that <c>serve</c> built. It's safe to delete.</summary>
internal sealed class BookCache
{
    private const string PagesHeader = "version 1";

    private static readonly string[] CodeExtensions = [".cs", ".csx", ".csproj"];
    private static readonly string[] ContentExtensions = [".ipynb", ".md", Recordings.Extension];

    // The libraries that chapters and labs reference.
    private static readonly string[] Libraries = ["Fundamentals.Exercises", "Fundamentals.Labs"];

    private readonly string _folder;
    private readonly string? _engine;
    private readonly BuildStamp _stamp;
    private readonly string _code;
    private readonly string _content;

    /// <summary>Takes the fingerprints of the checkout as it is now.</summary>
    /// <param name="checkout">The checkout.</param>
    /// <param name="engine">The full path of the engine's folder, if any.</param>
    public BookCache(Repository checkout, string? engine)
    {
        var book = Path.Combine(checkout.Root, BookPlanner.DefaultFolderName);
        var artifacts = Path.Combine(checkout.Root, "artifacts");
        var files = Fingerprint.FilesIn(checkout.Root, IsGenerated)
            // A folder of notebooks may be a link.
            .Union(checkout.LiveFolders.Concat(checkout.SavedFolders).SelectMany(NotebookSelection.NotebooksIn))
            .ToList();
        var programs = Libraries.Select(checkout.BuildFolder).Append(AppContext.BaseDirectory);
        _code = Fingerprint.Of(
            Environment.Version.ToString(),
            Fingerprint.OfTimes(programs.SelectMany(folder => Fingerprint.FilesIn(folder, isSkipped: _ => true))),
            Fingerprint.OfContents(files.Where(file => HasExtension(file, CodeExtensions))));
        // If a page starts to depend on another kind of file, add it here.
        var content = files
            .Where(file => HasExtension(file, ContentExtensions) || EmbeddedPicture.TypeOf(file) is not null);
        // Any other file, such as a log, matters only in that a link to it is broken or not.
        _content = Fingerprint.Of(Fingerprint.OfContents(content), Fingerprint.Of(files));
        (_folder, _engine) = (checkout.ServeCache, engine);
        _stamp = new BuildStamp(Path.Combine(_folder, "book.stamp"), book);

        bool IsGenerated(string folder) => folder == book || folder == artifacts || new Repository(folder).IsWorkspace;

        static bool HasExtension(string file, string[] extensions) =>
            extensions.Contains(Path.GetExtension(file), StringComparer.OrdinalIgnoreCase);
    }

    private string RenderedFile => Path.Combine(_folder, "rendered.json");

    private string PagesFile => Path.Combine(_folder, "pages.txt");

    /// <summary>Says whether building the book again would change nothing.</summary>
    public bool IsUpToDate() => _stamp.Matches(Inputs());

    /// <summary>
    /// Has .NET compile the methods that the last build called on another core, ahead of their use. Compiling them is
    /// most of a small rebuild.
    /// </summary>
    public void StartJitProfile()
    {
        AssemblyLoadContext.Default.SetProfileOptimizationRoot(Directory.CreateDirectory(_folder).FullName);
        AssemblyLoadContext.Default.StartProfileOptimization("jit.profile");
    }

    /// <summary>Reads the slow steps' results, which survive edits to notebooks and documents but not to code.</summary>
    public RenderCache ReadRendered() => RenderCache.Load(RenderedFile, _code);

    /// <summary>Reads which pages the last build wrote.</summary>
    public string[] ReadPages() =>
        File.Exists(PagesFile) && File.ReadAllLines(PagesFile) is [PagesHeader, .. var pages] ? pages : [];

    /// <summary>Records a finished build.</summary>
    public void Save(BookRun run)
    {
        run.Cache.Save(RenderedFile, _code);
        AtomicFile.Write(PagesFile, Encoding.UTF8.GetBytes(string.Join('\n', run.WrittenPages.Prepend(PagesHeader))));
        _stamp.Write(Inputs());
    }

    // The engine is read last, because it may be built along with the pages.
    private string Inputs() =>
        Fingerprint.Of(_code, _content, Fingerprint.OfTimes(_engine is null ? [] : Fingerprint.FilesIn(_engine)));
}
