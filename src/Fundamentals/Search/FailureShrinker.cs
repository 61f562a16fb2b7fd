namespace Fundamentals.Faults;

/// <summary>Reduces a failing run to the faults that it needs, with lengths that are short and round.</summary>
internal sealed class FailureShrinker(SearchRuns runs, Trial failed)
{
    private const int MaxRuns = 500;

    // 10 ms, 20 ms and so on up to 90 ms, then 100 ms, 200 ms and so on, and in the end hours and days.
    private static readonly TimeSpan[] RoundLengths =
    [
        .. from power in Enumerable.Range(1, 6)
           from digit in Enumerable.Range(1, 9)
           select (digit * Math.Pow(10, power)).Milliseconds,
        .. from hours in (int[])[3, 6, 12, 25, 48, 96, 192, 360] select hours.Hours,
    ];

    private static readonly int[] RoundUnitsMs = [1000, 100, 10, 1];

    private readonly Trial _original = failed;
    private Trial _best = failed;

    private IReadOnlyList<ScheduledFault> Faults => _best.Schedule.Faults;

    /// <summary>Shrinks an aimed search's failure, whose lengths may be odd or far longer than needed.</summary>
    public Trial ShrinkAimed()
    {
        DropSpareDelays();
        for (var index = 0; index < Faults.Count; index++)
        {
            if (Faults[index].Fault.Kind is FaultKind.LateStart)
                RoundStart(index, Math.Round);
            else if (Faults[index].Fault.Kind is FaultKind.Skew)
                ReduceSkew(index);
            else
                Shorten(index);
        }

        // A start that only just follows another step can't be rounded down.
        for (var index = 0; index < Faults.Count; index++)
        {
            if (Faults[index].Fault.Kind is FaultKind.LateStart && !IsWholeMilliseconds(Faults[index].Length))
                RoundStart(index, Math.Ceiling);
        }

        // An exception's text may contain a time, so only a harm can be expected to stay the same.
        return Shrink(keepsFailure: _original.IsHarmed);
    }

    /// <summary>Removes and halves faults for as long as the run fails, and reruns it with its states.</summary>
    /// <param name="keepsFailure">Whether a run counts only if it fails with the same words.</param>
    public Trial Shrink(bool keepsFailure)
    {
        var shrinking = new ShrinkSearch(attempt => FailureOf(attempt.Schedule, keepsFailure), MaxRuns);
        var failsAgain = shrinking.Fails(new Attempt(_original.Seed, _best.Schedule, Clients: 0));
        if (failsAgain)
        {
            shrinking.Run();
            _best = Record(shrinking.Best.Schedule.Faults);
            AimAtResponses();
        }

        if (!failsAgain || _best.Failure is null)
            throw CalmRun.KeepsState($"Seed {_original.Seed} failed, but passed when it ran again.");
        var wasLengthened = _best.Simulation.Now > _original.Schedule.RunLength;
        var plain = new FaultSchedule(Faults) { IgnoredRules = _original.Schedule.IgnoredRules };
        return wasLengthened || Faults.Any(fault => fault.NeverEnds) ? _best : _best with { Schedule = plain };
    }

    private static bool IsWholeMilliseconds(TimeSpan length) => length.Ticks % TimeSpan.TicksPerMillisecond == 0;

    private string? FailureOf(FaultSchedule schedule, bool keepsFailure)
    {
        var failure = runs.Run(_original.Seed, ScheduleOf(schedule.Faults)).Failure;
        return keepsFailure && failure != _original.Failure ? null : failure;
    }

    // Where delays add up, shortening the long ones first would make the short ones necessary.
    private void DropSpareDelays()
    {
        var delays = Faults.Where(scheduled => scheduled.Fault.Kind is FaultKind.Delay).ToList();
        if (delays.Count < 2)
            return;
        foreach (var delay in delays.OrderBy(delay => delay.Length))
        {
            var without = runs.Run(_original.Seed, ScheduleOf(Faults.Where(scheduled => scheduled != delay)));
            if (without.Failure == _original.Failure)
                _best = without;
        }
    }

    private void Shorten(int index)
    {
        var scheduled = Faults[index];
        var shorter = RoundLengths.TakeWhile(round => round < scheduled.Length);
        Replace(index, shorter.Select(scheduled.WithLength));

        // A length from the design's own times only just wins its race, so a round one above it is easier to follow.
        var length = Faults[index].Length;
        var isBriefDelay = scheduled.Fault.Kind is FaultKind.Delay && length < RoundLengths[0];
        if (IsWholeMilliseconds(length) && !isBriefDelay)
            return;
        var longest = _best.Simulation.Assumptions.LongestFault ?? TimeSpan.MaxValue;
        var next = RoundLengths.Where(round => round > length && round <= longest).Take(1);
        Replace(index, next.Select(scheduled.WithLength));
    }

    private void RoundStart(int index, Func<double, double> round)
    {
        var start = Faults[index];
        Replace(index,
            from unitMs in RoundUnitsMs
            let delayMs = round(start.Fault.Delay.TotalMilliseconds / unitMs) * unitMs
            select start with { Fault = start.Fault with { Delay = delayMs.Milliseconds } });
    }

    private void ReduceSkew(int index)
    {
        // A clock that stays wrong is easier to follow, but a goal may be judged only after every fault has ended.
        if (_best.IsHarmed)
            Replace(index, [Faults[index] with { For = null }]);
        var skew = Faults[index];
        var offset = skew.Fault.Offset;
        Replace(index,
            from size in RoundLengths.TakeWhile(size => size < offset.Duration())
            select skew with { Fault = Fault.Skew(skew.Fault.Nodes[0], size * Math.Sign(offset.Ticks)) });
    }

    // The first candidate often wins its race by a tie, and a picture can't show a state that lasts no time.
    private void Replace(int index, IEnumerable<ScheduledFault> candidates) => _best = candidates
        .Select(candidate => Record([.. Faults.Take(index), candidate, .. Faults.Skip(index + 1)]))
        .Where(trial => trial.Failure == _original.Failure)
        .Take(2)
        .MinBy(CountFleetingStates) ?? _best;

    private static int CountFleetingStates(Trial trial) =>
        trial.Simulation.Trace.States.CountBy(change => (change.Node, change.At)).Count(instant => instant.Value > 1);

    // A response's own name, such as "true" or "int", says little, and a repair often changes it.
    private void AimAtResponses()
    {
        for (var index = 0; index < Faults.Count; index++)
        {
            var reaimed = AimAtResponse(Faults[index]);
            if (reaimed == Faults[index])
                continue;

            // A duplicated request has two responses, and the new aim always strikes the first.
            var trial = Record([.. Faults.Take(index), reaimed, .. Faults.Skip(index + 1)]);
            if (trial.Failure is not null && StruckMessagesOf(trial).SequenceEqual(StruckMessagesOf(_best)))
                _best = trial;
        }
    }

    private static IEnumerable<long> StruckMessagesOf(Trial trial) =>
        trial.Simulation.Trace.Strikes.Select(strike => strike.Sent.Id);

    private ScheduledFault AimAtResponse(ScheduledFault scheduled)
    {
        var trace = _best.Simulation.Trace;
        if (trace.Strikes.Find(strike => strike.Fault == scheduled.Fault).Sent.Message is not { Request: > 0 } struck)
            return scheduled;
        var opposite = trace.Events.Where(happened => happened.Kind is TraceKind.Send).Select(sent => sent.Message!)
            .Where(message => message.From == struck.To && message.To == struck.From && message.Id < struck.Id)
            .ToList();
        if (opposite.Find(message => message.Request == struck.Request) is not { } request)
            return scheduled;
        var name = Fault.NameOf(request.Body);
        var number = opposite.Count(message => message.Id <= request.Id && Fault.NameOf(message.Body) == name);
        return scheduled with { Fault = scheduled.Fault.AimAtResponseTo(name, number) };
    }

    private Trial Record(IEnumerable<ScheduledFault> faults) =>
        runs.Run(_original.Seed, ScheduleOf(faults), static sim => sim.RecordState());

    private FaultSchedule ScheduleOf(IEnumerable<ScheduledFault> faults) =>
        new(faults) { RunLength = _original.Schedule.RunLength, IgnoredRules = _original.Schedule.IgnoredRules };
}
