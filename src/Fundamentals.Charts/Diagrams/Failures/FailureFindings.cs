using Fundamentals.Simulator;
using static Fundamentals.Charts.Diagrams.FailureWords;

namespace Fundamentals.Charts.Diagrams;

/// <summary>
/// Chooses the numbered sentences of a failure: its faults and its damage. A reader takes any numbered step for the
/// cause, which a trace can't show, so the steps in between get none.
/// </summary>
internal sealed class FailureFindings(FailedRun run)
{
    private const int MaxFaults = 8;

    /// <summary>Lists them in order of time, with one for each event.</summary>
    public List<Finding> Find()
    {
        var all = new FaultFindings(run).Find().Take(MaxFaults).Concat(FindSteps());
        return [.. all.GroupBy(finding => finding.Event.Id).OrderBy(same => same.Key).Select(Merge)];
    }

    /// <summary>Lists those that aren't faults.</summary>
    public List<Finding> FindSteps()
    {
        var damage = FindDamage();
        var clock = FindWrongReading(damage is [.., var last] ? run.CausesOf(last.Event) : []);
        var isNewEvent = clock is not null && !damage.Exists(finding => finding.Event.Id == clock.Event.Id);
        return isNewEvent ? [clock!, .. damage] : damage;
    }

    private static Finding Merge(IEnumerable<Finding> same) => same.Last() with
    {
        Text = Font.Clean(string.Join(' ', same.Select(finding => finding.Text)), Finding.MaxLetters),
        Evidence = [.. same.SelectMany(finding => finding.Evidence)],
    };

    // The check's own sentences come first. No single step breaks a rule about the ending, so none is red.
    private List<Finding> FindDamage()
    {
        if (run.Harm is { Marks: [_, ..] marks })
            return [.. marks.Select(mark => FindingOf(mark, isHarm: mark == marks[^1]))];
        if (run.BreakingStep is { } step)
            return [new(step, $"{run.Doing(step)}.") { IsHarm = true }];
        return run.FailsAtEnd ? [.. StillWaiting.OfFailure(run)] : [];
    }

    private Finding FindingOf(HarmMark mark, bool isHarm) =>
        new(run.EventOf(mark.EventId), mark.Text) { IsHarm = isHarm };

    // A wrong clock strikes no message. It takes effect where it's read, so that step belongs to the fault.
    private Finding? FindWrongReading(List<TraceEvent> causesOfDamage)
    {
        var latestFirst = (run.Trace.StateLog?.WrongReadings ?? []).Where(IsInAStep).Reverse();
        if (latestFirst.MaxBy(reading => Weigh(run.EventOf(reading.Step), causesOfDamage)) is not { } chosen)
            return null;
        var step = run.EventOf(chosen.Step);
        var handled = step.Kind is TraceKind.Deliver ? run.Traffic.FlightOf(step) : null;
        var occasion = handled is null ? "" : $"On {run.Traffic.Describe(handled)}, ";
        var next = run.SentBy(step).FirstOrDefault();
        var result = run.ChangeBy(step) ?? (next is null ? null : $"sends {Quote(next)}");
        var text = $"{occasion}{Words.Name(step.Node)} reads its clock, which is {ClockError(chosen.Error)}";
        return new(step, result is null ? $"{text}." : $"{text}, and {result}.", next);

        bool IsInAStep(ClockReading reading) =>
            reading.Step > 0 && reading.Step <= run.Events.Count && run.EventOf(reading.Step).Node == reading.Node;
    }

    private (bool LedToDamage, bool ChangesState, bool SendsNews) Weigh(TraceEvent step, List<TraceEvent> causes) => (
        causes.Exists(cause => cause.Id == step.Id),
        run.ChangeBy(step) is not null,
        run.SentBy(step).Any(flight => !run.Traffic.IsIdle(flight)));
}
