using Fundamentals.Charts;
using Plotly.NET;

namespace Fundamentals.Exercises.Repairs;

/// <summary>Draws a bar for each of a design's figures, scaled so that all their budgets fall on one line.</summary>
internal static class BudgetChart
{
    private const int RowHeight = 30;

    // In budgets. A longer bar would shrink the others until they couldn't be compared with the line.
    private const double LongestBar = 2;
    private const double AxisEnd = 3.4;

    private static readonly double[] Ticks = [0, 1, LongestBar];
    private static readonly string[] TickLabels = ["0", "budget", "2× or more"];

    public static Picture Of(IReadOnlyList<Budget> budgets, string? title = null)
    {
        title ??= $"Your design meets {budgets.Count(budget => budget.IsMet)} of {budgets.Count} budgets";
        var description = string.Join(' ', budgets.Select(budget => $"{budget.Name}: {Describe(budget)}."));
        var marks = budgets.Select((budget, row) =>
            new Mark(budget.Name, ColorOf(budget), Mark.Box(0, LengthOf(budget), row + 0.3, row - 0.3)));
        var lanes = SheetRow.OfLanes("", RowHeight, [.. marks]);
        Trace[] traces = [DrawBars(budgets), DrawLabels(budgets)];

        return Picture.From(new Sheet(title, description, traces, Scale.Between(0, AxisEnd), lanes)
        {
            XAxis = [("tickvals", Ticks), ("ticktext", TickLabels)],
            Shapes = [DrawLimit()],
        });
    }

    private static Trace DrawBars(IReadOnlyList<Budget> budgets) => new Trace("bar").With(
        ("orientation", "h"),
        ("x", budgets.Select(LengthOf).ToArray()),
        ("y", NamesOf(budgets)),
        ("width", 0.6),
        ("marker", Attributes.Of(("color", budgets.Select(ColorOf).ToArray()))),
        ("hoverinfo", "skip"));

    private static Trace DrawLabels(IReadOnlyList<Budget> budgets) => new Trace("scatter").With(
        ("mode", "text"),
        ("x", budgets.Select(budget => Math.Max(1, LengthOf(budget))).ToArray()),
        ("y", NamesOf(budgets)),
        ("text", budgets.Select(budget => PlotlyText.Literal($"\u00a0\u00a0{Describe(budget)}")).ToArray()),
        ("textposition", "middle right"),
        ("textfont", Attributes.Of(("color", budgets.Select(ColorOf).ToArray()))),
        ("cliponaxis", false),
        ("hoverinfo", "skip"));

    private static DynamicObj.DynamicObj DrawLimit() => Attributes.Of(
        ("type", "line"),
        ("xref", "x"),
        ("x0", 1),
        ("x1", 1),
        ("yref", "y domain"),
        ("y0", 0),
        ("y1", 1),
        ("line", Attributes.Of(("color", Palette.Ink), ("dash", "dash"), ("width", 1.5))));

    private static string[] NamesOf(IReadOnlyList<Budget> budgets) =>
        [.. budgets.Select(budget => PlotlyText.Literal(budget.Name))];

    private static double LengthOf(Budget budget) =>
        budget.Value == 0 ? 0 : Math.Min(LongestBar, budget.Value / budget.Limit);

    private static string ColorOf(Budget budget) => budget.IsMet ? Palette.Success : Palette.Harm;

    private static string Describe(Budget budget) =>
        $"{budget.Format(budget.Value)} {(budget.IsMet ? "≤" : ">")} {budget.Format(budget.Limit)}";
}
