using System.IO.Compression;
using System.Text;
using Fundamentals.Notebooks.Documents;

namespace Fundamentals.Book.Pages;

/// <summary>
/// The results of a chapter's likely moves, which let its games answer without the engine. Each cell's recording is a
/// compressed file beside the notebook. FrontEnd/live/recordings.ts has the format.
/// </summary>
/// <param name="notebook">The notebook's full path.</param>
internal sealed class Recordings(string notebook)
{
    /// <summary>How their file names end.</summary>
    public const string Extension = ".gz";

    private const string Ending = $".json{Extension}";

    private readonly string _folder =
        Path.Combine(Path.GetDirectoryName(notebook)!, "recordings", Path.GetFileNameWithoutExtension(notebook));

    /// <summary>Gets the IDs of the cells that have one.</summary>
    public IReadOnlyList<string> Cells => Directory.Exists(_folder)
        ? [.. Directory.GetFiles(_folder, $"*{Ending}").Select(CellOf).Order(StringComparer.Ordinal)]
        : [];

    /// <summary>Reads a cell's recording as JSON. Returns null if it's missing or damaged.</summary>
    public string? Read(string cell)
    {
        try
        {
            using var zip = new GZipStream(File.OpenRead(PathOf(cell)), CompressionMode.Decompress);
            using var reader = new StreamReader(zip);
            return reader.ReadToEnd();
        }
        catch (Exception e) when (e is IOException or InvalidDataException)
        {
            return null;
        }
    }

    /// <summary>Replaces them all. One that hasn't changed keeps its bytes, which depend on the platform.</summary>
    /// <param name="recordings">Each one's JSON, by its cell's ID.</param>
    public void Write(IReadOnlyDictionary<string, string> recordings)
    {
        foreach (var cell in Cells.Except(recordings.Keys))
            File.Delete(PathOf(cell));
        foreach (var (cell, json) in recordings.Where(recording => Read(recording.Key) != recording.Value))
        {
            using var bytes = new MemoryStream();
            using (var zip = new GZipStream(bytes, CompressionLevel.SmallestSize))
                zip.Write(Encoding.UTF8.GetBytes(json));
            AtomicFile.Write(PathOf(cell), bytes.ToArray());
        }
    }

    /// <summary>Wraps a cell's recording in a module, because a page's security policy lets it fetch no data.</summary>
    public string ToScript(string cell) =>
        $"// {OwnFile.Mark}\nexport default \"{Convert.ToBase64String(File.ReadAllBytes(PathOf(cell)))}\";\n";

    private static string CellOf(string path) => Path.GetFileName(path)[..^Ending.Length];

    private string PathOf(string cell) => Path.Combine(_folder, cell + Ending);
}
