using System.Text;
using Fundamentals.Charts;
using Fundamentals.Notebooks.Documents;

namespace Fundamentals.Book.Pages;

/// <summary>The files that all pages share: one stylesheet, scripts, plotly.js as Plotly.NET brings it along, and for live pages the engine that runs their cells.</summary>
internal static class BookAssets
{
    /// <summary>The folder of a live book that holds the engine.</summary>
    public const string EngineFolder = "live";

    /// <summary>The script of the engine that a page starts.</summary>
    public const string EngineFile = "worker.js";

    private const string Stylesheet = "book.css";
    private const string PlotlyFile = "plotly.min.js";

    // The service worker. It goes in the book's root, because it can only control its own folder and those below.
    private const string OfflineFile = "offline.js";

    private static readonly string[] Scripts =
    [
        "settings.js", "book.js", "page.js", "search.js", "charts.js", "plotly-subset.js", "present.js", "present.css",
        "review.css",
    ];

    private static readonly string[] LiveScripts =
        ["cells.js", "editor.js", "episode.css", "playground.js", "playground.css"];

    /// <summary>Writes all but the engine, mostly to the book's folder <c>assets</c>.</summary>
    /// <returns>The stylesheets and scripts that pages load, as paths within the book.</returns>
    public static IEnumerable<string> Write(BookPlan plan)
    {
        var engine = plan.Engine;
        var folder = Path.Combine(plan.OutputFolder, "assets");
        var stylesheet = Path.Combine(folder, Stylesheet);
        string[] scripts = engine is null ? Scripts : [.. Scripts, .. LiveScripts];

        // What others made is written as they have it; the stylesheet, which comes first, says whose the folder is.
        string[] files = [Stylesheet, PlotlyFile, LinkPreview.Picture, .. scripts, .. engine is null ? (string[])[] : [$"../{OfflineFile}", $"../{EngineFolder}"]];
        foreach (var file in files)
            OwnFile.Require("--output", Path.GetFullPath(file, folder), marked: stylesheet);
        foreach (var file in scripts.Prepend(Stylesheet))
            AtomicFile.Write(Path.Combine(folder, file), Read(file));
        AtomicFile.Write(Path.Combine(folder, PlotlyFile), Encoding.UTF8.GetBytes(PlotlyJs.Source));
        if (plan.SiteUrl is not null)
            AtomicFile.Write(Path.Combine(folder, LinkPreview.Picture), Read(LinkPreview.Picture));
        if (engine is not null)
            AtomicFile.Write(Path.Combine(plan.OutputFolder, OfflineFile), Read(OfflineFile));
        return scripts.Append(Stylesheet).Append(PlotlyFile).Select(file => $"assets/{file}");
    }

    /// <summary>Reads a text that stands inside pages.</summary>
    public static string ReadText(string name) => Encoding.UTF8.GetString(Read(name));

    /// <summary>Copies the engine, if any, to <see cref="EngineFolder"/>. Call <see cref="Write"/> first.</summary>
    public static void CopyEngine(BookPlan plan)
    {
        if (plan.Engine is not { } from)
            return;
        // Anew, since the files of another build have other names.
        var to = Path.Combine(plan.OutputFolder, EngineFolder);
        if (Directory.Exists(to))
            Directory.Delete(to, recursive: true);
        foreach (var file in Directory.EnumerateFiles(from, "*", SearchOption.AllDirectories))
        {
            var copy = Path.Combine(to, Path.GetRelativePath(from, file));
            Directory.CreateDirectory(Path.GetDirectoryName(copy)!);
            File.Copy(file, copy);
        }
    }

    private static byte[] Read(string name)
    {
        using var resource = typeof(BookAssets).Assembly.GetManifestResourceStream(name)
            ?? throw new InvalidOperationException($"The program was built without its file {name}.");
        var bytes = new byte[resource.Length];
        resource.ReadExactly(bytes);
        return bytes;
    }
}
