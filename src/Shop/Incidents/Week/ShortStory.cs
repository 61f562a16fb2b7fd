using System.Text;
using System.Text.RegularExpressions;

namespace Incidents.Week;

/// <summary>Tells a day's story so that it fits on a screen.</summary>
/// <param name="midnight">The start of the first day.</param>
internal sealed partial class ShortStory(List<StoryLine> lines, List<string> clues, DateTimeOffset midnight)
{
    private const int FirstLines = 14, LastLines = 12, LongestJoinedLine = 100;

    /// <summary>Leaves out the steps that don't bear on the topic, and the repeats of a retry loop.</summary>
    public string Tell(Topic topic)
    {
        var brief = FoldRepeats(JoinSteps(lines.Where(line => BearsOn(topic, line))));
        if (brief.Count <= FirstLines + LastLines + 1)
            return Format(brief);

        var hidden = brief.Count - FirstLines - LastLines;
        var gap = brief[FirstLines] with { Text = $"    ... {hidden} lines are left out" };
        return Format([.. brief.Take(FirstLines), gap, .. brief.TakeLast(LastLines)]);
    }

    public string TellEveryStep() => Format(lines);

    private static bool BearsOn(Topic topic, StoryLine line) => line.Step switch
    {
        null => !line.IsLog || topic == Topic.Other,
        { Kind: StepKind.Cache } => topic == Topic.StalePrice,
        { IsRead: true } step => line.Outcome is not null || CanExplain(topic, read: step),
        { IsByWorker: true } step when IsAboutAPage(topic) =>
            step.Action is "call Payments" or "update Orders" or "update Products",
        _ => true,
    };

    private static bool CanExplain(Topic topic, Step read) =>
        read.IsByWorker ? topic == Topic.Points && !read.UsesQueue : IsAboutAPage(topic);

    private static bool IsAboutAPage(Topic topic) => topic is Topic.StalePrice or Topic.OrdersPage;

    // One actor's consecutive steps share a line, which ends at a step that has an outcome.
    private static List<StoryLine> JoinSteps(IEnumerable<StoryLine> lines)
    {
        List<StoryLine> joined = [];
        foreach (var line in lines)
        {
            var text = joined is [.., { Step: { } previous, Outcome: null } last]
                && line.Step?.Who == previous.Who
                && line.Time == last.Time
                    ? $"{last.Text}, {line.Text[(line.Text.IndexOf(':') + 2)..]}"
                    : null;
            if (text?.Length <= LongestJoinedLine)
                joined[^1] = line with { Text = text };
            else
                joined.Add(line);
        }

        return joined;
    }

    // Between two events, each step is told once, and a run of its repeats becomes one line.
    private static List<StoryLine> FoldRepeats(List<StoryLine> lines)
    {
        List<StoryLine> folded = [];
        HashSet<string> told = [];
        var repeats = 0;
        foreach (var line in lines)
        {
            if (line is { Step: null, IsLog: false })
                told.Clear();
            repeats = told.Add(RetryValues().Replace(line.Text, "")) ? 0 : repeats + 1;
            if (repeats <= 1)
                folded.Add(line);
            else
                folded[^1] = line with { Text = $"    ... and so on, with {repeats} more such steps" };
        }

        return folded;
    }

    // A loop's turns differ in their count and their backoff.
    [GeneratedRegex(@"Deliveries = \d+|now \+ \d+ \w+", RegexOptions.None, 1000)]
    private static partial Regex RetryValues();

    private string Format(List<StoryLine> shown)
    {
        var text = new StringBuilder();
        var previous = "";
        foreach (var line in shown)
        {
            var time = $"day {(line.Time - midnight).Days + 1} {line.Time:HH:mm:ss}";
            text.AppendLine($"{(time == previous ? "" : time),14}  {line.Text}");
            previous = time;
        }

        foreach (var clue in clues)
            text.AppendLine().AppendLine(clue);
        return text.ToString();
    }
}
