using Fundamentals.Faults;
using Fundamentals.Simulator;

namespace Fundamentals.Charts.Diagrams;

/// <summary>
/// Draws a failed run that no author has seen: its faults, its harm, and the steps that connect them.
/// </summary>
internal static class FailureStory
{
    private const int MaxTitle = 160;
    private const string AtTheEnd = " at the end";

    // About one caption that is far from its subject.
    private const double MaxMisfit = 40;

    /// <summary>Draws the run, with the harm as its title.</summary>
    /// <param name="trace">The whole trace.</param>
    /// <param name="failure">What went wrong.</param>
    /// <param name="faults">The faults that it took.</param>
    /// <param name="calm">The same scenario without faults and with its states, or null if that fails too.</param>
    public static Diagram Draw(Trace trace, string failure, FaultSchedule faults, Trace? calm)
    {
        var run = new FailedRun(trace, failure, calm);
        var harm = Font.Clean(run.Violation?.What ?? trace.Failure ?? Gist(failure), MaxTitle).TrimEnd('.');
        var title = TitleOf(harm, trace);
        var lateStart = faults.Faults.FirstOrDefault(each => each.Fault.Kind is FaultKind.LateStart);
        var findings = new FailureFindings(run, title, lateUser: lateStart?.Fault.Nodes[0]).Find();
        var scene = new FailureScene(run, findings, Verdict(run, failure, faults)).Fit();
        return new Drawing(scene, Arrange(scene)).Draw(title);
    }

    // The sentences are either all beside their events or all below the picture, so that the eye needn't jump.
    private static Layout Arrange(Scene scene)
    {
        var axis = TimeAxis.ByEvents(scene, []);
        var inside = Spacing.Choose(scene, axis);
        var isClear = inside.Listed is [] && inside.Misfits.Sum(misfit => misfit.Weight) <= MaxMisfit;
        return isClear ? inside : Spacing.Choose(scene with { ListsSentences = true }, axis);
    }

    private static string Verdict(FailedRun run, string failure, FaultSchedule faults)
    {
        var lateStarts = faults.Faults.Select(each => each.Fault)
            .Where(fault => fault.Kind is FaultKind.LateStart).ToList();
        var count = (faults.Faults.Count - lateStarts.Count) switch
        {
            0 => "without any fault",
            1 => "with one fault",
            var several => $"with {several} faults",
        };
        var timing = lateStarts is [] ? "" : $", when {string.Join(" and ", lateStarts)} than the scenario says";
        if (run.Violation is not null)
            return $"Invariant broken {count}{timing}.";
        var isInTitle = run.Trace.Failure is null && failure.Length <= MaxTitle;
        return $"The run fails {count}{timing}.{(isInTitle ? "" : $" {failure}")}";
    }

    // A long failure is usually an exception inside others, and the innermost one's first sentence says the most.
    private static string Gist(string failure) =>
        failure.Length <= MaxTitle ? failure : failure.Split("Exception: ")[^1].Split(". ")[0];

    // A node keeps the spelling that its line has, and a goal keeps its author's.
    private static string TitleOf(string harm, Trace trace)
    {
        if (harm.StartsWith('“') && harm.EndsWith(AtTheEnd, StringComparison.Ordinal))
            return $"At the end, {harm[..^AtTheEnd.Length]}";
        var startsWithName = trace.Names.Any(name => harm.StartsWith($"{name} ", StringComparison.Ordinal));
        return harm is [var first, .. var rest] && !startsWithName ? char.ToUpperInvariant(first) + rest : harm;
    }
}
