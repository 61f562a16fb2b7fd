using System.Diagnostics;

namespace Fundamentals.Exercises.Tests.Observability;

public sealed class OutboxTraceTests()
    : AnswerTests<Action<ActivitySource, string, Action<string?>>>(Chapter14.OutboxTrace, cases: 5)
{
    protected override Answers RightAnswers =>
    [
        WithRemoteParent((span, saved) => span?.Id ?? saved),
        WithRemoteParent((span, saved) => span is { Recorded: true } ? Activity.Current?.Id : saved),
        Sending((span, saved) => span?.Id ?? saved),
        (source, saved, publish) =>
        {
            using var span = source.StartActivity("send", ActivityKind.Producer, ActivityContext.Parse(saved, null));
            publish(span is null ? saved : span.Id);
        },
    ];

    protected override Replies WrongAnswers =>
    [
        ("Start exactly one span", (_, saved, publish) => publish(saved)),
        ("Call publish exactly once", (source, saved, _) => Start(source, saved)?.Dispose()),
        ("the relay's polling span", Sending((span, _) => span?.Id, parentOf: _ => null)),
        ("isn't a child of the checkout's span",
            Sending((span, _) => span?.Id, saved => $"{saved[..36]}1111111111111111-01")),
        ("You forwarded the saved value", Sending((_, saved) => saved)),
        ("isn't a valid traceparent", Sending((span, _) => $"{span?.TraceId}")),
        ("isn't a valid traceparent", Sending((_, _) => null)),
        ("names a span other than", Sending((span, _) => $"00-{span?.TraceId}-1111111111111111-01")),
        ("Declare it with using", (source, saved, publish) => publish(Start(source, saved)?.Id)),
        ("before the span ends", Sending((span, _) =>
        {
            span?.Stop();
            return span?.Id;
        })),
        ("ActivityKind.Producer … kind is Consumer", Sending((span, saved) => span?.Id ?? saved, kind: ActivityKind.Consumer)),
        ("ActivityKind.Producer … kind is Internal", Sending((span, saved) => span?.Id ?? saved, kind: ActivityKind.Internal)),
        ("isRemote: true … cuts the trace in two … isn't sampled … the header is null", Sending((span, _) => span?.Id)),
        ("cuts the trace in two … isn't sampled", Sending((_, _) => Activity.Current?.Id)),
        ("nothing is listening … cuts the trace in two", WithRemoteParent((span, _) => span?.Id)),
        ("throws only when the trace isn't recorded", Sending((span, _) => span!.Id)),
        ("throws only when the trace isn't recorded", WithRemoteParent((span, _) => span!.Id)),
        ("No span is started for an unsampled trace … never publishes the order", (source, saved, publish) =>
        {
            if (saved.EndsWith("-01", StringComparison.Ordinal))
                WithRemoteParent((span, _) => span?.Id ?? saved)(source, saved, publish);
        }),
        ("changes the sampling decision … flags are 01",
            Sending((span, saved) => span is null ? saved : $"00-{span.TraceId}-{span.SpanId}-01")),
        ("never publishes the order", (source, saved, publish) =>
        {
            using var span = Start(source, saved);
            if (span is not null)
                publish(span.Id);
        }),
    ];

    private static Activity? Start(ActivitySource source, string? parentId, ActivityKind kind = ActivityKind.Producer) =>
        source.StartActivity("publish", kind, parentId);

    private static Action<ActivitySource, string, Action<string?>> Sending(
        Func<Activity?, string, string?> headerOf,
        Func<string, string?>? parentOf = null,
        ActivityKind kind = ActivityKind.Producer) => (source, saved, publish) =>
    {
        using var span = Start(source, parentOf is null ? saved : parentOf(saved), kind);
        publish(headerOf(span, saved));
    };

    private static Action<ActivitySource, string, Action<string?>> WithRemoteParent(
        Func<Activity?, string, string?> headerOf) => (source, saved, publish) =>
    {
        _ = ActivityContext.TryParse(saved, traceState: null, isRemote: true, out var parent);
        using var span = source.StartActivity("publish", ActivityKind.Producer, parent);
        publish(headerOf(span, saved));
    };
}
