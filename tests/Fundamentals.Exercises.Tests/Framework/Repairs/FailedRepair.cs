using Fundamentals.Charts.Diagrams;
using Fundamentals.Exercises.Repairs;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises.Tests.Repairs;

/// <summary>The verdict on a flawed design, with the trace that its marks refer to.</summary>
/// <param name="Result">The verdict.</param>
/// <param name="Trace">The failing run, or null if the design survived the search.</param>
internal sealed record FailedRepair(CheckResult Result, Trace? Trace)
{
    private const int MaxMarks = 2, MaxCaptionLength = 90;

    public static FailedRepair Of<TDesign>(RepairIt<TDesign> exercise, TDesign design)
        where TDesign : notnull
    {
        Trace? trace = null;
        var observed = new RepairIt<TDesign>(exercise.Id, exercise.Title, "nudge", "idea", "nearly")
        {
            Original = exercise.Original,
            Scenario = Observe(exercise.Scenario),
            OtherScenario = Observe(exercise.OtherScenario),
            Measure = exercise.Measure,
            StagedFaults = exercise.StagedFaults,
            PlanFaults = exercise.PlanFaults,
            Seeds = exercise.Seeds,
            Promise = exercise.Promise,
            WhenSolved = exercise.WhenSolved,
        };
        using var folder = new Folder();
        var result = observed.Check(() => design, folder.Options);
        return new(result, trace);

        Action<Shoppers, TDesign>? Observe(Action<Shoppers, TDesign>? play) => play is null ? null : (run, parts) =>
        {
            play(run, parts);
            if (run is { Faults: not null, Simulation.Violation: not null })
                trace = run.Simulation.Trace;
        };
    }

    /// <summary>Asserts that a harm has valid marks, and matches patterns for its sentence and each mark.</summary>
    /// <param name="harm">The harm.</param>
    /// <param name="trace">The run.</param>
    /// <param name="patterns">Regular expressions, or null for any. A mark reads "Send left: its text".</param>
    public static void AssertHarm(Harm? harm, Trace trace, params string[]? patterns)
    {
        Assert.NotNull(harm);
        Assert.Matches(@"^[A-Z].*\.$", harm.Sentence);
        var ids = harm.Marks.Select(mark => mark.EventId).ToList();
        Assert.InRange(ids.Count, 0, MaxMarks);
        Assert.Equal(ids.Distinct().Order(), ids);
        Assert.All(harm.Marks, mark => Assert.InRange(mark.Text.Length, 1, MaxCaptionLength));
        string[] lines = [harm.Sentence, .. harm.Marks.Select(mark => Describe(mark, trace))];
        Assert.All(lines.Skip(1), line => Assert.Matches("^(Send|Deliver|Timer|Timeout) ", line));
        if (patterns is null)
            return;
        Assert.Equal(patterns.Length, lines.Length);
        Assert.All(patterns, (pattern, i) => Assert.Matches(pattern, lines[i]));
    }

    private static string Describe(HarmMark mark, Trace trace)
    {
        var marked = trace.Events.Single(happened => happened.Id == mark.EventId);
        return $"{marked.Kind} {marked.Node}: {mark.Text}";
    }
}
