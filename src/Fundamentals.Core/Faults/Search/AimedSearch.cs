namespace Fundamentals.Faults;

/// <summary>
/// Aims faults at what really happens in a run: every single fault, then pairs, and then random schedules. The first
/// failure is therefore among the simplest. It needs only the trace, so it works for state machines too.
/// </summary>
internal sealed class AimedSearch(SearchRuns runs, Simulation calm, int? seeds) : ISearchStrategy
{
    // The budgets count runs instead of seconds, so that every machine gives the same verdict.
    private const int MaxSingles = 2000, MaxPairs = 500, MaxFirsts = 100, AimedSeeds = 40, RandomDepth = 3;

    // A threshold such as "silent for 20 s" leaves no mark in a trace, so a fault's length climbs a ladder instead.
    private static readonly TimeSpan[] Ladder =
        [20.Milliseconds, 100.Milliseconds, 500.Milliseconds, 2.Seconds, 10.Seconds, 1.Minutes, 10.Minutes, 1.Hours];

    // The most everyday fault comes first. A duplicate breaks any handler that isn't idempotent, and would hide the rest.
    private static readonly List<FaultKind> Order =
        [FaultKind.Loss, FaultKind.Delay, FaultKind.Crash, FaultKind.Pause, FaultKind.Isolate, FaultKind.Duplicate];

    private readonly RandomStream _random = new(seed: 1, "aimed search");
    private readonly List<(ScheduledFault Fault, Target Target, Simulation Run)> _firsts = [];
    private readonly List<string> _covered = [];
    private readonly TimeSpan? _runLength = calm.StoppedOnTime ? calm.Now : null;
    private readonly TimeSpan _outage =
        SearchRuns.Max(calm.Now / 2, calm.StoppedOnTime ? 2.Milliseconds : 3 * calm.Options.CallTimeout);

    private int _idle;

    public string Covered => Invariant($"No failure in {runs.Count:N0} runs: {string.Join(", ", _covered)}.")
        + (_idle > 0 ? Invariant($" It didn't aim at {_idle:N0} repeats of idle messages.") : "");

    private TimeSpan[] Lengths => field ??= [.. Ladder.Where(rung => rung < _outage), _outage];

    public IEnumerable<Trial> Trials()
    {
        foreach (var kind in Enum.GetValues<FaultKind>())
            runs.Exercised[kind] = 0;
        var start = Try(seed: 1, []);
        yield return start;
        var usual = Target.In(start.Simulation, TimeSpan.Zero, TimeSpan.MaxValue, out _idle);
        foreach (var trial in Singles(usual).Concat(Pairs(usual)).Concat(RandomSchedules(start, usual)))
            yield return trial.Failure is null ? trial : Shorten(trial);
    }

    public string Explain(Trial failed, Trial shrunk)
    {
        var faults = shrunk.Schedule.Faults.Select(each => each.For is { } length
            ? $"\n  {each.Fault} at {Code.Words(each.At)}, for {Code.Words(length)}." : $"\n  {each.Fault}.").ToList();
        var needs = faults.Count == 0 ? $"no fault, only seed {runs.LastSeed}."
            : faults.Count == 1 ? "one fault:" : $"{faults.Count} faults:";
        return Invariant($"Run {runs.Count:N0} fails. {shrunk.Failure}\nIt takes {needs}{string.Concat(faults)}");
    }

    private IEnumerable<Trial> Singles(List<Target> targets)
    {
        // Only a run that ends on time can be lengthened, so that a fault may outlast it.
        var lengths = _runLength is { } length ? [.. Lengths, 2 * length] : Lengths;
        var singles = targets.SelectMany(target => FaultsFor(target, lengths).Select(fault => (target, fault)))
            .OrderBy(aim => LengthOf(aim.fault) > _outage).ThenBy(aim => aim.target.Number > 3)
            .ThenBy(aim => Order.IndexOf(aim.fault.Fault.Kind)).ThenBy(aim => LengthOf(aim.fault)).ToList();
        var (stories, tooLate) = (new HashSet<ulong>(), new HashSet<long>());
        foreach (var (target, fault) in singles.Take(MaxSingles))
        {
            // Once a response comes too late for its caller, a longer delay is the same as losing it.
            if (fault.Fault.Kind is FaultKind.Delay && tooLate.Contains(target.Event.Id))
                continue;
            var trial = Try(seed: 1, [fault]);
            yield return trial;
            if (fault.Fault.Kind is FaultKind.Delay && target.IsResponse && trial.Simulation.Trace.Events.Any(happened =>
                    happened.Cause == target.Event.Id && happened.Detail is Dropped { Reason: DropReason.Late }))
                tooLate.Add(target.Event.Id);
            if (LengthOf(fault) <= _outage && stories.Add(StoryOf(trial.Simulation.Trace)))
                _firsts.Add((fault, target, trial.Simulation));
        }

        var share = singles.Count <= MaxSingles ? "every single fault"
            : Invariant($"{MaxSingles:N0} of {singles.Count:N0} single faults");
        _covered.Add($"{share} at {targets.Count} messages and steps");
    }

    // First faults that lead to the same order of events share their second ones, and each gets its turn.
    private IEnumerable<Trial> Pairs(List<Target> usual)
    {
        var known = usual.Select(target => (target.Sort, target.Number)).ToHashSet();
        var queues = _firsts.OrderBy(_ => _random.NextDouble()).Take(MaxFirsts).OrderBy(first => LengthOf(first.Fault))
            .Select(first => (first.Fault, Seconds: Seconds(first.Target, first.Run))).ToList();
        var tried = 0;
        while (tried < MaxPairs && queues.FindAll(queue => queue.Seconds.MoveNext()) is [_, ..] turn)
        {
            foreach (var (first, seconds) in turn.Take(MaxPairs - tried))
            {
                tried++;
                yield return Try(seed: 1, [first, seconds.Current]);
            }
        }

        _covered.Add(tried > 0 ? $"a sample of {tried} pairs" : "no pairs");

        // What happens only after a fault is the retry and recovery code, so second faults mostly go there.
        IEnumerator<ScheduledFault> Seconds(Target struck, Simulation run)
        {
            var targets = Target.In(run, struck.Event.At, struck.Event.At + (2 * _outage), out _)
                .FindAll(target => (target.Sort, target.Number) != (struck.Sort, struck.Number));
            var menus = targets
                .OrderBy(target => _random.NextDouble() * (known.Contains((target.Sort, target.Number)) ? 4 : 1))
                .Select(target => FaultsFor(target, Lengths).OrderBy(_ => _random.NextDouble()).ToList());
            List<List<ScheduledFault>> made = [];
            foreach (var menu in menus.Where(menu => menu.Count > 0))
            {
                made.Add(menu);
                yield return menu[0];
            }

            foreach (var fault in made.SelectMany(menu => menu.Skip(1)))
                yield return fault;
        }
    }

    // Another seed gives other latencies. Each fault is aimed at the run before it, and lasts for a random time.
    private IEnumerable<Trial> RandomSchedules(Trial start, List<Target> usual)
    {
        var (before, ignoresSeed) = (runs.Count, !start.Simulation.HasReadSeed);
        var sends = usual.FindAll(target => target.Event.Kind is TraceKind.Send && runs.Allows(FaultKind.Partition));
        var nemesis = NemesisSearch.SpreadOver(calm.Now);
        nemesis = nemesis with { Kinds = [.. nemesis.Kinds.Where(runs.Allows)] };

        // A protocol's bugs often need many faults at once, so state machines get more of the nemesis's schedules.
        var count = seeds ?? (calm.Nodes.Exists(node => node.Service is not null) ? 200 : 1000);
        for (var seed = 1UL; seed <= (ulong)count; seed++)
        {
            List<ScheduledFault> faults = [];
            for (var since = TimeSpan.Zero; seed <= AimedSeeds;)
            {
                var trial = faults.Count == 0 && (seed == 1 || ignoresSeed) ? start : Try(seed, faults);
                yield return trial;
                if (faults.Count == RandomDepth || RandomFault(trial.Simulation, ref since) is not { } fault)
                    break;
                faults = [.. faults, fault];
            }

            var sent = sends.ElementAtOrDefault((int)(seed - 1) * sends.Count / AimedSeeds)?.Event;
            var restarts = sent is { Message: { } link } ? RestartsDuringCut(link.From, link.To, sent.Value.At) : [];
            if (restarts.Count > 1)
                yield return Try(seed, restarts);

            // The nemesis adds what can't be aimed: partitions into groups, slow nodes and wrong clocks.
            if (calm.Nodes.Count > 1 && nemesis.Kinds.Count > 0)
                yield return Try(seed, Nemesis.Generate(seed, calm.Trace.Nodes, nemesis).Faults);
        }

        _covered.Add(Invariant($"and {runs.Count - before:N0} random schedules"));
    }

    // One node falls behind while the other services restart and forget. Neither causes the other, so pairs miss it.
    private List<ScheduledFault> RestartsDuringCut(string one, string other, TimeSpan at) =>
    [
        new(Fault.Partition([one], [other]), at, _outage),
        .. from share in (double[])[0.4, 0.6, 0.8]
           from node in calm.Trace.Forgetful
           where node != one && node != other && runs.Allows(FaultKind.Crash)
           select new ScheduledFault(Fault.Crash(node), at + (_outage * share), Lengths[0]),
    ];

    private ScheduledFault? RandomFault(Simulation run, ref TimeSpan since)
    {
        if (Target.In(run, since, since + (2 * _outage), out _) is not [_, ..] targets)
            return null;
        var target = _random.Pick(targets);
        var exact = Lengths[0] + (_outage * _random.NextDouble() / (1 << _random.Next(10)));
        var length = TimeSpan.FromMilliseconds((long)exact.TotalMilliseconds);
        since = target.Event.At;
        var menu = target.Faults(calm, [length], length).Where(each => runs.Allows(each.Fault.Kind)).ToList();
        return menu.Count > 0 ? _random.Pick(menu) : null;
    }

    // The ladder's rungs are far apart, and a fault may do harm at one length and not at half of it.
    private Trial Shorten(Trial failed)
    {
        var lengths = Enumerable.Range(1, 6)
            .SelectMany(power => Enumerable.Range(1, 9).Select(digit => (digit * Math.Pow(10, power)).Milliseconds));
        for (var i = 0; i < failed.Schedule.Faults.Count; i++)
        {
            var (faults, fault) = (failed.Schedule.Faults, failed.Schedule.Faults[i]);
            failed = lengths.TakeWhile(length => length < LengthOf(fault))
                .Select(length => fault.For is not null ? fault with { For = length }
                    : fault with { Fault = fault.Fault with { Delay = length } })
                .Select(shorter => ScheduleOf([.. faults.Take(i), shorter, .. faults.Skip(i + 1)]))
                .Select(schedule => runs.Run(failed.Simulation.Seed, schedule, recordsState: true))
                .Where(trial => trial.Failure == failed.Failure).Take(2).MinBy(FleetingStates) ?? failed;
        }

        return failed;

        // The shortest length often wins its race by a tie, and a picture can't show a state that lasts no time.
        static int FleetingStates(Trial trial) => trial.Simulation.Trace.States
            .CountBy(change => (change.Node, change.At)).Count(instant => instant.Value > 1);
    }

    private Trial Try(ulong seed, IEnumerable<ScheduledFault> faults) => runs.Try(seed, ScheduleOf(faults));

    private FaultSchedule ScheduleOf(IEnumerable<ScheduledFault> faults) => new(faults) { RunLength = _runLength };

    private IEnumerable<ScheduledFault> FaultsFor(Target target, TimeSpan[] lengths) =>
        target.Faults(calm, lengths, _outage).Where(each => runs.Allows(each.Fault.Kind));

    private static TimeSpan LengthOf(ScheduledFault fault) => fault.For ?? fault.Fault.Delay;

    // Hashes the order of deliveries and crashes. A name's ends tell it apart well enough, and are quick to read.
    private ulong StoryOf(Trace trace)
    {
        var (story, events, end) = (0UL, trace.Events, 2 * _outage);
        for (var i = 0; i < events.Count && events[i] is var happened && happened.At <= end; i++)
        {
            if (happened is { Kind: TraceKind.Deliver, Message: { } message })
                story = Add(Add(Add(story, message.From), message.To), Fault.NameOf(message.Body));
            else if (happened.Detail is FaultChange { Begins: true, Fault.Kind: FaultKind.Crash })
                story = Add(story, happened.Node);
        }

        return story;

        static ulong Add(ulong hash, string name) =>
            (hash ^ (name is "" ? 0 : (ulong)(name.Length + (name[0] << 8) + (name[^1] << 16)))) * 0x100000001B3;
    }
}
