using System.Security.Cryptography;
using System.Text.Json;
using Fundamentals.Notebooks.Documents;

namespace Fundamentals.Book.Pages;

/// <summary>
/// Highlighted code from an earlier build. Highlighting takes most of a build's time, so everything else on a page is
/// simply rendered again and can't go stale.
/// </summary>
internal sealed class HighlightCache
{
    private const int Version = 1;

    private readonly Dictionary<string, string[]> _used = new(StringComparer.Ordinal);
    private Dictionary<string, string[]>? _earlier;

    /// <summary>Reads a saved cache. One that is missing, damaged or for other libraries counts as empty.</summary>
    /// <param name="file">The file.</param>
    /// <param name="libraries">A fingerprint of everything that the code can refer to, and of this program.</param>
    public static HighlightCache Load(string file, string libraries)
    {
        try
        {
            var saved = JsonSerializer.Deserialize<Saved>(File.ReadAllBytes(file));
            return new() { _earlier = saved?.Version == Version && saved.Libraries == libraries ? saved.Html : null };
        }
        catch (Exception e) when (e is JsonException or IOException)
        {
            return new();
        }
    }

    /// <summary>Saves the entries that this build used, so that the file doesn't grow with each edit.</summary>
    public void Save(string file, string libraries) =>
        AtomicFile.Write(file, JsonSerializer.SerializeToUtf8Bytes(new Saved(Version, libraries, _used)));

    /// <summary>Gets the HTML for the inputs, and renders it only if they are new.</summary>
    public async Task<string[]> GetOrAddAsync(string[] inputs, Func<Task<string[]>> render)
    {
        var key = Convert.ToHexStringLower(SHA256.HashData(JsonSerializer.SerializeToUtf8Bytes(inputs)));
        return _used[key] = _used.GetValueOrDefault(key) ?? _earlier?.GetValueOrDefault(key) ?? await render();
    }

    private sealed record Saved(int Version, string Libraries, Dictionary<string, string[]>? Html);
}
