namespace Fundamentals.Faults;

/// <summary>The sentences that explain a failure.</summary>
internal static class FailureReport
{
    private const int TimeoutsPerLongFault = 5;

    public static string OfAimed(Trial shrunk, int runNumber)
    {
        string[] lines =
        [
            Invariant($"Run {runNumber:N0} fails. {shrunk.Failure}"),
            $"It takes {Summarize(shrunk)}",
            .. ListFaults(shrunk),
            .. shrunk.Schedule.Faults.Select(scheduled => AdviceFor(scheduled, shrunk)).OfType<string>().Distinct(),
            .. DescribeWait(shrunk),
            .. shrunk.Simulation.UncaughtErrors!.Clients.Select(client =>
                $"{client} didn't catch an error, which ended its script. Catch it, or add {client} with AddUser."),
        ];
        return string.Join('\n', lines);
    }

    public static string OfNemesis(Trial failed, Trial shrunk, IReadOnlyDictionary<FaultKind, int> exercised)
    {
        string[] lines =
        [
            $"Seed {failed.Seed} fails: {shrunk.Failure}",
            $"It needs {shrunk.Schedule.Faults.Count} of its {failed.Schedule.Faults.Count} faults.",
            .. ListFaults(shrunk),
            PassReport.DescribeKinds(exercised),
        ];
        return string.Join('\n', lines);
    }

    /// <summary>Adds the run's exception to a report. Without a fault, that is the likelier news, so it leads.</summary>
    public static string WithException(string report, Trial failed)
    {
        if (failed.Error is { } fatal && ThrownError.LineOf(fatal.GetBaseException()) is { } line)
            report += $"\nThe exception was thrown in {line}.";
        var thrown = failed.Simulation.Trace.FirstError?.ToString();
        if (thrown is null || report.Contains(thrown, StringComparison.Ordinal))
            return report;
        return failed.Schedule.Faults.Count == 0 ? $"{thrown}\n{report}" : $"{report}\n{thrown}";
    }

    /// <summary>Begins a sentence about a run, as in "Without any fault".</summary>
    public static string DescribeWhen(FaultSchedule schedule) => schedule.Faults switch
    {
        [] => "Without any fault",
        { Count: <= 2 } few => $"With {(few.Count == 1 ? "one fault" : "two faults")} "
            + $"({string.Join("; ", few.Select(FaultWords.Of))})",
        var many => $"With {many.Count} faults",
    };

    private static string Summarize(Trial shrunk)
    {
        var faultCount = shrunk.Schedule.Faults.Count(scheduled => scheduled.Fault.Kind is not FaultKind.LateStart);
        var startsLate = faultCount < shrunk.Schedule.Faults.Count;
        if (faultCount == 0)
            return startsLate ? "no fault, only other timing:" : $"no fault, only seed {shrunk.Seed}.";
        var faults = faultCount == 1 ? "one fault" : $"{faultCount} faults";
        return startsLate ? $"other timing and {faults}:" : $"{faults}:";
    }

    private static IEnumerable<string> ListFaults(Trial shrunk) =>
        from scheduled in shrunk.Schedule.Faults
        let permanence = shrunk.Simulation.Assumptions.MustSurvive(scheduled) ? ", for good" : ""
        select $"  {FaultWords.Of(scheduled)}{permanence}.";

    private static IEnumerable<string> DescribeWait(Trial shrunk)
    {
        if (shrunk.Hang?.WatchedUntil is not { } end)
            yield break;
        yield return $"The limit on events ended the wait at {FaultWords.Duration(end)}, and the search found no timer "
            + "or expiry that would help.";
    }

    private static string? AdviceFor(ScheduledFault scheduled, Trial shrunk) => scheduled.Fault.Kind switch
    {
        FaultKind.LateStart =>
            $"If such a start can't happen, say so with sim.AssumeFixedStart({Code.Of(scheduled.Fault.Nodes[0])}).",
        FaultKind.Skew or FaultKind.Drift when shrunk.Simulation.Assumptions.MaxClockError is null =>
            "If the design relies on better clocks, state its bound with sim.AssumeClocksWithin(maxError).",
        FaultKind.Duplicate when scheduled.Length > shrunk.Schedule.RunLength
            && IsLongUnlimitedFault(scheduled, shrunk.Simulation) =>
            "If the design may assume that no request is repeated this late, state its bound with "
            + "sim.AssumeFaultsLastUpTo(longest).",
        FaultKind.Duplicate => "A proxy's retry, a queue or a double click can repeat a request. "
            + "If nothing in your system does, pass without: [FaultKind.Duplicate].",
        FaultKind.Delay or FaultKind.Pause when IsLongUnlimitedFault(scheduled, shrunk.Simulation) =>
            "If the design may assume that no delay or pause lasts this long, state its bound with "
            + "sim.AssumeFaultsLastUpTo(longest).",
        _ => null,
    };

    // A fault that only outlasts a call's timeout is an everyday one, which no design may assume away.
    private static bool IsLongUnlimitedFault(ScheduledFault scheduled, Simulation sim) =>
        sim.Assumptions.LongestFault is null && scheduled.Length > TimeoutsPerLongFault * sim.Options.CallTimeout;
}
