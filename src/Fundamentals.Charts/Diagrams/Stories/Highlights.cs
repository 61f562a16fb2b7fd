using Fundamentals.Simulator;

namespace Fundamentals.Charts.Diagrams;

/// <summary>Marks the events that deserve a sentence in a run that no author has explained.</summary>
internal static class Highlights
{
    /// <summary>Adds the messages, timers and restarts that changed a node, or failed to.</summary>
    public static Scene AddEffects(Scene scene)
    {
        var remarks = scene.Remarks.Concat(TimersOf(scene)).OrderBy(remark => remark.EventId).Concat(RestartsOf(scene));
        return scene with
        {
            Hops = scene.Hops.ConvertAll(hop => hop with { IsNotable = !hop.IsRoutine && Matters(hop) }),
            Remarks = [.. remarks.Where(remark => scene.Lines.Contains(remark.Line)).OrderBy(remark => remark.At)],
        };
    }

    /// <summary>Ranks the notes that led to a result.</summary>
    public static Scene AddDecisions(Scene scene)
    {
        var decisions = Decisions.Of(scene.Trace);
        var ranks = decisions.Index().ToDictionary(entry => entry.Item.Id, entry => (int?)entry.Index);
        var texts = decisions.Select(note => note.Detail).ToHashSet();
        var ranked = scene.Remarks.ConvertAll(remark => remark with { Rank = ranks.GetValueOrDefault(remark.EventId) });
        return Remarks.HideLong(scene with { Remarks = ranked }, note => texts.Contains(note.Detail));
    }

    private static bool Matters(Hop hop) => hop is { Change: not null } or { HasNoEffect: true }
        or { IsLost: true, IsSpare: false } or { IsStaleResponse: true } or { Refusal: not null };

    private static IEnumerable<Remark> TimersOf(Scene scene) => scene.Trace.Events
        .Where(happened => happened.Kind is TraceKind.Timer && scene.Holdings.ChangeBy(happened) is not null)
        .Select(timer => Remarks.Of(timer, scene.Holdings, why: null))
        .DistinctBy(remark => (remark.Line, remark.At, remark.Text));

    private static IEnumerable<Remark> RestartsOf(Scene scene) =>
        from change in scene.Holdings.Restarts
        let at = change.After.From
        where at >= scene.From && at <= scene.To
        select new Remark(change.After.Node, at, "restarts", "restarts") { IsRestart = true, Change = change };
}
