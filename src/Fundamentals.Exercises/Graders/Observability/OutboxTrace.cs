using System.Diagnostics;
using Fundamentals.Exercises.Checking;

namespace Fundamentals.Exercises;

/// <summary>Exercise 14.4: continuing a trace from an outbox row.</summary>
internal static class OutboxTrace
{
    private const string Expected = "checkout → your span → consumer, in one trace";

    private const string ExpectedWithoutSpan = "one message, in the checkout's trace and with its sampling decision";

    /// <summary>Which spans the relay's tracing creates.</summary>
    internal enum Tracing
    {
        /// <summary>All of them, though it records only those of sampled traces.</summary>
        EverySpan,

        /// <summary>As in OpenTelemetry, none under an unsampled parent, unless that parent is remote.</summary>
        OpenTelemetry,

        /// <summary>None.</summary>
        Off,
    }

    public static Exercise<Action<ActivitySource, string, Action<string?>>, Row, Finding> Make() => new(
        "14.4",
        "Carry a trace through an outbox",
        nudge: "The relay is a consumer of the outbox and a producer for the queue. Which lines of OrderConsumer and "
            + "which line of Checkout does it need?",
        idea: "Without a parent, a new span becomes a child of Activity.Current, which is the polling span. Parse the "
            + "saved value and pass that instead. The next hop needs the Id of the span that you started, or the "
            + "saved value if StartActivity returned null.",
        nearly: "ActivityContext.TryParse(savedTraceParent, null, isRemote: true, out var parent); using var span = "
            + "source.StartActivity(\"publish\", ActivityKind.Producer, parent); Then call publish with span?.Id, "
            + "and use ?? for the case without a span.")
    {
        Cases =
        [
            new("00-5d1c7e02a9b34f6881c0d2e47a6b9f13-3e8a41c6b07d92f5-01", Tracing.OpenTelemetry),
            new("00-c47f09b1e6d2483a95b7f3108ace62d4-91b5d7032fc8e46a-01", Tracing.EverySpan),
            new("00-08e3a6f45b9c417d2e60c9a1d83f75b2-6a2f90d4c1e7385b-00", Tracing.OpenTelemetry),
            new("00-7b41e9d0c35a4f82b6d81f27e09c53a4-d20c6f8a471be935-00", Tracing.EverySpan),
            new("00-e19a5c73f0b8462d8c47a3d95f61b02e-47c3b9e15a08d6f2-01", Tracing.Off),
        ],
        Ask = (answer, row, _) => Relay(answer, row),
        Right = row => new Finding(row.IsRecorded ? Expected : ExpectedWithoutSpan),
        WhenSolved = "Every hop does the same two things: it starts a span under the context that it received, and "
            + "passes on that span's own ID. A hop that has no span passes on what it received.",
        Mistakes =
        [
            new("Your function throws only when the trace isn't recorded, which is also when StartActivity can return "
                + "null. Tracing must not decide whether a message is sent.")
                { OnlyWhere = attempt => attempt.Threw && !attempt.Case.IsRecorded },
        ],
    };

    private static Finding Relay(Action<ActivitySource, string, Action<string?>> answer, Row row)
    {
        List<Activity> started = [];
        var isSpanRefused = false;
        List<(string? Header, bool IsInSpan)> published = [];
        using var source = new ActivitySource("Fundamentals.OutboxTrace");
        using var listener = new ActivityListener
        {
            ShouldListenTo = candidate => candidate == source && row.Tracing != Tracing.Off,
            Sample = (ref options) =>
            {
                var decision = Sample(options.Parent, row.Tracing);
                isSpanRefused |= decision == ActivitySamplingResult.None;
                return decision;
            },
            ActivityStarted = started.Add,
        };
        ActivitySource.AddActivityListener(listener);

        using var polling = new Activity("poll outbox") { ActivityTraceFlags = ActivityTraceFlags.Recorded }.Start();
        answer(source, row.Saved, header => published.Add((header, started.Exists(span => !span.IsStopped))));

        if (started is [] && !row.IsRecorded)
        {
            return CheckWithoutSpan(published.ConvertAll(message => message.Header), row, isSpanRefused)
                ?? new(ExpectedWithoutSpan);
        }

        if (started is not [var relaySpan])
            return new($"{started.Count} spans", "Start exactly one span, with source.StartActivity.");
        if (published is not [var message])
            return new($"{published.Count} messages", "Call publish exactly once, even if the trace isn't sampled.");
        return CheckParent(relaySpan, row.Checkout, polling)
            ?? CheckHeader(relaySpan, message.Header, row.Saved)
            ?? CheckLifetime(relaySpan, message.IsInSpan)
            ?? CheckKind(relaySpan)
            ?? new(Expected);
    }

    private static ActivitySamplingResult Sample(ActivityContext parent, Tracing tracing)
    {
        if (parent == default || parent.TraceFlags.HasFlag(ActivityTraceFlags.Recorded))
            return ActivitySamplingResult.AllDataAndRecorded;
        return parent.IsRemote || tracing == Tracing.EverySpan
            ? ActivitySamplingResult.PropagationData
            : ActivitySamplingResult.None;
    }

    private static Finding? CheckWithoutSpan(List<string?> headers, Row row, bool isSpanRefused)
    {
        var cause = row.Tracing == Tracing.Off ? "StartActivity returns null when nothing is listening"
            : isSpanRefused ? "StartActivity returns null for an unsampled parent that wasn't parsed with isRemote: true"
            : "No span is started for an unsampled trace";
        return headers switch
        {
            [var header] when header == row.Saved => null,
            [var header] => new(
                $"the header is {Results.Write(header)}",
                $"{cause}, and your function then cuts the trace in two. Without a span, publish the saved value."),
            [] => new(
                "no message",
                $"{cause}, and your function then never publishes the order. Without a span, publish the saved value."),
            _ => new($"{headers.Count} messages", "Call publish exactly once."),
        };
    }

    private static Finding? CheckParent(Activity span, ActivityContext checkout, Activity polling)
    {
        if (span.ParentSpanId == polling.SpanId)
        {
            return new("poll outbox → your span", "Your span is a child of the relay's polling span, so it isn't in "
                + "the checkout's trace. StartActivity uses Activity.Current unless you give it a parent.");
        }

        return span.TraceId == checkout.TraceId && span.ParentSpanId == checkout.SpanId
            ? null
            : new("your span has another parent", "Your span isn't a child of the checkout's span. Use the whole "
                + "saved value as its parent.");
    }

    private static Finding? CheckHeader(Activity span, string? header, string saved)
    {
        // A span that isn't recorded appears in no trace, so the consumer doesn't have to name it as its parent.
        if (header == span.Id || (header == saved && !span.Recorded))
            return null;
        if (header == saved)
        {
            return new("checkout → consumer, with your span beside it", "You forwarded the saved value. That keeps "
                + "the trace together, but it makes the consumer a child of the checkout instead of your span.");
        }

        if (!ActivityContext.TryParse(header, traceState: null, out var sent))
        {
            return new("the consumer starts a new trace", $"The header, {Results.Write(header)}, isn't a valid "
                + "traceparent. Send your span's Id, which holds both the trace ID and the span ID.");
        }

        return sent.TraceId == span.TraceId && sent.SpanId == span.SpanId
            ? new($"the header's flags are {header![^2..]}", "The header changes the sampling decision, so the "
                + "services keep different traces. Send your span's Id, which has the right flags.")
            : new("the consumer has another parent", "The header names a span other than the one that you started.");
    }

    private static Finding? CheckKind(Activity span) => span.Kind == ActivityKind.Producer
        ? null
        : new($"your span's kind is {span.Kind}", "Give your span the kind ActivityKind.Producer. Tracing tools use "
            + "the kind to tell the sender of a message from its receiver.");

    private static Finding? CheckLifetime(Activity span, bool isPublishedInSpan)
    {
        if (!span.IsStopped)
            return new("your span never ends", "A span is exported only when it ends. Declare it with using.");
        return isPublishedInSpan
            ? null
            : new("your span ends too early", "Call publish before the span ends, so that the span measures it.");
    }

    /// <summary>An outbox row, and the tracing of the relay that publishes it.</summary>
    internal sealed record Row(string Saved, Tracing Tracing)
    {
        public ActivityContext Checkout => ActivityContext.Parse(Saved, traceState: null);

        public bool IsSampled => Checkout.TraceFlags.HasFlag(ActivityTraceFlags.Recorded);

        public bool IsRecorded => IsSampled && Tracing != Tracing.Off;

        public override string ToString() => $"savedTraceParent = \"{Saved}\""
            + (IsSampled ? "" : ", which isn't sampled")
            + (Tracing == Tracing.Off ? ", and nothing listens to the source" : "");
    }
}
