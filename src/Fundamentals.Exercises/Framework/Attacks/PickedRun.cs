using Fundamentals.Faults;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises.Attacks;

/// <summary>
/// A scenario's run under the reader's picks. They become ordinary faults in the order of time, with a run after each,
/// because an earlier fault decides which messages there are for a later one to strike.
/// </summary>
/// <remarks>
/// A delay has no number, so that it still wins against a longer timeout. Its message is lost at first, which shows
/// what happens without it, and it then arrives when all of that is over, or well before the first call times out.
/// </remarks>
internal sealed class PickedRun
{
    // An expiry that compares timestamps leaves no timer to wait for. In a scenario of a minute, this outlasts a day.
    private const int ScenariosPerIdleDelay = 3_000;

    private static readonly TimeSpan Instant = TimeSpan.FromTicks(1);

    private readonly RunCache? _cache;
    private readonly List<Pick> _unplaced;
    private readonly List<Pick> _untimed = [];
    private readonly Dictionary<Pick, ScenarioRun> _runsBefore = [];
    private ScenarioRun _run;

    /// <param name="scenario">What to run.</param>
    /// <param name="picks">The faults.</param>
    /// <param name="cache">A search's runs. Without it, the run records what a picture needs.</param>
    public PickedRun(AttackedScenario scenario, List<Pick> picks, RunCache? cache)
    {
        Scenario = scenario;
        Picks = picks;
        _run = scenario.CalmRun;
        _cache = cache;
        _unplaced = scenario.Calm.Failure is null ? [.. picks] : [];
        while (NextStep() is var (pick, at))
        {
            if (_unplaced.Contains(pick))
                Place(pick, at);
            else
                SetArrival(pick, at);
        }
    }

    /// <summary>Shows a run of the fault search, which has faults but no picks.</summary>
    public PickedRun(AttackedScenario scenario, Trial found)
        : this(scenario, picks: [], cache: null)
    {
        _run = scenario.Replay(found);
        IsFromFaultSearch = true;
    }

    public bool IsFromFaultSearch { get; }

    public AttackedScenario Scenario { get; }

    public List<Pick> Picks { get; }

    /// <summary>Gets each pick's fault. A pick whose message isn't sent in this run has none.</summary>
    public Dictionary<Pick, ScheduledFault> Faults { get; } = [];

    public Trial Trial => _run.Trial;

    /// <inheritdoc cref="ScenarioRun.HasRunOn"/>
    public bool HasRunOn => _run.HasRunOn;

    public List<NamedMessage> Messages => _run.Messages;

    /// <summary>Gets what crashes did to the services' variables. It's null unless a shown run has a crash.</summary>
    public CrashMemory? Memory { get; private set; }

    public bool IsBroken => Trial.Failure is not null;

    private TimeScale Scale => Scenario.Scale;

    private TimeSpan LongDelay =>
        _run.EndsIdleFor(Scenario.Length / 2) ? ScenariosPerIdleDelay * Scenario.Length : Scale.Longest;

    public NamedMessage? Find(string name) => _run.Find(name);

    /// <summary>Lists the messages that aren't idle polls or heartbeats.</summary>
    public List<NamedMessage> FindNews() => _run.News;

    private (Pick Pick, TimeSpan At)? NextStep()
    {
        var steps = _unplaced.Select(pick => (Pick: pick, At: StartOf(pick)))
            .Concat(_untimed.Select(pick => (Pick: pick, At: ArrivalOf(pick))))
            .Where(step => step.At is not null);
        return steps.OrderBy(step => step.At).FirstOrDefault() is ({ } next, { } at) ? (next, at) : null;
    }

    private TimeSpan? StartOf(Pick pick)
    {
        var message = Find(pick.Message);
        if (pick.CrashesAfterStep)
            return message?.TimeAt(pick.Node);
        return pick is { Kind: FaultKind.Crash, IsPermanent: true } ? message?.DueAt : message?.SentAt;
    }

    private void Place(Pick pick, TimeSpan at)
    {
        _unplaced.Remove(pick);
        _runsBefore[pick] = _run;
        if (pick.ArrivesLate)
            _untimed.Add(pick);
        if (pick.Kind is FaultKind.Duplicate)
            return;
        var message = Find(pick.Message)!;
        var downtime = pick.IsLong ? Scenario.Outage : Scale.Brief;
        Faults[pick] = pick.Kind switch
        {
            FaultKind.Crash when pick.CrashesAfterStep => Outage(Fault.Crash(pick.Node), at + Instant, downtime),
            FaultKind.Crash when pick.IsPermanent => new(Fault.Crash(message.To), TimeScale.Max(default, at - Instant)),
            FaultKind.Crash => message.Strike(FaultKind.Crash, downtime),
            FaultKind.Partition =>
                Outage(Fault.Partition([message.From], [message.To]), CutAt(message), Scenario.Outage),
            _ => message.Strike(FaultKind.Loss),
        };
        Rerun();

        ScheduledFault Outage(Fault fault, TimeSpan start, TimeSpan length) =>
            new(fault, start, pick.IsPermanent ? null : length);
    }

    // A cut at the very moment of a reply would drop the message that prompts it, so the reply would never be sent.
    private TimeSpan CutAt(NamedMessage message)
    {
        var cause = message.Flight.Sent.Cause;
        var isReply = cause > 0
            && Trial.Simulation.Trace.Events[(int)cause - 1] is { Kind: TraceKind.Deliver, Message: { } prompt }
            && prompt.From == message.To;
        return isReply ? message.SentAt + Instant : message.SentAt;
    }

    private TimeSpan? ArrivalOf(Pick pick)
    {
        // A copy follows its original, so it has to wait until that has its time.
        var awaitsOriginal = pick.Kind is FaultKind.Duplicate && _untimed.Concat(_unplaced)
            .Any(other => other.Kind is FaultKind.Delay && other.Message == pick.Message);
        if (awaitsOriginal || Find(pick.Message) is not { } message)
            return null;
        var untilQuiet = TimeScale.Max(TimeSpan.Zero, _run.LastActivity - message.DueAt) + Scale.Brief;
        var delay = pick.Length switch
        {
            PickLength.Short => (_run.FindSlack(answered: _runsBefore[pick]) ?? untilQuiet) / 2,
            PickLength.Long => TimeScale.Max(LongDelay, 2 * untilQuiet),
            _ => untilQuiet,
        };
        return message.DueAt + Scenario.Limit(delay);
    }

    private void SetArrival(Pick pick, TimeSpan at)
    {
        _untimed.Remove(pick);
        var message = Find(pick.Message)!;
        Faults[pick] = message.Strike(pick.Kind, at - message.DueAt);
        Rerun();
    }

    private void Rerun() => _run = _cache?.Run(Scenario, Faults.Values) ?? Scenario.Run(Faults.Values, Record);

    private void Record(Simulation sim)
    {
        sim.RecordState();
        if (Faults.Keys.Any(pick => pick.Kind is FaultKind.Crash))
            Memory = new CrashMemory(sim);
    }
}
