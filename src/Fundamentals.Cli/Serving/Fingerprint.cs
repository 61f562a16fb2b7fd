using System.IO.Enumeration;
using System.Security.Cryptography;
using System.Text;
using Fundamentals.Cli.Running;
using Fundamentals.Notebooks.Documents;

namespace Fundamentals.Cli.Serving;

/// <summary>Hashes that change when files are edited, added, removed or renamed.</summary>
internal static class Fingerprint
{
    private static readonly string[] SourcesOutsideSrc =
        ["Directory.Build.props", "Directory.Packages.props", "global.json", "LICENSE", "notebooks/setup.csx"];

    /// <summary>Hashes a list of texts, such as other fingerprints.</summary>
    public static string Of(params IEnumerable<string> texts) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(string.Join('\0', texts))));

    /// <summary>Hashes the files' paths and contents.</summary>
    public static string OfContents(IEnumerable<string> files) => Of(files.Select(file => $"{file} {Hash(file)}"));

    /// <summary>Hashes the files' paths, sizes and write times, which is enough for what a build writes.</summary>
    public static string OfTimes(IEnumerable<string> files) => Of(files.Select(path =>
        new FileInfo(path) is { Exists: true } file ? $"{path} {file.Length} {file.LastWriteTimeUtc.Ticks}" : path));

    /// <summary>Hashes the times of everything that a checkout's projects are built from.</summary>
    public static string OfSources(Repository checkout) => OfTimes(FilesIn(Path.Combine(checkout.Root, "src"))
        .Concat(SourcesOutsideSrc.Select(file => Path.Combine(checkout.Root, file))));

    /// <summary>Lists a folder's files in order, without hidden files, npm packages and linked folders.</summary>
    /// <param name="folder">The folder. If it doesn't exist, the list is empty.</param>
    /// <param name="isSkipped">Selects more subfolders to leave out, by their full path.</param>
    public static IEnumerable<string> FilesIn(string folder, Predicate<string>? isSkipped = null)
    {
        if (!Directory.Exists(folder))
            return [];
        var options = new EnumerationOptions { RecurseSubdirectories = true };
        var files = new FileSystemEnumerable<string>(folder, (ref entry) => entry.ToFullPath(), options)
        {
            ShouldIncludePredicate = (ref entry) => !entry.IsDirectory,
            ShouldRecursePredicate = (ref entry) => !entry.Attributes.HasFlag(FileAttributes.ReparsePoint)
                && entry.FileName is not ("node_modules" or ['.', ..])
                && isSkipped?.Invoke(entry.ToFullPath()) != true,
        };
        return files.Order(StringComparer.Ordinal);
    }

    // If a page needs a file that can't be read, the build reports it.
    private static string Hash(string file)
    {
        try
        {
            if (!InputFile.HasContent(file))
                return "empty";
            using var content = File.OpenRead(file);
            return Convert.ToHexStringLower(SHA256.HashData(content));
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return "unreadable";
        }
    }
}
