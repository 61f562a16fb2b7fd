using System.Text.Json;
using System.Text.Json.Nodes;
using Fundamentals.Book.Pages;
using Fundamentals.Notebooks.Controls;
using Fundamentals.Notebooks.Display;
using Fundamentals.Notebooks.Documents;

namespace Fundamentals.Book.Episodes;

/// <summary>A notebook's own games, one per screen. docs/episodes.md describes its metadata.</summary>
/// <param name="Title">What the player sets out to do.</param>
/// <param name="Screens">Its screens in order, without the finish.</param>
internal sealed record Episode(string Title, IReadOnlyList<Screen> Screens)
{
    /// <summary>Its key in the metadata of a notebook and of a cell.</summary>
    public const string Key = "episode";

    private const int Version = 1;

    private static readonly JsonSerializerOptions Strict =
        new(JsonSerializerOptions.Strict) { PropertyNamingPolicy = JsonNamingPolicy.CamelCase };

    /// <summary>Reads a notebook's episode. Returns null if it has none, or if there is a problem.</summary>
    /// <param name="notebook">The notebook, with its outputs.</param>
    /// <param name="problems">Receives what is wrong, to be read after the notebook's name.</param>
    public static Episode? Of(NotebookDocument notebook, ICollection<string> problems)
    {
        if (notebook.Metadata[Key] is not { } metadata)
            return null;
        try
        {
            var outline = Read<Outline>(metadata, "the notebook");
            if (outline.Version != Version)
                throw new FormatException($"its version is {outline.Version}, and this program reads {Version}");
            if (outline.Screens.Count == 0)
                throw new FormatException("it lists no screens");
            return new(outline.Title, [.. outline.Screens.Select(name => ReadScreen(name, notebook))]);
        }
        catch (FormatException error)
        {
            problems.Add($"offers no episode, because {error.Message.TrimEnd('.')}");
            return null;
        }
    }

    private static Screen ReadScreen(string? name, NotebookDocument notebook)
    {
        if (name?.Split(' ') is not [var kind, var id] || !Enum.TryParse(kind, ignoreCase: true, out ScreenKind parsed))
            throw new FormatException($"'{name}' isn't round, fix, picture or work, followed by a cell's ID");
        var cell = CellOf(id, notebook);
        var words = (cell.Metadata[Key] as JsonObject)?[kind]
            ?? throw new FormatException($"cell '{id}' has no '{Key}.{kind}' in its metadata");
        var screen = new Screen(parsed, id, Read<ScreenWords>(words, $"cell '{id}'"));
        if (parsed == ScreenKind.Work)
            return screen with { Listings = [.. screen.Words.Listings.Select(quote => ListingIn(cell, quote))] };
        if (cell.Outputs.IsEmpty)
            throw new FormatException($"cell '{id}' has no output to show");
        return parsed switch
        {
            ScreenKind.Round => screen with { Goal = GoalOf(cell) },
            ScreenKind.Fix => screen with { Goal = GoalOf(cell), Fix = FixOf(cell, notebook) },
            _ => screen,
        };
    }

    private static Cell CellOf(string id, NotebookDocument notebook) =>
        notebook.Cells.FirstOrDefault(cell => cell.Id == id) ?? throw new FormatException($"there is no cell '{id}'");

    // An attack has no setting, because a search finds its answer.
    private static Dictionary<string, string>? GoalOf(Cell game)
    {
        var controls = game.Outputs.OfType<DisplayOutput>().Select(output => ControlBundle.StateOf(output.Data))
            .OfType<JsonObject>().FirstOrDefault() ?? throw new FormatException($"cell '{game.Id}' has no game");
        if (ControlBundle.NeedsClicks(controls))
            return null;
        var goal = game.Metadata["goal"] ?? throw new FormatException($"cell '{game.Id}' has no 'goal' setting");
        return Read<Dictionary<string, string>>(goal, $"the goal of cell '{game.Id}'");
    }

    private static ScreenFix FixOf(Cell game, NotebookDocument notebook)
    {
        var edits = game.Metadata["fix"] is JsonArray list ? Read<Edit[]>(list, $"the fix of cell '{game.Id}'") : [];
        if (edits.Select(edit => edit.Cell).Distinct().ToList() is not [var design])
            throw new FormatException($"cell '{game.Id}' needs a 'fix' that edits exactly one cell");
        var code = CellOf(design, notebook).Source;
        var start = code.IndexOf(edits[0].Find, StringComparison.Ordinal);
        foreach (var (_, find, replace) in edits)
        {
            if (!code.Contains(find, StringComparison.Ordinal))
                throw new FormatException($"cell '{design}' doesn't contain '{find}', which its fix replaces");
            code = code.Replace(find, replace, StringComparison.Ordinal);
        }

        return new(design, start, code);
    }

    private static string ListingIn(Cell cell, string quote)
    {
        var listings = cell.Kind == CellKind.Code ? [cell.Source] : MarkdownHtml.CodeBlocks(cell.Source);
        return listings.FirstOrDefault(code => code.Contains(quote, StringComparison.Ordinal))
            ?? throw new FormatException($"no listing in cell '{cell.Id}' contains '{quote}'");
    }

    private static T Read<T>(JsonNode metadata, string owner)
    {
        try
        {
            return metadata.Deserialize<T>(Strict)!;
        }
        catch (JsonException error)
        {
            throw new FormatException($"the metadata of {owner} is wrong at {error.Path}: {error.Message}", error);
        }
    }

    private sealed record Outline(int Version, string Title, IReadOnlyList<string?> Screens);

    private sealed record Edit(string Cell, string Find, string Replace);
}
