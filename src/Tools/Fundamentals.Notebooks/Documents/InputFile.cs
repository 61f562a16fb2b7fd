using System.Text;

namespace Fundamentals.Notebooks.Documents;

/// <summary>Reads files that others made or named: as a whole, and never without end.</summary>
public static class InputFile
{
    /// <summary>The most that is read of one file, in MB.</summary>
    public const int MaxMegabytes = 256;

    private const long MaxBytes = MaxMegabytes * 1024L * 1024;
    private const int PartSize = 81_920;

    /// <summary>
    /// Tells whether a file has content of a size that is read. A device or a pipe has none: its size is 0, and opening it
    /// may wait, or do something.
    /// </summary>
    /// <param name="path">The file, which must exist; links are followed.</param>
    public static bool HasContent(string path) => SizeOf(path) is > 0 and <= MaxBytes;

    /// <summary>Reads a text that another file names. A device or a pipe counts as an empty file.</summary>
    /// <param name="path">The file; links are followed.</param>
    /// <exception cref="IOException">It is not there, cannot be read, is too large or isn't valid Unicode.</exception>
    /// <exception cref="UnauthorizedAccessException">It may not be read.</exception>
    public static string ReadText(string path) => SizeOf(path) == 0 ? string.Empty : Decode(ReadBytes(path), path);

    /// <summary>Decodes UTF-8, or the encoding that a byte order mark names.</summary>
    /// <param name="content">The file's bytes.</param>
    /// <param name="path">What to call the file in an error.</param>
    /// <exception cref="IOException">A byte is invalid. Replacing it would silently change the text.</exception>
    internal static string Decode(byte[] content, string path)
    {
        using var reader = new StreamReader(new MemoryStream(content));
        var text = reader.ReadToEnd();
        RequireValid(content, reader.CurrentEncoding, path);
        return text;
    }

    /// <summary>Reads what a user named, which may be a pipe.</summary>
    /// <param name="path">The file.</param>
    /// <exception cref="IOException">It is not there, cannot be read, or is too large.</exception>
    /// <exception cref="UnauthorizedAccessException">It may not be read.</exception>
    public static byte[] ReadBytes(string path)
    {
        using var file = File.OpenRead(path);
        using var content = new MemoryStream();
        var part = new byte[PartSize];
        var isTooLarge = file.CanSeek && file.Length > MaxBytes;
        for (int count; !isTooLarge && (count = file.Read(part)) > 0;)
        {
            content.Write(part, 0, count);
            isTooLarge = content.Length > MaxBytes;
        }

        return isTooLarge ? throw new IOException($"The file '{path}' is larger than {MaxMegabytes} MB, which is the size limit.") : content.ToArray();
    }

    // A StreamReader that follows a byte order mark replaces invalid bytes, even if it was given a strict encoding.
    private static void RequireValid(byte[] content, Encoding encoding, string path)
    {
        var strict = (Encoding)encoding.Clone();
        strict.DecoderFallback = DecoderFallback.ExceptionFallback;
        try
        {
            _ = strict.GetCharCount(content);
        }
        catch (DecoderFallbackException e)
        {
            var before = encoding.GetString(content, 0, Math.Clamp(e.Index, 0, content.Length));
            var problem = $"The file '{path}' is not valid {encoding.WebName.ToUpperInvariant()}, because line "
                + $"{before.AsSpan().Count('\n') + 1} contains 0x{Convert.ToHexString(e.BytesUnknown ?? [])}.";
            throw new IOException($"{problem} Save it as UTF-8.", e);
        }
    }

    private static long SizeOf(string path) => new FileInfo((File.ResolveLinkTarget(path, returnFinalTarget: true) ?? new FileInfo(path)).FullName).Length;
}
