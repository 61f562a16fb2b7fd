using System.Text;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Fundamentals.Book.Episodes;
using Fundamentals.Notebooks.Controls;
using Fundamentals.Notebooks.Display;
using Fundamentals.Notebooks.Documents;

namespace Fundamentals.Cli.Recording;

/// <summary>Plays the likely moves of each game as a notebook runs. See <see cref="Book.Pages.Recordings"/>.</summary>
internal sealed partial class MoveRecorder
{
    private const int Version = 1;

    // The simplest moves come first, and the engine answers the rest.
    private const int MaxMoves = 256;

    private static readonly JsonSerializerOptions Json =
        new(JsonSerializerDefaults.Web) { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    /// <summary>Gets each recording as JSON, by its cell's ID.</summary>
    public Dictionary<string, string> Recordings { get; } = [];

    [GeneratedRegex("(?<=src=\"data:image/svg\\+xml;base64,)[^\"]*", RegexOptions.None, -1)]
    private static partial Regex Picture { get; }

    [GeneratedRegex("(?<=\n|},)", RegexOptions.None, -1)]
    private static partial Regex PieceEnd { get; }

    /// <summary>Records a cell that has just run, if it shows a game or an episode's controls.</summary>
    public async Task RecordAsync(FinishedCell finished, CancellationToken cancellationToken)
    {
        var (cell, outputs, session) = finished;
        var panels = outputs.OfType<DisplayOutput>().Where(output => ControlBundle.StateOf(output.Data) is not null);
        if (cell.Id is null || panels.ToList() is not [var panel])
            return;
        var start = ControlBundle.StateOf(panel.Data)!;
        if (!IsGame(start) && cell.Metadata[Episode.Key] is null)
            return;

        var results = new Dictionary<string, string>();
        var waiting = new Queue<Dictionary<string, string>>(LikelyMoves.AtStart(start));
        while (results.Count < MaxMoves && waiting.TryDequeue(out var move))
        {
            var key = LikelyMoves.KeyOf(move);
            if (results.ContainsKey(key))
                continue;
            var result = await session.MoveAsync(panel.DisplayId!, move, cancellationToken)
                ?? throw new OperationCanceledException(cancellationToken);
            var html = new OutputHtml(static html => html, prefix: $"recorded-{cell.Id}");
            results[key] = html.Render(new DisplayOutput(result));
            foreach (var next in LikelyMoves.After(ControlBundle.StateOf(result)!))
                waiting.Enqueue(next);
        }

        Recordings[cell.Id] = Pack(results);
    }

    private static bool IsGame(JsonObject state) => state["goal"] is not null || ControlBundle.NeedsClicks(state);

    // Gzip sees only about one picture at a time, so each piece that the results share is stored once.
    private static string Pack(Dictionary<string, string> results)
    {
        var pieces = new OrderedDictionary<string, int>();
        var moves = results.ToDictionary(
            result => result.Key,
            result => PieceEnd.Split(WithPlainPictures(result.Value)).Select(NumberOf).ToList());
        return JsonSerializer.Serialize(new { Version, Pieces = pieces.Keys, moves }, Json);

        int NumberOf(string piece)
        {
            pieces.TryAdd(piece, pieces.Count, out var index);
            return index;
        }
    }

    // Base64 would hide what two pictures share.
    private static string WithPlainPictures(string html) => Picture.Replace(
        html, picture => $"\u0002{Encoding.UTF8.GetString(Convert.FromBase64String(picture.Value))}\u0003");
}
