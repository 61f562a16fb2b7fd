using Fundamentals.Faults;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises.Attacks;

/// <summary>
/// A scenario's run under the reader's picks. They become ordinary faults in the order of time, with a run after each,
/// because an earlier fault decides which messages there are for a later one to strike.
/// </summary>
/// <remarks>
/// A delay has no number, so that it still wins against a longer timeout. Its message is lost at first, which shows
/// what happens without it, and it then arrives when all of that is over.
/// </remarks>
internal sealed class PickedRun
{
    private static readonly TimeSpan Instant = TimeSpan.FromTicks(1);

    private readonly bool _isShown;
    private readonly List<Pick> _unplaced;
    private readonly List<Pick> _untimed = [];

    /// <param name="scenario">What to run.</param>
    /// <param name="picks">The faults.</param>
    /// <param name="isShown">Whether to record what a picture needs.</param>
    public PickedRun(AttackedScenario scenario, List<Pick> picks, bool isShown)
    {
        Scenario = scenario;
        Picks = picks;
        Trial = scenario.Calm;
        Messages = NamedMessage.In(Trial.Simulation.Trace);
        _isShown = isShown;
        _unplaced = scenario.Calm.Failure is null ? [.. picks] : [];
        while (NextStep() is var (pick, at))
        {
            if (_unplaced.Contains(pick))
                Place(pick, at);
            else
                SetArrival(pick, at);
        }
    }

    public AttackedScenario Scenario { get; }

    public List<Pick> Picks { get; }

    /// <summary>Gets each pick's fault. A pick whose message isn't sent in this run has none.</summary>
    public Dictionary<Pick, ScheduledFault> Faults { get; } = [];

    public Trial Trial { get; private set; }

    public List<NamedMessage> Messages { get; private set; }

    /// <summary>Gets what crashes did to the services' variables. It's null unless a shown run has a crash.</summary>
    public CrashMemory? Memory { get; private set; }

    public bool IsBroken => Trial.Failure is not null;

    private TimeScale Scale => Scenario.Scale;

    public NamedMessage? Find(string name) => Messages.Find(message => message.Name == name);

    /// <summary>Lists the messages that aren't idle polls or heartbeats.</summary>
    public List<NamedMessage> FindNews()
    {
        var sim = Trial.Simulation;
        var news = TargetFinder.Find(sim, TimeSpan.Zero, sim.Now).Select(target => target.Event.Id).ToHashSet();
        return Messages.FindAll(message => news.Contains(message.Flight.Sent.Id));
    }

    private (Pick Pick, TimeSpan At)? NextStep()
    {
        var steps = _unplaced.Select(pick => (Pick: pick, At: StartOf(pick)))
            .Concat(_untimed.Select(pick => (Pick: pick, At: ArrivalOf(pick))))
            .Where(step => step.At is not null);
        return steps.OrderBy(step => step.At).FirstOrDefault() is ({ } next, { } at) ? (next, at) : null;
    }

    private TimeSpan? StartOf(Pick pick) =>
        pick.CrashesAfterStep ? Find(pick.Message)?.TimeAt(pick.Node) : Find(pick.Message)?.SentAt;

    private void Place(Pick pick, TimeSpan at)
    {
        _unplaced.Remove(pick);
        if (pick.ArrivesLate)
            _untimed.Add(pick);
        if (pick.Kind is FaultKind.Duplicate)
            return;
        var message = Find(pick.Message)!;
        var downtime = pick.IsLong ? Scale.Outage : Scale.Brief;
        Faults[pick] = pick.Kind switch
        {
            FaultKind.Crash when pick.CrashesAfterStep => new(Fault.Crash(pick.Node), at + Instant, downtime),
            FaultKind.Crash => message.Strike(FaultKind.Crash, downtime),
            FaultKind.Partition => new(Fault.Partition([message.From], [message.To]), at, Scale.Outage),
            _ => message.Strike(FaultKind.Loss),
        };
        Rerun();
    }

    private TimeSpan? ArrivalOf(Pick pick)
    {
        // A copy follows its original, so it has to wait until that has its time.
        var awaitsOriginal = pick.Kind is FaultKind.Duplicate && _untimed.Concat(_unplaced)
            .Any(other => other.Kind is FaultKind.Delay && other.Message == pick.Message);
        if (awaitsOriginal || Find(pick.Message) is not { } message)
            return null;
        var untilQuiet = TimeScale.Max(TimeSpan.Zero, LastActivity() - message.DueAt);
        return message.DueAt + (pick.IsLong ? Scale.Longest : TimeScale.Min(Scale.Longest, untilQuiet + Scale.Brief));
    }

    private TimeSpan LastActivity()
    {
        var news = FindNews().Select(message => message.Flight.Sent.Id).ToHashSet();
        var reactions = Trial.Simulation.Trace.Events
            .Where(happened => happened.Kind is TraceKind.Deliver or TraceKind.Timeout && news.Contains(happened.Cause));
        return reactions.Select(happened => happened.At).DefaultIfEmpty().Max();
    }

    private void SetArrival(Pick pick, TimeSpan at)
    {
        _untimed.Remove(pick);
        var message = Find(pick.Message)!;
        Faults[pick] = message.Strike(pick.Kind, at - message.DueAt);
        Rerun();
    }

    private void Rerun()
    {
        Trial = Scenario.Run(Faults.Values, _isShown ? Record : null);
        Messages = NamedMessage.In(Trial.Simulation.Trace);
    }

    private void Record(Simulation sim)
    {
        sim.RecordState();
        if (Faults.Keys.Any(pick => pick.Kind is FaultKind.Crash))
            Memory = new CrashMemory(sim);
    }
}
