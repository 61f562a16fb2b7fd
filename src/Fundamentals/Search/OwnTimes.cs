using System.Collections;

namespace Fundamentals.Faults;

/// <summary>
/// Reads from a run with a long delay or pause which shorter ones are worth trying. Until that fault ends, the run
/// shows what the design does meanwhile: its timeouts, its timers and the answers that change.
/// </summary>
internal sealed class OwnTimes
{
    private readonly TimeSpan _brief;
    private readonly Dictionary<long, TimeSpan> _usualArrivals = []; // by the ID of the send
    private readonly Dictionary<long, TimeSpan> _usualEndsOfCalls = []; // by the ID of the request

    public OwnTimes(Trace baseline, TimeSpan brief)
    {
        _brief = brief;
        foreach (var delivered in baseline.Events.Where(happened => happened.Kind is TraceKind.Deliver))
        {
            _usualArrivals[delivered.Cause] = delivered.At;
            _usualEndsOfCalls[delivered.Message!.Request] = delivered.At;
        }
    }

    /// <summary>Lists the longest holdups of a target that the calls which wait for it would still accept.</summary>
    public IEnumerable<TimeSpan> JustBeforeTimeouts(Target target, IEnumerable<TraceEvent> heldUp) => (
        from timeout in heldUp
        where timeout.Kind is TraceKind.Timeout && timeout.Cause <= target.Event.Id
        let usualEnd = _usualEndsOfCalls.GetValueOrDefault(timeout.Message!.Request)
        where usualEnd >= target.At
        select timeout.At - usualEnd - TimeScale.Margin).Order().DistinctBy(slack => slack.Ticks / _brief.Ticks);

    /// <summary>Lists the holdups that end just after something new has happened, changed answers first.</summary>
    public IEnumerable<TimeSpan> JustAfterNews(Target target, Trace heldUp, TimeSpan longest)
    {
        var usualTime = _usualArrivals.GetValueOrDefault(target.Event.Id, target.At);
        List<News> bursts = [];
        foreach (var news in NewsIn(heldUp).TakeWhile(news => news.At < usualTime + longest))
        {
            if (news.At <= usualTime)
                continue;
            if (bursts is [.., var previous] && news.At - previous.At < _brief)
                bursts[^1] = new News(news.At, news.IsChangedAnswer || previous.IsChangedAnswer);
            else
                bursts.Add(news);
        }

        return bursts.OrderBy(burst => !burst.IsChangedAnswer)
            .Select(burst => burst.At - usualTime + TimeScale.Margin);
    }

    // A poll and its usual answer are no news, and neither is a timer that keeps firing.
    private static IEnumerable<News> NewsIn(Trace trace)
    {
        var requests = new Dictionary<long, Message>();
        var latestBodies = new Dictionary<Series, object>();
        foreach (var happened in trace.Events)
        {
            if (happened is { Kind: TraceKind.Send, Message: { Request: > 0 } sent })
                requests.TryAdd(sent.Request, sent);
            if (happened.Kind is not (TraceKind.Deliver or TraceKind.Timeout or TraceKind.Timer))
                continue;

            var message = happened.Message;
            var request = requests.GetValueOrDefault(message?.Request ?? 0) ?? message;
            var name = Fault.NameOf(request?.Body ?? happened.Detail!);
            var series = new Series(happened.Kind, message?.From ?? "", message?.To ?? happened.Node, name);
            var body = message?.Body is ICollection items ? items.Count : message?.Body ?? name;
            var previous = latestBodies.GetValueOrDefault(series);
            latestBodies[series] = body;
            if (!body.Equals(previous))
                yield return new News(happened.At, IsChangedAnswer: previous is not null && request?.Id != message?.Id);
        }
    }

    private sealed record News(TimeSpan At, bool IsChangedAnswer);
}
