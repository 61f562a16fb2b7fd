using System.ComponentModel;

namespace Fundamentals.Charts;

/// <summary>Shows what happened to each request, minute by minute, with a row per run. The worst outcome is red.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class OutcomeChart
{
    private static readonly string[][] Colors =
    [
        [Palette.Success],
        [Palette.Success, Palette.Harm],
        [Palette.Success, Palette.Waiting, Palette.Harm],
        [Palette.Success, Palette.Neutral, Palette.Waiting, Palette.Harm],
    ];

    /// <summary>Draws the outcomes.</summary>
    /// <param name="title">The title.</param>
    /// <param name="who">The label for what is counted, such as <c>customers</c>.</param>
    /// <param name="outcomes">One to four possible outcomes, from best to worst.</param>
    /// <param name="runs">Each run's name and its outcomes, timed from the start of the run.</param>
    /// <exception cref="ArgumentException">
    /// There aren't one to four outcomes, there are no runs, or a run is empty or has an unlisted outcome.
    /// </exception>
    public static Picture Of(
        string title, string who, IReadOnlyList<string> outcomes,
        params IReadOnlyList<(string Name, IReadOnlyList<(TimeSpan At, string Outcome)> Happened)> runs)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(title);
        ArgumentException.ThrowIfNullOrWhiteSpace(who);
        ArgumentNullException.ThrowIfNull(outcomes);
        ArgumentNullException.ThrowIfNull(runs);
        Check(outcomes, runs);
        var rows = runs.Select(run => (run.Name, run.Happened.Select(one => (one.At.TotalMinutes, one.Outcome))));
        return DotChart.OfUnits(title, new Axis("time", "min"), [.. outcomes.Zip(Colors[outcomes.Count - 1])], rows)
            .WithSubtitle($"The squares are {who}.");
    }

    private static void Check(
        IReadOnlyList<string> outcomes,
        IReadOnlyList<(string Name, IReadOnlyList<(TimeSpan At, string Outcome)> Happened)> runs)
    {
        if (outcomes.Count is 0 || outcomes.Count > Colors.Length)
            throw new ArgumentException($"Pass 1 to {Colors.Length} outcomes, not {outcomes.Count}.", nameof(outcomes));
        if (runs.Count == 0)
            throw new ArgumentException("There is nothing to draw; pass at least one run.", nameof(runs));
        var listed = Numbers.List([.. outcomes]);
        foreach (var (name, happened) in runs)
        {
            ArgumentException.ThrowIfNullOrWhiteSpace(name, nameof(runs));
            if (happened.Count == 0)
                throw new ArgumentException($"Run '{name}' has no events; remove it.", nameof(runs));
            if (happened.FirstOrDefault(one => !outcomes.Contains(one.Outcome)) is { Outcome: { } unknown })
                throw new ArgumentException($"Run '{name}' has '{unknown}', but the outcomes are {listed}.", nameof(runs));
        }
    }
}
