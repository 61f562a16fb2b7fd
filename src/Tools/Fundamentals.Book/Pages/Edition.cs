using System.IO.Enumeration;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using System.Text.RegularExpressions;
using Fundamentals.Notebooks.Documents;

namespace Fundamentals.Book.Pages;

/// <summary>
/// One build of a live book. Its ID is a hash of all its files, and is stamped into the live pages, their script and
/// the engine so that they can detect a mismatch. The service worker checks each download against its manifest.
/// </summary>
internal static partial class Edition
{
    /// <summary>The manifest's path within the book. See <c>Manifest</c> in FrontEnd/contract.ts.</summary>
    public const string ManifestFile = "assets/edition.json";

    private const int ManifestVersion = 1;
    private const int IdLength = 16;
    private const string PageScript = "assets/cells.js";
    private const string EngineScript = $"{BookAssets.EngineFolder}/{BookAssets.EngineFile}";

    [GeneratedRegex("""(?<=<script type="application/json" id="page-data">\{"edition":")\w*""", RegexOptions.None, -1)]
    private static partial Regex PageStamp { get; }

    [GeneratedRegex("""\A(?:globalThis\.bookEdition = "\w*";\n)?""", RegexOptions.None, -1)]
    private static partial Regex ScriptStamp { get; }

    /// <summary>Stamps the book and writes its manifest. Call it after everything else has been written.</summary>
    public static void Write(BookPlan plan)
    {
        if (plan.Engine is null)
        {
            // A manifest from an earlier live build would keep readers on their cached copy of that build.
            File.Delete(plan.FullPath(ManifestFile));
            return;
        }

        // Pages from an earlier run already have a stamp, which must not affect the ID.
        var hashes = new SortedDictionary<string, string>(StringComparer.Ordinal);
        var stampedFiles = new List<string>();
        foreach (var file in FilesOf(plan.OutputFolder))
        {
            var content = File.ReadAllBytes(plan.FullPath(file));
            hashes[file] = Hash(Stamp(file, content, id: string.Empty));
            if (TakesStamp(file, content))
                stampedFiles.Add(file);
        }

        var id = Hash(JsonSerializer.SerializeToUtf8Bytes(hashes))[..IdLength];

        foreach (var file in stampedFiles)
        {
            var content = File.ReadAllBytes(plan.FullPath(file));
            var stamped = Stamp(file, content, id);
            if (!stamped.AsSpan().SequenceEqual(content))
                AtomicFile.Write(plan.FullPath(file), stamped);
            hashes[file] = Hash(stamped);
        }

        var manifest = new { version = ManifestVersion, id, files = hashes };
        AtomicFile.Write(plan.FullPath(ManifestFile), JsonSerializer.SerializeToUtf8Bytes(manifest));
    }

    private static string Hash(byte[] content) => Convert.ToHexStringLower(SHA256.HashData(content));

    private static bool TakesStamp(string file, byte[] content) =>
        file is PageScript or EngineScript || (IsPage(file) && content.AsSpan().IndexOf("id=\"page-data\""u8) >= 0);

    private static byte[] Stamp(string file, byte[] content, string id)
    {
        if (!TakesStamp(file, content))
            return content;
        return IsPage(file) ? Replace(PageStamp, id) : Replace(ScriptStamp, $"globalThis.bookEdition = \"{id}\";\n");

        byte[] Replace(Regex stamp, string text) =>
            Encoding.UTF8.GetBytes(stamp.Replace(Encoding.UTF8.GetString(content), text, count: 1));
    }

    // The book owns two folders outright. Elsewhere, only pages with its mark belong to it.
    private static IEnumerable<string> FilesOf(string book) =>
        from path in VisibleFiles(book)
        let file = Path.GetRelativePath(book, path).Replace(Path.DirectorySeparatorChar, '/')
        where file.Split('/')[0] is "assets" or BookAssets.EngineFolder
            ? file != ManifestFile
            : IsPage(file) && OwnFile.IsOurs(path)
        select file;

    private static bool IsPage(string file) => file.EndsWith(".html", StringComparison.Ordinal);

    // Skips hidden files, which many hosts don't serve, and other books inside this one's folder.
    private static FileSystemEnumerable<string> VisibleFiles(string book) =>
        new(book, (ref entry) => entry.ToFullPath(), new EnumerationOptions { RecurseSubdirectories = true })
        {
            ShouldIncludePredicate = (ref entry) => !entry.IsDirectory,
            ShouldRecursePredicate = (ref entry) => !entry.Attributes.HasFlag(FileAttributes.ReparsePoint)
                && !File.Exists(Path.Combine(entry.ToFullPath(), "assets", "book.css")),
        };
}
