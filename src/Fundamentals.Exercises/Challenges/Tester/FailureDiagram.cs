using Fundamentals.Charts;
using Fundamentals.Simulator;
using Fundamentals.Tracing;
using Microsoft.DotNet.Interactive.Formatting;

namespace Fundamentals.Exercises.Challenges;

/// <summary>Draws the part of a trace that explains a violation.</summary>
internal static class FailureDiagram
{
    private const int UsualMessages = 30;
    private const int MaxMessages = 80;

    /// <summary>Returns the diagram, or null if the run failed before anything happened.</summary>
    public static Picture? Of(Trace trace, Violation violation)
    {
        if (violation.Draw is { } draw)
            return draw(trace);

        var lines = violation.Involved?.Distinct().ToList();
        var until = violation.Until ?? TimeSpan.MaxValue;
        var relevant = trace.Where(happened => happened.At <= until && IsRelevant(happened, violation, lines));
        var sends = relevant.Only(TraceKind.Send).Events;
        var from = violation.From ?? (sends.Count > UsualMessages ? sends[^UsualMessages].At : TimeSpan.Zero);
        var shown = relevant.Since(from);
        if (!shown.Events.Any(happened => happened.Node.Length > 0))
            return null;

        var evidence = violation.Evidence.Split('\n')[0].TrimEnd(':');
        var options = new SpaceTimeOptions { Lines = lines, MaxMessages = MaxMessages };
        return SpaceTimeChart.Of(shown, $"{violation.Property.Name}: {evidence}", options);
    }

    /// <summary>Displays a diagram under the running cell. Outside a notebook, Display would print its HTML.</summary>
    public static void Show(Picture? diagram)
    {
        if (Formatter.GetPreferredMimeTypesFor(typeof(Picture)).Contains(ChartFormatter.PlotlyMimeType))
            diagram?.Display();
    }

    private static bool IsRelevant(TraceEvent happened, Violation violation, List<string>? lines) =>
        happened.Message is { } message
            ? (lines is null || (lines.Contains(message.From) && lines.Contains(message.To)))
                && violation.Relevant?.Invoke(message) != false
            : lines is null || happened.Kind == TraceKind.Fault || lines.Contains(happened.Node);
}
