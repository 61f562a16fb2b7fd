using Fundamentals.Faults;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises.Attacks;

/// <summary>One finished run. A search needs only the verdict of most, so the rest is read on demand.</summary>
internal sealed class ScenarioRun(Trial trial, bool hasRunOn)
{
    private TimeSpan? _lastActivity;

    public Trial Trial => trial;

    /// <summary>Gets whether it went on after the scenario had returned, because of a long wait.</summary>
    public bool HasRunOn => hasRunOn;

    public List<NamedMessage> Messages => field ??= NamedMessage.In(Sim.Trace);

    /// <summary>Gets the messages that aren't idle polls or heartbeats.</summary>
    public List<NamedMessage> News => field ??= FindNews();

    /// <summary>Gets when the last news arrived or timed out, or the last user finished.</summary>
    public TimeSpan LastActivity => _lastActivity ??= FindLastActivity();

    private Simulation Sim => trial.Simulation;

    /// <summary>Says whether no poll or heartbeat comes near the end, so that more time would cost nothing.</summary>
    public bool EndsIdleFor(TimeSpan silence)
    {
        var lastWork = Sim.Trace.Events.LastOrDefault(happened => happened.Kind is TraceKind.Timer or TraceKind.Send).At;
        return lastWork <= LastActivity && lastWork + silence <= Sim.Now;
    }

    public NamedMessage? Find(string name) => Messages.Find(message => message.Name == name);

    /// <summary>
    /// Finds the least time that a call had to spare in another run, among those that time out in this one. Returns
    /// null if there is no such call.
    /// </summary>
    /// <param name="answered">The same run, but for one lost message.</param>
    public TimeSpan? FindSlack(ScenarioRun answered)
    {
        var slacks =
            from timeout in Sim.Trace.Events
            where timeout.Kind is TraceKind.Timeout
            join request in Messages on timeout.Cause equals request.Flight.Sent.Id
            let response = answered.FindResponse(request)
            where response is { Flight.Arrived: true } && response.DueAt < timeout.At
            select (TimeSpan?)(timeout.At - response.DueAt);
        return slacks.Min();
    }

    private NamedMessage? FindResponse(NamedMessage request)
    {
        if (Find(request.Name) is not { } same || same.SentAt != request.SentAt)
            return null;
        return Messages.Find(other => other.IsResponse && other.Flight.Message.Request == same.Flight.Message.Request);
    }

    private List<NamedMessage> FindNews()
    {
        var news = TargetFinder.Find(Sim, TimeSpan.Zero, Sim.Now).Select(target => target.Event.Id).ToHashSet();
        return Messages.FindAll(message => news.Contains(message.Flight.Sent.Id));
    }

    private TimeSpan FindLastActivity()
    {
        var news = News.Select(message => message.Flight.Sent.Id).ToHashSet();
        return Sim.Trace.Events.LastOrDefault(IsActivity).At;

        bool IsActivity(TraceEvent happened) => happened.Kind is TraceKind.Deliver or TraceKind.Timeout
            ? news.Contains(happened.Cause)
            : happened is { Kind: TraceKind.Note, Detail: Client.Done };
    }
}
