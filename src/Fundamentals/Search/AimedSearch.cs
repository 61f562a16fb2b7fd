namespace Fundamentals.Faults;

/// <summary>
/// Aims faults at what really happens in a run, in phases that go from everyday faults to rare combinations. The first
/// failure is therefore among the simplest. It needs only the trace, so it works for state machines too.
/// </summary>
internal sealed class AimedSearch
{
    // A protocol's bugs often need many faults at once, so state machines get more random schedules.
    private const int SeedsForServices = 100;
    private const int SeedsForStateMachines = 1000;

    // These are for each permanent fault. A lost message breaks the most failovers, so those pairs come early.
    private const int RunsWithLosses = 200;
    private const int RunsWithOtherFaults = 800;

    // Several phases build on the run with one loss or holdup, but a large model's runs would fill the memory.
    private const int MaxKeptEvents = 50_000;

    private readonly NewSituations _situations;
    private readonly Dictionary<ScheduledFault, Trial> _keptRuns = [];
    private long _keptEvents;

    public AimedSearch(SearchRuns runs, Simulation calm, int? seeds)
    {
        var usualSeeds = UsualSeedsFor(calm);
        Runs = runs;
        Seeds = seeds ?? usualSeeds;
        Effort = Math.Max(1, (double)Seeds / usualSeeds);
        Scale = new TimeScale(calm);
        Baseline = runs.Try(seed: 1, new FaultSchedule { RunLength = Scale.RunLength }).Simulation;
        Menu = new FaultMenu(Baseline, Scale, runs);
        Targets = TargetFinder.Find(Baseline, TimeSpan.Zero, TimeSpan.MaxValue);
        _situations = new NewSituations(this);
        _situations.Observe(Baseline, faults: []);
        Starts = new LateStarts(this);
    }

    /// <summary>Gets the phases, in the order in which they run.</summary>
    public IReadOnlyList<Phase> Phases => field ??=
    [
        new Races(this),
        RequiredOutages,
        new OutagePairs(this, [FaultKind.Loss], RunsWithLosses),
        new SingleFaults(this),
        new WrongClocks(this),
        new EverydayPairs(this),
        new FaultyRaces(this),
        new LaggingNodes(this),
        _situations,
        new RandomSchedules(this),
        new OutagePairs(this, Enum.GetValues<FaultKind>().Except([FaultKind.Loss]), RunsWithOtherFaults),
        new VeryLateMessages(this),
        OtherOutages,
    ];

    public RequiredOutages RequiredOutages => field ??= new(this);

    public OtherOutages OtherOutages => field ??= new(this);

    public Detours Detours => field ??= new(this);

    public FarFuture FarFuture => field ??= new(this);

    public SearchRuns Runs { get; }

    public SearchOptions Options => Runs.Options;

    public int Seeds { get; }

    /// <summary>Gets the factor by which every phase's budget grows when the caller asks for more seeds.</summary>
    public double Effort { get; }

    public TimeScale Scale { get; }

    /// <summary>Gets the run without faults. A run with faults is the same until the first one strikes.</summary>
    public Simulation Baseline { get; }

    /// <summary>Gets the baseline's messages and steps.</summary>
    public List<Target> Targets { get; }

    /// <summary>Gets all of the baseline's messages, including its idle polls.</summary>
    public List<Target> Messages => field ??= TargetFinder.FindAllMessages(Baseline);

    public FaultMenu Menu { get; }

    public LateStarts Starts { get; }

    /// <summary>Gets the faults that the design survived alone, to which later phases add a second one.</summary>
    public FirstFaults Firsts => field ??= new FirstFaults(Scale.Horizon);

    /// <summary>Gets the nodes whose clock may be wrong, and which have read it in any run so far.</summary>
    public List<string> ClockReaders =>
        Scale.MaxClockError > TimeSpan.Zero ? [.. Baseline.Trace.Nodes.Where(Runs.Tally.Coverage.HasReadClock)] : [];

    public RandomStream Random { get; } = new(seed: 1, "aimed search");

    public static int UsualSeedsFor(Simulation calm) =>
        calm.Nodes.Exists(node => node.Service is not null) ? SeedsForServices : SeedsForStateMachines;

    public void Run()
    {
        foreach (var phase in Phases)
        {
            if (Runs.Tally.Failed is not null)
                return;
            phase.Run();
        }
    }

    public FaultSchedule ScheduleOf(params ScheduledFault[] faults) => new(faults) { RunLength = Scale.RunLength };

    public Trial Try(IEnumerable<ScheduledFault> faults, ulong seed = 1)
    {
        // Two delays of one message add up, and could last longer than the design allows.
        ScheduledFault[] all =
            [.. faults.DistinctBy(each => each.Fault.Kind is FaultKind.Delay ? each.WithLength(default) : each)];
        if (seed == 1 && all is [var only] && _keptRuns.TryGetValue(only, out var kept))
            return kept;
        string[] ignoredRules = [.. all.SelectMany(Starts.RulesUpsetBy)];
        var trial = Runs.Try(seed, new FaultSchedule(all) { RunLength = Scale.RunLength, IgnoredRules = ignoredRules });
        if (seed != 1 || trial.Failure is not null)
            return trial;
        _situations.Observe(trial.Simulation, all);
        KeepIfReusable(trial);
        return trial;
    }

    /// <summary>Makes a run whose failure wouldn't count as a bug.</summary>
    public Trial Probe(ScheduledFault fault, string[] ignoredRules) =>
        Runs.Run(seed: 1, new FaultSchedule(fault) { RunLength = Scale.RunLength, IgnoredRules = ignoredRules });

    /// <summary>Runs a fault, and lists what a second one can strike from a given time on.</summary>
    public List<Target> TargetsAfter(ScheduledFault first, TimeSpan since) =>
        TargetFinder.Find(Try([first]).Simulation, since, since + Scale.Horizon);

    private void KeepIfReusable(Trial trial)
    {
        if (trial.Schedule.Faults is not [var only] || _keptEvents + trial.Simulation.EventCount > MaxKeptEvents)
            return;
        var isHoldup = only.Fault.Kind is FaultKind.Delay or FaultKind.Pause && only.Length == Scale.Longest;
        if (only.Fault.Kind is not FaultKind.Loss && !isHoldup)
            return;
        _keptRuns.Add(only, trial);
        _keptEvents += trial.Simulation.EventCount;
    }
}
