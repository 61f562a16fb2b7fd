using Fundamentals.Exercises.Repairs;
using Fundamentals.Faults;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises.Attacks;

/// <summary>A scenario that has been checked, with its run without faults.</summary>
internal sealed class AttackedScenario
{
    private readonly Action<Simulation> _scenario;
    private readonly ScenarioRunner _runner;
    private readonly LongWaits _waits = new();
    private readonly Variants _variants;
    private readonly SharedVariables _outside;

    private AttackedScenario(Action<Simulation> scenario, string code, int variant)
    {
        Code = variant == 0 ? code : $"NetworkAttack.Variant({variant}, {code})";
        _variants = new Variants(variant);
        _scenario = sim => _variants.Run(scenario, sim);
        _runner = new ScenarioRunner(Play, CancellationToken.None);
        _outside = new SharedVariables(scenario);
        var calm = RunWithoutFaults();
        if (_waits.IgnoreEndless(calm.Simulation))
            calm = RunWithoutFaults();
        CalmRun = new ScenarioRun(calm, _waits.HasRunOn);
        Scale = new TimeScale(calm.Simulation);
        if (calm.Failure is null && FindMistake(calm.Simulation) is { } advice)
            throw new ArgumentException(advice, nameof(scenario));
        if (calm.Failure is null)
            ModelChecks.RequireUsableFaultsToSurvive(calm.Simulation, isAimed: true);
    }

    /// <summary>Gets a C# expression for the scenario.</summary>
    public string Code { get; }

    public ScenarioRun CalmRun { get; }

    public Trial Calm => CalmRun.Trial;

    public TimeScale Scale { get; }

    /// <summary>Gets the events of all its runs so far.</summary>
    public long EventCount { get; private set; }

    /// <summary>Gets when the scenario itself ends, without faults.</summary>
    public TimeSpan Length => _waits.ScenarioLength.GetValueOrDefault();

    /// <summary>Gets the length of a long crash or a cut link, which no pause in the design outlasts.</summary>
    public TimeSpan Outage => Limit(TimeScale.Max(Scale.Outage, CalmRun.LastActivity + Scale.Brief));

    /// <summary>Gets the users that time out, get an error or never finish, even without a fault.</summary>
    public IEnumerable<string> NeverServed =>
        Calm.Simulation.Clients.Where(user => user.IsServed is false || !user.IsFinished).Select(user => user.Name);

    /// <summary>Checks a scenario once for each of its variants, of which the first is the one that is drawn.</summary>
    /// <exception cref="ArgumentException">The scenario doesn't end with RunFor, or has no rule.</exception>
    /// <exception cref="InvalidOperationException">It keeps state between calls.</exception>
    public static List<AttackedScenario> VariantsOf(Action<Simulation> scenario, string code)
    {
        var first = new AttackedScenario(scenario, code, variant: 0);
        var others = Enumerable.Range(1, first._variants.Count - 1);
        return [first, .. others.Select(variant => new AttackedScenario(scenario, code, variant))];
    }

    /// <summary>Says what to change if the runs so far have kept anything outside the scenario, or returns null.</summary>
    public string? FindSharedVariable() => (_outside.Changed ?? FindFilledVariable()) is { } name ? AdviceOn(name) : null;

    /// <summary>Shortens a fault to what the scenario assumes with <c>AssumeFaultsLastUpTo</c>.</summary>
    public TimeSpan Limit(TimeSpan length) => TimeScale.Min(length, Calm.Simulation.Assumptions.LongestFault ?? length);

    public ScenarioRun Run(IEnumerable<ScheduledFault> faults, Action<Simulation>? prepare)
    {
        var schedule = new FaultSchedule(faults) { RunLength = _waits.ScenarioLength };
        var trial = _runner.Run(seed: 0, schedule, prepare);

        // Thousands of further retries would only bury the story.
        if (_waits.HasGivenUp && trial.Failure is null)
            trial = _waits.Skip(() => _runner.Run(seed: 0, schedule, prepare));
        return new ScenarioRun(trial with { Failure = trial.Failure ?? DescribeHang(trial) }, _waits.HasRunOn);
    }

    public ScopedSearch Search(SearchScope scope, IReadOnlyList<FaultKind> without, int effort) =>
        new(Play, Calm.Simulation, scope, without, effort);

    public ScenarioRun Replay(Trial trial) =>
        new(_runner.Run(trial.Seed, trial.Schedule, static sim => sim.RecordState()), _waits.HasRunOn);

    private static string? FindMistake(Simulation calm) => calm switch
    {
        { StoppedOnTime: false } =>
            "End the scenario with sim.RunFor(10.Seconds) or the like, so that retries and late messages get their turn.",
        { Trace.Invariants: null } => "Give the scenario a rule to break, with sim.Never or sim.Eventually.",
        _ => null,
    };

    private static string AdviceOn(string variable) =>
        $"Declare “{variable}” inside the service that uses it. Outside the scenario, every server would share it, "
        + "it would survive every crash, and it would carry over from one run to the next.";

    private string? FindFilledVariable() => _outside.FindFilledBy(() => _runner.Run(seed: 0, FaultSchedule.Empty));

    private string? Play(Simulation sim)
    {
        _waits.Run(_scenario, sim);
        EventCount += sim.EventCount;
        return null;
    }

    // Behind an outage that never ends, waiting may be the right thing to do, so there the rules decide.
    private string? DescribeHang(Trial trial)
    {
        var hasPermanentFault = trial.Schedule.Faults.Any(scheduled => scheduled is { For: null, Fault.Aim: null });
        if (hasPermanentFault)
            return null;
        var stuck = _waits.FindUnfinishedUsers(trial.Simulation).FirstOrDefault();
        return stuck is null ? null : $"{stuck} is still waiting long after the fault";
    }

    private Trial RunWithoutFaults()
    {
        Trial calm;
        try
        {
            calm = Faults.CalmRun.Check(_runner);
        }
        catch (InvalidOperationException difference) when (_outside.Changed is { } variable)
        {
            throw new InvalidOperationException(AdviceOn(variable), difference);
        }

        // A set that an earlier run has filled no longer changes, but it can make the design ignore every request.
        if (calm.Failure is not null && FindFilledVariable() is { } filled)
            throw new InvalidOperationException(AdviceOn(filled));
        return calm;
    }
}
