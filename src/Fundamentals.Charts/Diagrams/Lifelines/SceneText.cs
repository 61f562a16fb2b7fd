namespace Fundamentals.Charts.Diagrams;

/// <summary>The text around a lifelines diagram, and its text alternative.</summary>
internal static class SceneText
{
    private const int MaxListedLabels = 8;
    private const string ChooseAPart = "Choose a shorter part with trace.Between(from, to).";

    public static string HowToRead(Scene scene) =>
        (scene.Lines.Exists(scene.Holdings.Has) ? "Each bar shows what a node holds." : "Each arrow is a message.")
        + (scene.Lines.SelectMany(scene.Bars)
            .Any(held => held.Stale.Exists(stale => stale.From <= scene.To && stale.To > scene.From))
            ? " Stripes mean out of date." : "")
        + (scene.Hops.Exists(hop => hop.IsRoutine) ? " Faint arrows are routine messages." : "")
        + (scene.Hops.Exists(hop => !hop.IsRoutine && !scene.Ends(hop)) ? " Dashed lines are in flight." : "")
        + (scene.Hops.Exists(scene.IsRepeat) ? " Identical messages share a label." : "");

    /// <summary>Says what the picture leaves out.</summary>
    public static IEnumerable<string> Omissions(Scene scene, IReadOnlyList<Chip> unplaced)
    {
        if (unplaced.Count > 0)
        {
            var labels = unplaced.Take(MaxListedLabels).Select(chip => $"“{chip.Text}” ({chip.Owner})");
            var more = unplaced.Count > MaxListedLabels ? $" and {unplaced.Count - MaxListedLabels} more" : "";
            yield return $"No room to label {string.Join(", ", labels)}{more}.";
        }

        if (scene.OmittedLines.Count > 0)
        {
            var names = Words.List(scene.OmittedLines.ConvertAll(Words.Name));
            yield return $"Not shown: {names}. Choose the lines with trace.Among(names).";
        }

        if (scene.OmittedMessages > 0)
            yield return $"Not shown: {Numbers.Of(scene.OmittedMessages, "message")}.";
        if (scene.StartsLate)
            yield return $"Not shown: the run before {Words.Time(scene.From)}.";
        if (scene.IsCutShort)
            yield return $"The run continues after {Words.Time(scene.To)}. {ChooseAPart}";
    }

    public static string AltText(Scene scene, string title, List<Callout> callouts)
    {
        var hops = scene.Hops.Where(hop => !hop.IsRoutine).Select(hop =>
            $"{Words.Time(hop.Sent)} {Words.Name(hop.Message.From)} → {Words.Name(hop.Message.To)}: {hop.Label}"
            + (hop.IsLost ? " (lost)" : ""));
        var remarks = scene.Remarks.Select(remark =>
            $"{Words.Name(remark.Line)} at {Words.Time(remark.At)}: {remark.Text}");
        var periods = scene.Periods.Select(period =>
            $"{Words.Name(period.Line)} from {Words.Time(period.From)} to {Words.Time(period.To)}: "
            + Words.Text(period.Label));
        string?[] sentences =
        [
            $"{Font.Clean(title, 200).TrimEnd('.')}.",
            $"Lifelines of {Numbers.List(scene.Lines.ConvertAll(Words.Name))}.",
            .. callouts.Select((callout, index) => $"({index + 1}) {callout.Text}"),
            Callouts.Verdict(scene)?.Text,
            .. scene.Lines.Select(line => Listed($"{Words.Name(line)} holds", scene.Bars(line).Select(Describe))),
            Listed("Periods", periods),
            Listed("Notes", remarks),
            Listed("Messages", hops),
            .. Omissions(scene, []),
        ];
        return string.Join('\n', sentences.OfType<string>());

        string Describe(Holding held) => $"{held.Label} from {Words.Time(held.From)}"
            + string.Concat(held.Stale.Where(stale => stale.From <= scene.To).Select(stale =>
                $" (out of date from {Words.Time(stale.From)}{(stale.To < held.To ? $" to {Words.Time(stale.To)}" : "")})"));
    }

    private static string? Listed(string heading, IEnumerable<string> items) =>
        string.Join("; ", items) is { Length: > 0 } text ? $"{heading}: {text}." : null;
}
