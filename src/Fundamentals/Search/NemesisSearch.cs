namespace Fundamentals.Faults;

/// <summary>Tries one random schedule from the <see cref="Nemesis"/> for each seed.</summary>
internal sealed class NemesisSearch(SearchRuns runs, Simulation calm, NemesisOptions given)
{
    public const int UsualSeeds = 1000;

    public NemesisOptions Options { get; } = WidenToRun(given, calm.Now) with
    {
        Kinds = [.. given.Kinds.Where(runs.Options.Allows)],
        MaxDuplicateDelay = runs.Options.Allows(FaultKind.Duplicate) ? given.MaxDuplicateDelay : TimeSpan.Zero,
    };

    /// <summary>Chooses about ten faults for a run, each lasting up to a fifth of it.</summary>
    public static NemesisOptions SpreadOver(TimeSpan length) => new()
    {
        Duration = PartOf(length, 1),
        MeanInterval = PartOf(length, 10),
        MinFaultDuration = PartOf(length, 100),
        MaxFaultDuration = PartOf(length, 5),
    };

    /// <summary>Generates a seed's faults, and keeps them within what the model assumes.</summary>
    public static IEnumerable<ScheduledFault> Generate(ulong seed, Simulation model, NemesisOptions options)
    {
        var longest = model.Assumptions.LongestFault;
        var totalClockError = TimeSpan.Zero;
        foreach (var scheduled in Nemesis.Generate(seed, model.Trace.Nodes, options).Faults)
        {
            var clockError = scheduled.Fault.Offset.Duration() + (scheduled.Length * Math.Abs(scheduled.Fault.Rate));
            if (totalClockError + clockError > model.Assumptions.MaxClockError)
                continue;
            totalClockError += clockError;
            yield return scheduled.For > longest ? scheduled with { For = longest } : scheduled;
        }
    }

    public void Run(int seeds)
    {
        for (var seed = 1UL; seed <= (ulong)seeds && runs.Tally.Failed is null; seed++)
        {
            var schedule = new FaultSchedule(Generate(seed, calm, Options));

            // Inside the run, a fault that these nodes can't take would look like a bug in the scenario.
            foreach (var scheduled in schedule.Faults)
                calm.Effects.Require(scheduled.Fault);
            runs.Try(seed, schedule);
        }
    }

    private static TimeSpan PartOf(TimeSpan length, int divisor) =>
        TimeSpan.FromMilliseconds(Math.Max(1, (long)length.TotalMilliseconds / divisor));

    // The default of ten seconds would leave most of a long run without faults.
    private static NemesisOptions WidenToRun(NemesisOptions given, TimeSpan length)
    {
        if (given.OwnDuration is not null || length / 2 <= given.Start + given.Duration)
            return given;
        var hasOwnMaximum = given.MaxFaultDuration != new NemesisOptions().MaxFaultDuration;
        return given with
        {
            Duration = (length / 2) - given.Start,
            MaxFaultDuration = hasOwnMaximum ? given.MaxFaultDuration : SpreadOver(length).MaxFaultDuration,
        };
    }
}
