using System.Text.Json;
using Fundamentals.Notebooks.Documents;

namespace Fundamentals.Notebooks.Session;

/// <summary>Reads what a workspace's manifest advises for a file that doesn't compile.</summary>
internal static class FileAdvice
{
    private const string Manifest = ".fundamentals/workspace.json";

    /// <summary>Finds the advice, or returns null if there is none.</summary>
    /// <param name="path">The full path of a notebook or a script.</param>
    public static string? For(string path)
    {
        for (var folder = Path.GetDirectoryName(path); folder is not null; folder = Path.GetDirectoryName(folder))
        {
            var manifest = Path.Combine(folder, Manifest);
            if (File.Exists(manifest))
                return Read(manifest, Path.GetRelativePath(folder, path).Replace('\\', '/'));
        }

        return null;
    }

    private static string? Read(string manifest, string name)
    {
        try
        {
            using var json = JsonDocument.Parse(InputFile.ReadText(manifest));
            return json.RootElement.TryGetProperty("advice", out var all) && all.TryGetProperty(name, out var advice)
                ? advice.GetString()
                : null;
        }
        catch (Exception e)
            when (e is JsonException or InvalidOperationException or IOException or UnauthorizedAccessException)
        {
            // A damaged manifest mustn't hide the compiler's error.
            return null;
        }
    }
}
