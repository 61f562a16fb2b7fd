using System.Text.Json;
using System.Text.Json.Nodes;
using Chapters.Tests.Controls;
using Fundamentals.Notebooks.Controls;
using Fundamentals.Notebooks.Documents;

namespace Chapters.Tests.Rounds;

/// <summary>A game in which the reader breaks a design, found by what its cell shows.</summary>
internal sealed record Round(string Notebook, Cell Game)
{
    public static IReadOnlyList<Round> All { get; } =
    [
        .. from row in Book.ChaptersAndTour
           from cell in Book.Load(row.Data).Cells
           where cell.Bundles().Select(ControlBundle.StateOf).Any(IsAttack)
           select new Round(row.Data, cell),
    ];

    public string Name => $"{Notebook} {Game.Id}";

    /// <summary>Gets the edits that its metadata calls the fix. There are none if the lesson is that none fits.</summary>
    public Change[] Fix => Game.Metadata["fix"] is JsonArray edits
        ? [.. edits.Select(edit => new Change($"{edit!["cell"]}", $"{edit["find"]}", $"{edit["replace"]}"))]
        : [];

    public bool SaysWhetherItHasAFix => Fix is not [] || Game.Metadata["fix"]?.GetValueKind() is JsonValueKind.String;

    public static Round Named(string name) => All.Single(round => round.Name == name);

    /// <summary>Returns the new code of each cell that some edits change, by its ID.</summary>
    public Dictionary<string, string> Apply(params IEnumerable<Change> changes)
    {
        var cells = Book.Load(Notebook).Cells;
        Dictionary<string, string> sources = [];
        foreach (var (id, find, replacement) in changes)
        {
            var source = sources.GetValueOrDefault(id) ?? cells.Single(cell => cell.Id == id).Source;
            sources[id] = source.Edit(find, replacement);
        }

        return sources;
    }

    private static bool IsAttack(JsonObject? state) => (state?["attack"] ?? state?["goal"]?["isAttack"]) is not null;
}
