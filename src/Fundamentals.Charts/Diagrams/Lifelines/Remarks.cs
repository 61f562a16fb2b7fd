using Fundamentals.Simulator;

namespace Fundamentals.Charts.Diagrams;

/// <summary>An event on one line: a note, a timeout, a notable timer, or a restart that changes the node.</summary>
/// <param name="Line">The node or client.</param>
/// <param name="At">The time.</param>
/// <param name="Text">Its label.</param>
/// <param name="Action">What the node does, as the words that follow its name in a sentence.</param>
internal sealed record Remark(string Line, TimeSpan At, string Text, string Action)
{
    public (Holding Before, Holding After)? Change { get; init; }

    public long EventId { get; init; }

    public bool IsRestart { get; init; }

    public Explanation? Why { get; init; }

    /// <summary>Gets its place among the notes that led to the result, from 0, or null if it isn't one.</summary>
    public int? Rank { get; init; }

    /// <summary>Gets a value indicating whether it has no label, because only a sentence or a step tells it.</summary>
    public bool IsBare { get; init; }

    public bool Repeats(Remark other) => Line == other.Line && At == other.At && Text == other.Text;
}

/// <summary>Finds a trace's remarks.</summary>
internal static class Remarks
{
    // A longer note is a sentence, which would compete with the numbered ones.
    public const int MaxLabel = 24;

    private const string CallTimesOut = "call times out";

    public static List<Remark> Of(Trace trace, Holdings holdings, Effects effects, LifelineOptions options)
    {
        var rareTimers = options.IsChosen ? [] : FindRareTimers(trace.Whole);
        var decisions = options.IsChosen ? [] : Decisions.Of(trace);
        var ranks = decisions.Index().ToDictionary(entry => entry.Item.Id, entry => (int?)entry.Index);
        var told = decisions.Select(note => note.Detail).ToHashSet();
        List<Remark> remarks = [];
        foreach (var happened in trace.Events)
        {
            if (happened.Kind == TraceKind.Timeout && !options.IsHandPicked && !effects.IsAwaited(happened.Message!)
                && options.Explanation(happened) is null)
                continue;
            if (Of(happened, holdings, options, rareTimers) is not { } remark || remarks.TakeLast(2).Any(remark.Repeats))
                continue;
            var isTold = options is { IsChosen: true, EndsAt: null } || told.Contains(happened.Detail);
            var isBare = remark.Text.Length > (isTold ? MaxLabel : Words.MaxValue) && remark.Why is null
                && Decisions.Includes(happened, trace);
            remarks.Add(remark with { Rank = ranks.GetValueOrDefault(happened.Id), IsBare = isBare });
        }

        // A client whose result is a timeout would otherwise say so twice.
        var timeouts = remarks.Where(remark => remark.Text == Client.TimesOut).Select(remark => (remark.Line, remark.At))
            .ToHashSet();
        remarks.RemoveAll(remark =>
            remark is { Text: CallTimesOut, Why: null } && timeouts.Contains((remark.Line, remark.At)));
        if (options.IsChosen || holdings.Restarts.Count == 0 || trace.Events is not [var first, .., var last])
            return remarks;
        foreach (var (before, after) in holdings.Restarts)
        {
            var restart = new Remark(after.Node, after.From, "restarts", "restarts") { IsRestart = true };
            if (restart.At >= first.At && restart.At <= last.At)
                remarks.Add(restart with { Change = (before, after) });
        }

        return [.. remarks.OrderBy(remark => remark.At)];
    }

    // A timer that rarely fires, such as a flush, may matter although it sends nothing and changes nothing that is shown.
    private static HashSet<long> FindRareTimers(Trace trace)
    {
        var (timers, counts) = (new HashSet<long>(), new Dictionary<string, int>(StringComparer.Ordinal));
        foreach (var happened in trace.Events)
        {
            timers.Remove(happened.Cause);
            if (happened.Kind == TraceKind.Timer && $"{happened.Detail}" is not ("timeout" or "retry") and var name
                && (counts[name] = counts.GetValueOrDefault(name) + 1) <= trace.Nodes.Count)
                timers.Add(happened.Id);
        }

        timers.RemoveWhere(id => counts[$"{trace.Events[(int)id - 1].Detail}"] > trace.Nodes.Count);
        return timers;
    }

    private static Remark? Of(TraceEvent happened, Holdings holdings, LifelineOptions options, HashSet<long> rareTimers)
    {
        if (happened is not ({ Kind: TraceKind.Note, Detail: not Client.Done }
            or { Kind: TraceKind.Timeout or TraceKind.Timer }))
            return null;

        // A timeout has the request as its message, and a sentence about that request isn't about the timeout.
        var why = options.Explanation(happened.Kind == TraceKind.Timeout ? happened with { Message = null } : happened);
        var change = holdings.ChangeBy(happened);
        if (happened.Kind == TraceKind.Timer && why is null
            && (options.IsChosen || (change is null && !rareTimers.Contains(happened.Id))))
            return null;
        if (why is { IsHarm: true } && change is var (_, after))
            after.Hue = Hue.Fault;
        var detail = Words.Text($"{happened.Detail}");
        var (text, action) = happened.Kind switch
        {
            TraceKind.Note => (detail, $"notes “{Font.Clean($"{happened.Detail}", 120)}”"),
            TraceKind.Timeout => (CallTimesOut, $"gives up on its call to {Words.Name(happened.Message!.To)}"),
            _ => ($"timer: {detail}", $"runs its “{detail}” timer"),
        };
        return new Remark(happened.Node, happened.At, text, action)
            { Change = change, Why = why, EventId = happened.Id };
    }
}
