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

    public Finding? Why { get; init; }

    /// <summary>Gets its place among the notes that led to the result, from 0, or null if it isn't one.</summary>
    public int? Rank { get; init; }

    /// <summary>Gets a value indicating whether it has no label, because only a sentence or a step tells it.</summary>
    public bool IsBare { get; init; }

    /// <summary>Gets a value indicating whether its label goes beside its line, and takes no width.</summary>
    public bool IsAside { get; init; }

    public bool Repeats(Remark other) => Line == other.Line && At == other.At && Text == other.Text;
}

/// <summary>Finds a trace's remarks.</summary>
internal static class Remarks
{
    // A longer note is a sentence, which would compete with the numbered ones.
    public const int MaxLabel = 24;

    private const int MaxQuote = 120;
    private const string CallTimesOut = "call times out";

    public static bool IsOnOneLine(TraceEvent happened) =>
        happened is { Kind: TraceKind.Note, Detail: not Client.Done } or { Kind: TraceKind.Timeout or TraceKind.Timer };

    /// <summary>Lists the notes, the timeouts that a caller waited for, and the events that have a finding.</summary>
    public static List<Remark> Of(Trace trace, Holdings holdings, Effects effects, Dictionary<long, Finding> findings)
    {
        List<Remark> remarks = [];
        foreach (var happened in trace.Events.Where(IsOnOneLine))
        {
            var why = findings.GetValueOrDefault(happened.Id);
            var isAwaited = happened.Kind is TraceKind.Timeout && effects.IsAwaited(happened.Message!);
            if (why is null && happened.Kind is not TraceKind.Note && !isAwaited)
                continue;
            var remark = Of(happened, holdings, why);
            if (IsResult(happened, trace.Whole))
                remark = remark with { Action = ResultAction(Font.Clean($"{happened.Detail}", MaxQuote)) };
            if (!remarks.TakeLast(2).Any(remark.Repeats))
                remarks.Add(remark);
        }

        // A client whose result is a timeout would otherwise say so twice.
        var timeouts = remarks.Where(remark => remark.Text == Client.TimesOut).Select(remark => (remark.Line, remark.At))
            .ToHashSet();
        remarks.RemoveAll(remark =>
            remark is { Text: CallTimesOut, Why: null } && timeouts.Contains((remark.Line, remark.At)));
        return remarks;
    }

    /// <summary>Removes the labels of long decisions that the numbered sentences already cover.</summary>
    public static Scene HideLong(Scene scene, Func<TraceEvent, bool> isCovered)
    {
        var covered = scene.Trace.Events.Where(note => Decisions.Includes(note, scene.Trace) && isCovered(note))
            .Select(note => note.Id).ToHashSet();
        return scene with { Remarks = scene.Remarks.ConvertAll(remark => remark with { IsBare = IsHidden(remark) }) };

        bool IsHidden(Remark note) => note is { Why: null, Text.Length: > MaxLabel } && covered.Contains(note.EventId);
    }

    public static Remark Of(TraceEvent happened, Holdings holdings, Finding? why)
    {
        var change = holdings.ChangeBy(happened);
        if (why is { IsHarm: true } && change is var (_, after))
            after.Hue = Hue.Fault;
        var detail = Words.Text($"{happened.Detail}");
        var (text, action) = happened.Kind switch
        {
            TraceKind.Note => (detail, $"notes “{Font.Clean($"{happened.Detail}", MaxQuote)}”"),
            TraceKind.Timeout => (CallTimesOut, $"gives up on its call to {Words.Name(happened.Message!.To)}"),
            _ when detail == IAlarm.TimerName => ("timer", "wakes up on a timer"),
            _ => ($"timer: {detail}", $"runs its “{detail}” timer"),
        };
        return new Remark(happened.Node, happened.At, text, action)
            { Change = change, Why = why, EventId = happened.Id };
    }

    private static bool IsResult(TraceEvent note, Trace whole) =>
        note.Kind is TraceKind.Note && whole.After(note) is { Detail: Client.Done } done && done.Node == note.Node;

    // A result is usually written to follow its user's name, as in "gets the ticket", but it may be a bare value.
    private static string ResultAction(string result) =>
        result.Split(' ')[0] is [>= 'a' and <= 'z', .., 's'] and not "yes"
            ? result.TrimEnd('.')
            : $"ends with “{result}”";
}
