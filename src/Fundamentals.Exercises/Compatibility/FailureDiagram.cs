using Fundamentals.Charts;
using Fundamentals.Simulator;
using Fundamentals.Tracing;

namespace Fundamentals.Exercises.Challenges;

/// <summary>Draws <see cref="StageFailure.Diagram"/>, for code that asks for it.</summary>
internal static class FailureDiagram
{
    private const int UsualMessages = 30;
    private const int MaxMessages = 80;

    /// <summary>Returns the diagram, or null if the run failed before anything happened.</summary>
    public static Picture? Of(Trace trace, Violation violation)
    {
        if (violation.Counted is { } isCounted)
        {
            var counted = trace.Where(happened => happened.Message is { } message && isCounted(message));
            return MessageCountChart.Of(counted, title: violation.Title);
        }

        var relevant = trace.Where(happened => violation.Covers(happened.At) && violation.Concerns(happened));
        var sends = relevant.Only(TraceKind.Send).Events;
        var from = violation.From ?? (sends.Count > UsualMessages ? sends[^UsualMessages].At : TimeSpan.Zero);
        var shown = relevant.Since(from);
        if (!shown.Events.Any(happened => happened.Node.Length > 0))
            return null;

        var lines = violation.Involved?.Distinct().ToList();
        var options = new SpaceTimeOptions { Lines = lines, MaxMessages = MaxMessages };
        return SpaceTimeChart.Of(
            shown, violation.Title, violation.Label is { } label ? options with { Label = label } : options);
    }
}
