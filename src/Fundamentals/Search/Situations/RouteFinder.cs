namespace Fundamentals.Faults;

/// <summary>Lists the situations that one run reaches after its last fault has begun.</summary>
internal sealed class RouteFinder(AimedSearch search, Simulation sim, ScheduledFault[] faults, Behavior behavior)
{
    private const int MaxFaults = 3;

    private readonly HashSet<Situation> _situations = [];
    private readonly List<Route> _routes = [];

    private Trace Trace => sim.Trace;

    /// <summary>Says whether a fault holds a message or node up for so long that it could end at any step.</summary>
    public static bool IsHoldup(ScheduledFault scheduled, TimeScale scale) => scheduled.Length >= scale.Longest
        && scheduled.Fault.Kind is FaultKind.Delay or FaultKind.Duplicate or FaultKind.Pause;

    /// <summary>Returns the run's first route into each situation.</summary>
    public List<Route> Find()
    {
        var canBeExtended = faults.Length < MaxFaults || Array.Exists(faults, fault => IsHoldup(fault, search.Scale));
        if (!canBeExtended)
            return _routes;
        var since = faults.Select(fault => SendStruckBy(fault)?.At ?? fault.At).DefaultIfEmpty().Max();

        // Long faults must overlap, because one after another they would outlast any scenario's deadline.
        var until = search.Scale.Horizon + (search.Scale.Longest / 2);
        var targets = TargetFinder.Find(sim, since, until);
        if (faults.Length < MaxFaults)
            AddBeginnings(targets);
        foreach (var holdup in faults.Where(fault => IsHoldup(fault, search.Scale)))
        {
            var steps = targets.Where(target => !target.IsMessage);
            if (holdup.Fault.Aim is null)
                AddEndsOfPause(holdup, steps);
            else
                AddArrivals(holdup, steps);
        }

        return _routes;
    }

    private void AddBeginnings(List<Target> targets)
    {
        var struck = Trace.Strikes.ConvertAll(strike => strike.Sent.Id);
        foreach (var target in targets)
        {
            var id = target.Event.Id;
            var situation = new Situation(behavior.LabelOf(id), behavior.InputBefore(id));
            if (!struck.Contains(id) && _situations.Add(situation))
                _routes.Add(new Route(situation, faults, target));
        }
    }

    // A paused node wakes at each step of a store.
    private void AddEndsOfPause(ScheduledFault pause, IEnumerable<Target> steps)
    {
        var node = pause.Fault.Nodes[0];
        if (!search.Menu.HasWork(node))
            return;
        var lastAction = Trace.Events
            .TakeWhile(happened => happened.At < pause.At)
            .LastOrDefault(happened => happened.Node == node);
        foreach (var step in steps.Where(step => !Trace.Forgetful.Contains(step.Node)))
            AddEnding(pause, lastAction, start: pause.At, step);
    }

    // A late message arrives at each step of its receiver.
    private void AddArrivals(ScheduledFault delay, IEnumerable<Target> steps)
    {
        if (SendStruckBy(delay) is not { Message.To: var receiver } sent)
            return;
        var usualArrival = sent.At + UsualLatencyOf(sent, delay.Length);
        foreach (var step in steps.Where(step => step.Node == receiver))
            AddEnding(delay, sent, start: usualArrival, step);
    }

    private void AddEnding(ScheduledFault holdup, TraceEvent held, TimeSpan start, Target step)
    {
        // A response that comes just after its timeout is ignored, so it comes just before.
        var margin = step.Event.Kind is TraceKind.Timeout ? -TimeScale.Margin : TimeScale.Margin;
        var length = step.At + margin - start;
        if (length <= TimeSpan.Zero || length >= holdup.Length)
            return;

        var id = step.Event.Id;
        var reaction = behavior.LabelOf(id + 1);
        var situation = new Situation(behavior.LabelOf(id), reaction, holdup.Fault.Kind, behavior.LabelOf(held.Id));
        if (!_situations.Add(situation))
            return;
        var shortened = Array.ConvertAll(faults, fault => fault == holdup ? holdup.WithLength(length) : fault);
        _routes.Add(new Route(situation, shortened));
    }

    private TimeSpan UsualLatencyOf(TraceEvent sent, TimeSpan delay)
    {
        var message = sent.Message!;
        var arrival = Trace.Events.FirstOrDefault(
            end => end.At >= sent.At + delay && end.Message?.Id == message.Id && end.Node == message.To);
        if (arrival.Id > 0)
            return arrival.At - sent.At - delay;

        // The run ended before the late message arrived, so any other message has to stand in for it.
        var calm = search.Baseline.Trace.Events;
        var other = calm.FirstOrDefault(end => end.Kind is TraceKind.Deliver);
        return other.Cause > 0 ? other.At - calm[(int)other.Cause - 1].At : TimeSpan.Zero;
    }

    private TraceEvent? SendStruckBy(ScheduledFault scheduled)
    {
        var index = Trace.Strikes.FindIndex(strike => ReferenceEquals(strike.Fault, scheduled.Fault));
        return index < 0 ? null : Trace.Strikes[index].Sent;
    }
}
