using Fundamentals.Networking;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises.Tests.StartHere;

public sealed class WhatGotLostTests() : AnswerTests<Func<Trace, IEnumerable<string>>>(Chapter00.DroppedMessages, cases: 14)
{
    protected override Answers RightAnswers =>
    [
        trace => To(trace, TraceKind.Drop),
        trace => trace.Events.Where(e => e.Kind == TraceKind.Drop).Select(e => e.Node),
    ];

    protected override Replies WrongAnswers =>
    [
        ("returns the senders", trace => trace.Events.Where(e => e.Kind == TraceKind.Drop).Select(e => e.Message!.From)),
        ("only the first recipient", trace => To(trace, TraceKind.Drop).Take(1)),
        ("removes duplicate names", trace => To(trace, TraceKind.Drop).Distinct()),
        ("recipients of delivered messages", trace => To(trace, TraceKind.Deliver)),
        ("all messages sent", trace => To(trace, TraceKind.Send)),
        ("still in flight", trace =>
        {
            var arrived = trace.Events.Where(e => e.Kind == TraceKind.Deliver).Select(e => e.Message!.Id).ToHashSet();
            return trace.Events.Where(e => e.Kind == TraceKind.Send && !arrived.Contains(e.Message!.Id)).Select(e => e.Message!.To);
        }),
        ("in the wrong order", trace =>
            trace.Events.Where(e => e.Kind == TraceKind.Drop).OrderBy(e => e.Message!.Id).Select(e => e.Message!.To)),
        ("finds nothing in any trace", _ => []),
        ("the same result for every trace", _ => ["right", "right"]),
        ("returned null", _ => null!),
        ("misses some dropped messages", trace => To(trace, DropReason.Cut)),
        ("misses some dropped messages", trace => To(trace, DropReason.Lost)),
        ("misses some dropped messages", trace => To(trace, DropReason.Lost, DropReason.Cut)),
        ("the same result for every trace", _ => Enumerable.Repeat("left", int.MaxValue)),
    ];

    [Fact]
    public void Check_Wrong_ShowsTheTrace()
    {
        var result = Check(_ => []);

        Assert.StartsWith("the trace of seed 1 with the nodes left, right, ", result.Tried);
        Assert.Contains("left   never receives from right: ", result.Tried);
        Assert.Equal("[\"right\", \"left\"]", result.Expected);
        Assert.Equal("no recipients: []", result.Got);
    }

    private static IEnumerable<string> To(Trace trace, TraceKind kind) => trace.Events.Where(e => e.Kind == kind).Select(e => e.Message!.To);

    private static IEnumerable<string> To(Trace trace, params DropReason[] reasons) =>
        trace.Events.Where(e => e.Detail is Dropped dropped && reasons.Contains(dropped.Reason)).Select(e => e.Message!.To);
}
