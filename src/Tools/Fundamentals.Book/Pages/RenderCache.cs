using System.Security.Cryptography;
using System.Text.Json;
using Fundamentals.Notebooks.Documents;

namespace Fundamentals.Book.Pages;

/// <summary>
/// The results of an earlier build's slow steps, such as highlighting, stored by a hash of their inputs. Pages are
/// always put together again from those results, so they can't go stale.
/// </summary>
internal sealed class RenderCache
{
    private const int Version = 1;

    private readonly Dictionary<string, JsonElement> _used = new(StringComparer.Ordinal);
    private Dictionary<string, JsonElement>? _earlier;

    /// <summary>Reads a saved cache. One that is missing, damaged or for other libraries counts as empty.</summary>
    /// <param name="file">The file.</param>
    /// <param name="libraries">A fingerprint of everything that the code can refer to, and of this program.</param>
    public static RenderCache Load(string file, string libraries)
    {
        try
        {
            var saved = JsonSerializer.Deserialize<Saved>(File.ReadAllBytes(file));
            var isUsable = saved?.Version == Version && saved.Libraries == libraries;
            return new() { _earlier = isUsable ? saved!.Results : null };
        }
        catch (Exception e) when (e is JsonException or IOException)
        {
            return new();
        }
    }

    /// <summary>Saves the entries that this build used, so that the file doesn't grow with each edit.</summary>
    public void Save(string file, string libraries) =>
        AtomicFile.Write(file, JsonSerializer.SerializeToUtf8Bytes(new Saved(Version, libraries, _used)));

    /// <summary>Gets a step's result, and computes it only if the inputs are new.</summary>
    /// <param name="inputs">The step's name, followed by every text that its result depends on.</param>
    /// <param name="compute">The step.</param>
    public T GetOrAdd<T>(string[] inputs, Func<T> compute)
    {
        var key = KeyOf(inputs);
        return Use<T>(key, Find(key) ?? JsonSerializer.SerializeToElement(compute()));
    }

    /// <inheritdoc cref="GetOrAdd"/>
    public async Task<T> GetOrAddAsync<T>(string[] inputs, Func<Task<T>> compute)
    {
        var key = KeyOf(inputs);
        return Use<T>(key, Find(key) ?? JsonSerializer.SerializeToElement(await compute()));
    }

    private static string KeyOf(string[] inputs) =>
        Convert.ToHexStringLower(SHA256.HashData(JsonSerializer.SerializeToUtf8Bytes(inputs)));

    private JsonElement? Find(string key) =>
        _used.TryGetValue(key, out var result) || _earlier?.TryGetValue(key, out result) == true ? result : null;

    // New results go through JSON too, so a build with a cache writes the same pages as one without.
    private T Use<T>(string key, JsonElement result) => (_used[key] = result).Deserialize<T>()!;

    private sealed record Saved(int Version, string Libraries, Dictionary<string, JsonElement>? Results);
}
