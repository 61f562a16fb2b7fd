using Fundamentals.Charts.Diagrams;

namespace Fundamentals.Charts;

/// <summary>One row of <see cref="DurationBars"/>, a segment of a row, or a deadline.</summary>
/// <param name="Group">A heading. Consecutive rows with the same one share it.</param>
/// <param name="Name">What takes the time, such as a call.</param>
/// <param name="To">When it ends.</param>
/// <param name="Note">A few words after its duration.</param>
public sealed record DurationBar(string Group, string Name, TimeSpan To, string Note = "")
{
    /// <summary>Gets when it begins. Default: zero.</summary>
    public TimeSpan From { get; init; }

    /// <summary>Gets whether it's drawn in red, for a fault or a wrong result. Default: false.</summary>
    public bool IsFault { get; init; }

    /// <summary>Gets whether it's drawn hollow, for idle time such as a queue or a backoff. Default: false.</summary>
    public bool IsIdle { get; init; }

    /// <summary>
    /// Gets whether it's drawn as a line at <see cref="To"/> instead of a row. The line crosses the rows of its group,
    /// or all rows if <see cref="Group"/> is empty. With <see cref="IsFault"/>, the time after it is shaded red.
    /// Default: false.
    /// </summary>
    public bool IsDeadline { get; init; }

    /// <summary>
    /// Gets how many callers it has, like a span in a trace. The row is indented under the nearest row above it in its
    /// group that has a lower depth. Default: 0.
    /// </summary>
    public int Depth { get; init; }

    /// <summary>
    /// Gets its phases, in order, within the bar and without overlaps. Their times are on the same axis as the bar's.
    /// Each shows its name if that fits, and can be a fault or idle. Default: none.
    /// </summary>
    public IReadOnlyList<DurationBar> Segments { get; init; } = [];
}

/// <summary>Calls, waits or intervals as bars on one time axis.</summary>
public static class DurationBars
{
    private const int MaxBars = 30;

    /// <summary>Draws the bars in the given order, each with its duration.</summary>
    /// <param name="title">What the diagram shows.</param>
    /// <param name="bars">One to 30 bars.</param>
    /// <exception cref="ArgumentException">
    /// The title is empty, the bars are too many, too few or backward, or a depth, segment or deadline is out of place.
    /// </exception>
    public static Diagram Of(string title, params IEnumerable<DurationBar> bars) => Draw(title, until: null, bars);

    /// <summary>Draws the bars on a scale that stays the same when they change, as they do under a control.</summary>
    /// <param name="title">What the diagram shows.</param>
    /// <param name="until">
    /// The time that the scale must reach from zero. A bar that ends later stretches it, unless there's a deadline to
    /// keep in place. In that case, a bar that outlasts the axis ends in a point.
    /// </param>
    /// <param name="bars">One to 30 bars.</param>
    /// <exception cref="ArgumentException">
    /// The title is empty, the bars are too many, too few or backward, or a depth, segment or deadline is out of place.
    /// </exception>
    public static Diagram Of(string title, TimeSpan until, params IEnumerable<DurationBar> bars) => Draw(title, until, bars);

    private static Diagram Draw(string title, TimeSpan? until, IEnumerable<DurationBar> bars)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(title);
        var all = bars.Take(MaxBars + 1).ToList();
        if (all.Count > MaxBars || all.TrueForAll(bar => bar.IsDeadline))
            throw new ArgumentException($"Give 1 to {MaxBars} bars, of which one isn't a deadline.", nameof(bars));
        foreach (var bar in all)
        {
            if (ProblemWith(bar, all) is { } problem)
                throw new ArgumentException($"The bar '{bar.Name}' {problem}.", nameof(bars));
        }

        return new BarDrawing(new BarLayout(all, until)).Draw(title, all.Select(Describe));
    }

    private static string? ProblemWith(DurationBar bar, List<DurationBar> all)
    {
        if (bar.To < bar.From)
            return "ends before it begins";
        if (bar.Depth < 0)
            return $"has a depth of {bar.Depth}. Use 0 for a bar without a caller";
        if (bar.IsDeadline && !all.Exists(row => !row.IsDeadline && BarLayout.Crosses(bar, row)))
            return $"is a deadline for '{bar.Group}', which has no rows. Leave its group empty to cross all rows";

        var end = bar.From;
        foreach (var segment in bar.Segments)
        {
            if (segment.From < end || segment.To < segment.From || segment.To > bar.To)
            {
                return $"has the segment '{segment.Name}' from {Words.Time(segment.From)} to {Words.Time(segment.To)}. "
                    + $"Set its From and To in order, between {Words.Time(end)} and {Words.Time(bar.To)}";
            }

            end = segment.To;
        }

        return null;
    }

    private static string Describe(DurationBar bar)
    {
        var depth = bar.Depth > 0 ? $" (depth {bar.Depth})" : "";
        var text = bar.IsDeadline ? BarLayout.LabelOf(bar)
            : $"{BarLayout.NameOf(bar)}{depth}, from {Words.Time(bar.From)}, takes {BarLayout.LabelOf(bar)}";
        string[] segments = [.. bar.Segments.Select(part => $"{BarLayout.NameOf(part)} ({BarLayout.LabelOf(part)})")];
        return $"{Font.Clean(bar.Group, 100)}: {text}.".TrimStart(':', ' ')
            + (segments is [] ? "" : $" Segments: {Words.List(segments)}.");
    }
}
