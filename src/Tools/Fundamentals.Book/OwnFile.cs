using System.Text;
using Fundamentals.Notebooks.Documents;

namespace Fundamentals.Book;

/// <summary>
/// The one rule of every verb that writes: a file that is there is replaced only if it bears the mark of a page that this
/// program wrote. A notebook bears none, so none is replaced: somebody may have worked in it since.
/// </summary>
internal static class OwnFile
{
    /// <summary>The mark, which stands in the head of every page.</summary>
    public const string Mark = """<meta name="generator" content="Distributed Systems Fundamentals">""";

    private const int HeadLength = 4096;

    private static readonly string[] Marks =
    [
        Mark,

        // How the stylesheet begins.
        "/* Colours: every pair of text and ground has a contrast of at least 4.5 to 1",

        // What the heads of pages had before they had the mark, in December 2026: the book's icon, and the title of 'check'.
        "<link rel=\"icon\" href=\"data:image/svg+xml,%3Csvg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 32 32'%3E%3Ccircle cx='16' cy='16' r='11' fill='none' stroke='%230f766e'",
        "<title>Checked histories</title>",
    ];

    /// <summary>Writes a file, as a whole or not at all.</summary>
    /// <param name="option">The option that says where, for messages.</param>
    /// <param name="path">The file.</param>
    /// <param name="content">Its content.</param>
    /// <exception cref="ForeignFileException">There is a file that this program did not write.</exception>
    public static void Write(string option, string path, string content)
    {
        Require(option, path);
        AtomicFile.Write(path, Encoding.UTF8.GetBytes(content));
    }

    /// <summary>Makes sure, before the work for it begins, that a file may be written.</summary>
    /// <param name="option">The option that says where, for messages.</param>
    /// <param name="path">The file.</param>
    /// <param name="marked">The file whose mark counts, where this one cannot bear any.</param>
    /// <exception cref="ForeignFileException">There is a file that this program did not write.</exception>
    public static void Require(string option, string path, string? marked = null)
    {
        if (Path.Exists(path) && !IsOurs(marked ?? path))
            throw new ForeignFileException($"{option}: {path} already exists and will not be overwritten; choose another path.");
    }

    /// <summary>Tells whether there is a file that bears the mark. Where a link leads to one, that counts.</summary>
    public static bool IsOurs(string path)
    {
        if (!File.Exists(path))
            return false;
        var file = new FileInfo(AtomicFile.Destination(path));

        // Pipes and devices have no length; to open one may take for ever.
        if (!file.Exists || file.Length == 0)
            return false;
        using var reader = file.OpenText();
        var head = new char[HeadLength];
        var text = new string(head, 0, reader.ReadBlock(head));
        return Marks.Any(mark => text.Contains(mark, StringComparison.Ordinal));
    }
}
