using System.Text;

namespace Fundamentals.Notebooks.Documents;

/// <summary>Reads files that others made or named: as a whole, and never without end.</summary>
public static class InputFile
{
    /// <summary>The most that is read of one file, in MB.</summary>
    public const int MaxMegabytes = 256;

    private const long MaxBytes = MaxMegabytes * 1024L * 1024;
    private const int PartSize = 81_920;

    // UTF-32 comes first, because its little-endian mark starts with that of UTF-16.
    private static readonly Encoding[] Encodings =
    [
        new UTF32Encoding(bigEndian: false, byteOrderMark: true, throwOnInvalidCharacters: true),
        new UTF32Encoding(bigEndian: true, byteOrderMark: true, throwOnInvalidCharacters: true),
        new UnicodeEncoding(bigEndian: false, byteOrderMark: true, throwOnInvalidBytes: true),
        new UnicodeEncoding(bigEndian: true, byteOrderMark: true, throwOnInvalidBytes: true),
        new UTF8Encoding(encoderShouldEmitUTF8Identifier: true, throwOnInvalidBytes: true),
    ];

    private static readonly Encoding Unmarked =
        new UTF8Encoding(encoderShouldEmitUTF8Identifier: false, throwOnInvalidBytes: true);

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
        var encoding = Array.Find(Encodings, each => content.AsSpan().StartsWith(each.Preamble)) ?? Unmarked;
        var text = content.AsSpan(encoding.Preamble.Length);
        try
        {
            return encoding.GetString(text);
        }
        catch (DecoderFallbackException e)
        {
            var before = Encoding.GetEncoding(encoding.CodePage).GetString(text[..Math.Clamp(e.Index, 0, text.Length)]);
            var problem = $"The file '{path}' is not valid {encoding.WebName.ToUpperInvariant()}, because line "
                + $"{before.AsSpan().Count('\n') + 1} contains 0x{Convert.ToHexString(e.BytesUnknown ?? [])}.";
            throw new IOException($"{problem} Save it as UTF-8.", e);
        }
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

    private static long SizeOf(string path) => new FileInfo((File.ResolveLinkTarget(path, returnFinalTarget: true) ?? new FileInfo(path)).FullName).Length;
}
