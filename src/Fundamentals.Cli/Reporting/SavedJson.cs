using System.Text.Json;

namespace Fundamentals.Cli.Reporting;

/// <summary>Reads the JSON in an export, which may have any shape.</summary>
internal static class SavedJson
{
    /// <summary>The book imports no more than this either.</summary>
    public const int MaxMegabytes = 20;

    private const int Version = 1;

    /// <summary>Parses a text and passes it on.</summary>
    /// <param name="json">The text.</param>
    /// <param name="subject">What to call the text in a message.</param>
    /// <param name="read">Takes what it needs, and may assume that the shape is right.</param>
    /// <exception cref="ExportException">The text isn't JSON, or has another shape.</exception>
    public static void Read(string json, string subject, Action<JsonElement> read)
    {
        try
        {
            using var document = JsonDocument.Parse(json);
            read(document.RootElement);
        }
        catch (JsonException e)
        {
            throw ExportException.Damaged($"{subject} has invalid JSON in line {e.LineNumber + 1}");
        }
        catch (Exception e) when (e is InvalidOperationException or KeyNotFoundException or FormatException)
        {
            throw ExportException.Damaged($"{subject} has a field that is missing or invalid");
        }
    }

    /// <exception cref="ExportException">There is too much to read.</exception>
    public static void RequireSize(double bytes)
    {
        if (bytes > MaxMegabytes * 1e6)
            throw new ExportException($"has more than {MaxMegabytes} MB of saved work, which is the limit.");
    }

    extension(JsonElement json)
    {
        public void RequireVersion()
        {
            var version = json.GetProperty("version").GetInt32();
            if (version > Version)
                throw new ExportException("is from a newer version of the course. Upgrade, then run report again.");
            if (version < Version)
                throw new FormatException();
        }

        public string Text() => json.GetString() ?? throw new FormatException();

        public string Text(string name) => json.GetProperty(name).Text();

        /// <summary>Lists the items of an array that earlier releases may lack.</summary>
        public IEnumerable<JsonElement> Items(string name) =>
            json.TryGetProperty(name, out var items) ? items.EnumerateArray() : [];

        public IEnumerable<string> Solved() => json.GetProperty("solved").EnumerateArray().Select(id => id.Text());

        public IEnumerable<int> Picks() => json.EnumerateArray().Select(pick => (int)pick.GetByte());
    }
}
