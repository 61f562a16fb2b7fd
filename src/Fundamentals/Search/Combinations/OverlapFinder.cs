namespace Fundamentals.Faults;

/// <summary>A message that a rival follows closely after a late start, so that a fault lets the rival pass.</summary>
/// <param name="Start">The late start.</param>
/// <param name="Message">The message, in the run with that start.</param>
/// <param name="Actor">The user or job that set the message off.</param>
/// <param name="Rival">The other user or job, or null if the late one is alone, and can only meet an expiry.</param>
/// <param name="Lead">How far ahead of the rival the message is sent.</param>
/// <param name="Delays">The delays with which it arrives just after one of the rival's steps.</param>
internal sealed record Overlap(
    ScheduledFault Start, Target Message, string Actor, string? Rival, TimeSpan Lead, TimeSpan[] Delays);

/// <summary>Reads the overlaps from a run whose only fault is a late start.</summary>
internal sealed class OverlapFinder
{
    private const int MaxOverlaps = 16;
    private const int StepsAtReceiver = 2;

    private readonly ScheduledFault _start;
    private readonly TimeSpan _window;
    private readonly List<Target> _targets;
    private readonly UserActivity _activity;
    private readonly Dictionary<long, TimeSpan> _arrivals = []; // by the ID of the send

    public OverlapFinder(AimedSearch search, Trial late)
    {
        var trace = late.Simulation.Trace;
        _start = late.Schedule.Faults[0];
        _window = WindowOf(search);
        _targets = TargetFinder.Find(late.Simulation, TimeSpan.Zero, TimeSpan.MaxValue);
        _activity = new UserActivity(trace, _targets);
        foreach (var delivered in trace.Events.Where(happened => happened.Kind is TraceKind.Deliver))
            _arrivals[delivered.Cause] = delivered.At;
    }

    private string LateActor => _start.Fault.Nodes[0];

    /// <summary>Returns a time that is long enough for several round trips, but too short for a timeout.</summary>
    public static TimeSpan WindowOf(AimedSearch search) =>
        TimeScale.Min(search.Baseline.Options.CallTimeout / 2, search.Scale.Outage);

    /// <summary>Returns the run's closest overlaps.</summary>
    public IEnumerable<Overlap> Find() => _targets
        .Where(target => target is { IsMessage: true, IsRepeat: false })
        .Select(OverlapOf)
        .OfType<Overlap>()
        .OrderBy(overlap => overlap.Lead)
        .Take(MaxOverlaps);

    private Overlap? OverlapOf(Target message)
    {
        // Those who start on time meet each other in the same way without the late start.
        var actor = _activity.ActorBehind(message.Event);
        var isLate = actor == LateActor;
        var following = _activity.StepsAfter(message.Event)
            .TakeWhile(step => step.At <= message.At + _window)
            .Where(step => isLate ? step.Actor != actor : step.Actor == LateActor)
            .ToList();
        if (following is [])
            return isLate ? new(_start, message, actor, Rival: null, Lead: TimeSpan.MaxValue, Delays: []) : null;

        // Once the rival has been to the sender, the message may carry stale news.
        var atSender = following.Find(step => step.Node == message.Node);
        var next = atSender ?? following[0];
        var lead = next.At - message.At + (atSender is null ? _window : TimeSpan.Zero);
        var delays = DelaysBehind(following.FindAll(step => step.Actor == next.Actor), message);
        return new Overlap(_start, message, actor, next.Actor, lead, delays);
    }

    private TimeSpan[] DelaysBehind(List<OwnedStep> rivalSteps, Target message)
    {
        var arrival = _arrivals.GetValueOrDefault(message.Event.Id, message.At);
        var later = rivalSteps.FindAll(step => step.At >= arrival);
        var atReceiver = later.Where(step => step.Node == message.Receiver).DistinctBy(step => step.At);
        var overtakers = atReceiver.Take(StepsAtReceiver).Reverse().Concat(later.TakeLast(1));
        return [.. overtakers.Select(step => step.At - arrival + TimeScale.Margin).Distinct().Where(IsAllowed)];

        bool IsAllowed(TimeSpan delay) => delay < _window;
    }
}
