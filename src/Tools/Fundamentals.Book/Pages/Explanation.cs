using Fundamentals.Notebooks.Controls;
using Fundamentals.Notebooks.Display;
using Fundamentals.Notebooks.Documents;

namespace Fundamentals.Book.Pages;

/// <summary>
/// Cells that give a game away. They stay folded, like a prediction's answer, until the reader wins or asks.
/// See FrontEnd/page/guesses/explanation.ts.
/// </summary>
/// <param name="Game">The key of the cell with the game's controls.</param>
internal sealed record Explanation(string Game)
{
    /// <summary>The tag of its cells.</summary>
    public const string Tag = "explanation";

    /// <summary>What the reader presses to open it.</summary>
    public const string Label = "Show the explanation";

    /// <summary>Gets the attribute that ties an element of the page to the game, after a space.</summary>
    public string Attribute => $" data-explains=\"{Html.Escape(Game)}\"";

    /// <summary>Finds the explanation that a cell is part of. Returns null if it has no tag, or no game above.</summary>
    /// <param name="notebook">The notebook, with its outputs.</param>
    /// <param name="index">The cell's place among all cells, from 0.</param>
    public static Explanation? At(NotebookDocument notebook, int index)
    {
        if (!notebook.Cells[index].HasTag(Tag))
            return null;
        var games =
            from above in notebook.Cells.Take(index).Index()
            where HasControls(above.Item) && !above.Item.HasTag(Tag)
            select new Explanation(CodeCell.KeyOf(above.Item, above.Index));
        return games.LastOrDefault();
    }

    /// <summary>Renders the button that stands in for it. The stylesheet shows that only where scripts run.</summary>
    public string ToButton() => $"""
        <div class="show-explanation help-buttons" data-game="{Html.Escape(Game)}">
        <button type="button">{Label}</button><span>It also opens when you reach the goal.</span>
        </div>

        """;

    private static bool HasControls(Cell cell) =>
        cell.Outputs.OfType<DisplayOutput>().Any(output => ControlBundle.StateOf(output.Data) is not null);
}
