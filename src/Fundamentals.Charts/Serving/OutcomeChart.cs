using Plotly.NET;

namespace Fundamentals.Charts;

/// <summary>
/// Stacked bars of the share of each outcome per minute, with a row per run. The worst outcome is on top in vermilion,
/// so that outages stand out.
/// </summary>
public static class OutcomeChart
{
    private const int RowHeight = 130;
    private const int Gap = 40;
    private const int BottomMargin = 56;

    // From the best outcome to the worst. The last color is reserved for failures.
    private static readonly string[][] Colors =
    [
        [Palette.ColorOf(0)],
        [Palette.ColorOf(0), Palette.Harm],
        [Palette.ColorOf(0), Palette.ColorOf(5), Palette.Harm],
        [Palette.ColorOf(0), Palette.ColorOf(5), Palette.ColorOf(4), Palette.Harm],
    ];

    /// <summary>Draws the outcomes.</summary>
    /// <param name="title">The title.</param>
    /// <param name="who">The label for what is counted, such as <c>customers</c>.</param>
    /// <param name="outcomes">One to four possible outcomes, from best to worst.</param>
    /// <param name="runs">Each run's name and its outcomes, timed from the start of the run.</param>
    /// <exception cref="ArgumentException">
    /// There aren't one to four outcomes, there are no runs, or a run is empty or has an unlisted outcome.
    /// </exception>
    public static Picture Of(string title, string who, IReadOnlyList<string> outcomes, params IReadOnlyList<(string Name, IReadOnlyList<(TimeSpan At, string Outcome)> Happened)> runs)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(title);
        ArgumentException.ThrowIfNullOrWhiteSpace(who);
        ArgumentNullException.ThrowIfNull(outcomes);
        ArgumentNullException.ThrowIfNull(runs);
        Check(outcomes, runs);
        Run[] all = [.. runs.Select(run => new Run(run.Name, run.Happened, outcomes))];
        Trace[] traces = [.. all.SelectMany((run, row) => outcomes.Select((_, i) => Columns(run, row, i, outcomes)))];
        var altText = $"{title}. Percentage of {who} with each outcome, per minute. {string.Join(" ", all.Select(run => run.Describe(outcomes)))}";
        return Picture.Of(traces, LayoutOf(all, who, Legend.HeightOf(traces)), title, altText);
    }

    private static void Check(IReadOnlyList<string> outcomes, IReadOnlyList<(string Name, IReadOnlyList<(TimeSpan At, string Outcome)> Happened)> runs)
    {
        if (outcomes.Count is 0 || outcomes.Count > Colors.Length)
            throw new ArgumentException($"There are {outcomes.Count} outcomes; pass between 1 and {Colors.Length}.", nameof(outcomes));
        if (runs.Count == 0)
            throw new ArgumentException("There is nothing to draw; pass at least one run.", nameof(runs));
        foreach (var (name, happened) in runs)
        {
            ArgumentException.ThrowIfNullOrWhiteSpace(name, nameof(runs));
            if (happened.Count == 0)
                throw new ArgumentException($"Run '{name}' has no events; remove it.", nameof(runs));
            if (happened.FirstOrDefault(one => !outcomes.Contains(one.Outcome)) is { Outcome: { } unknown })
                throw new ArgumentException($"Run '{name}' contains '{unknown}', which is not one of the listed outcomes: {Numbers.List([.. outcomes])}.", nameof(runs));
        }
    }

    private static Trace Columns(Run run, int row, int outcome, IReadOnlyList<string> outcomes)
    {
        var name = PlotlyText.Literal(outcomes[outcome]);
        return new Trace("bar").With(
            ("name", name),
            ("legendgroup", name),
            ("showlegend", row == 0),
            ("x", run.Minutes.Select(minute => minute.At + 0.5).ToArray()),
            ("y", run.Minutes.Select(minute => Math.Round(minute.Shares[outcome], 4)).ToArray()),
            ("yaxis", row == 0 ? "y" : $"y{row + 1}"),
            ("width", 1),
            ("marker", Attributes.Of(("color", Colors[outcomes.Count - 1][outcome]), ("line", Attributes.Of(("color", Palette.Paper), ("width", 0.5))))),
            ("hoverinfo", "text"),
            ("hovertext", run.Minutes.Select(minute => $"{PlotlyText.Literal(run.Name)}, minute {minute.At}:<br>{name} {Numbers.Percent(minute.Shares[outcome])}").ToArray()),
            ("textposition", "none"));
    }

    private static Layout LayoutOf(Run[] runs, string who, int legend)
    {
        var top = HouseStyle.TopMargin + legend;
        double height = (runs.Length * (RowHeight + Gap)) - 10;
        double Bottom(int row) => (runs.Length - 1 - row) * (RowHeight + Gap) / height;
        var layout = new Layout().With(
            ("height", top + height + BottomMargin),
            ("margin", Attributes.Of(("t", top), ("b", BottomMargin))),
            ("barmode", "stack"),
            ("hovermode", "closest"),
            ("xaxis", Attributes.Axis("time (min)", ("range", new[] { 0, runs.Max(run => run.Minutes[^1].At) + 1 }), ("anchor", runs.Length == 1 ? "y" : $"y{runs.Length}"), ("showgrid", false))),
            ("showlegend", true),
            ("legend", Attributes.Of(("orientation", "h"), ("x", 0), ("y", 1.02), ("yanchor", "bottom"), ("traceorder", "normal"))),
            ("annotations", runs.Select((run, row) => Attributes.Of(
                ("text", $"<b>{PlotlyText.Literal(run.Name)}</b>"),
                ("xref", "paper"),
                ("x", 0),
                ("xanchor", "left"),
                ("yref", "paper"),
                ("y", Bottom(row) + (RowHeight / height)),
                ("yanchor", "bottom"),
                ("showarrow", false))).ToArray()));
        for (var row = 0; row < runs.Length; row++)
        {
            layout.With((row == 0 ? "yaxis" : $"yaxis{row + 1}", Attributes.Axis(
                $"{who} (%)",
                ("domain", new[] { Bottom(row), Bottom(row) + (RowHeight / height) }),
                ("range", new[] { 0, 1 }),
                ("tickformat", ".0%"),
                ("tickvals", new[] { 0, 0.5, 1 }))));
        }

        return layout;
    }

    /// <summary>A run, and the share of each outcome in every minute that has data.</summary>
    private sealed class Run(string name, IReadOnlyList<(TimeSpan At, string Outcome)> happened, IReadOnlyList<string> outcomes)
    {
        private readonly double[] _all = SharesOf([.. happened.Select(one => one.Outcome)], outcomes);

        public string Name { get; } = name;

        public (int At, double[] Shares)[] Minutes { get; } =
        [
            .. happened.GroupBy(one => (int)Math.Floor(one.At.TotalMinutes)).OrderBy(minute => minute.Key)
                .Select(minute => (minute.Key, SharesOf([.. minute.Select(one => one.Outcome)], outcomes))),
        ];

        public string Describe(IReadOnlyList<string> names)
        {
            var (at, worst) = Minutes.MaxBy(minute => minute.Shares[^1]);
            return $"{Name}: {string.Join(", ", names.Select((outcome, i) => $"{outcome} {Numbers.Percent(_all[i])}"))}; '{names[^1]}' peaks in minute {at} at {Numbers.Percent(worst[^1])}.";
        }

        private static double[] SharesOf(string[] got, IReadOnlyList<string> names) =>
            [.. names.Select(outcome => (double)got.Count(one => one == outcome) / got.Length)];
    }
}
