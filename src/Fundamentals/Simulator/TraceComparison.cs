namespace Fundamentals.Simulator;

/// <summary>The first point at which two traces differ.</summary>
/// <param name="Index">The zero-based index of the first event that differs.</param>
/// <param name="First">That event in the first trace, or null if the trace ended earlier.</param>
/// <param name="Second">That event in the second trace, or null if the trace ended earlier.</param>
public sealed record TraceDifference(int Index, TraceEvent? First, TraceEvent? Second)
{
    /// <summary>Formats both events.</summary>
    public override string ToString() =>
        $"event {Index + 1}:\n  {Describe(First)}\n  {Describe(Second)}{DescribeHiddenValues()}";

    private static string Describe(TraceEvent? happened) => happened?.ToString() ?? "(the trace has ended)";

    private string DescribeHiddenValues() =>
        First?.Message is { } one && Second?.Message is { } other && Describe(First) == Describe(Second)
            ? string.Concat(BodyContents.Of(one.Body).Zip(BodyContents.Of(other.Body))
                .Where(pair => !Equals(pair.First, pair.Second)).Take(1)
                .Select(pair => $"\nInside the bodies, one has {pair.First} and the other {pair.Second}."))
            : "";
}

/// <summary>Compares traces. Two runs with the same seed and options should have identical traces.</summary>
internal static class TraceComparison
{
    /// <summary>Finds the first event that differs.</summary>
    /// <param name="first">The first trace.</param>
    /// <param name="second">The second trace.</param>
    /// <returns>The difference, or null if the traces are the same.</returns>
    public static TraceDifference? FirstDifference(Trace first, Trace second)
    {
        ArgumentNullException.ThrowIfNull(first);
        ArgumentNullException.ThrowIfNull(second);
        var index = first.Events.Zip(second.Events, AreSame).TakeWhile(isSame => isSame).Count();
        return (EventOf(first), EventOf(second)) is (null, null) ? null : new(index, EventOf(first), EventOf(second));

        TraceEvent? EventOf(Trace trace) => index < trace.Events.Count ? trace.Events[index] : null;
    }

    /// <summary>Falls back to text and contents, for bodies and details that don't have value equality.</summary>
    private static bool AreSame(TraceEvent one, TraceEvent other) =>
        one.Equals(other) || (TraceText.Line(one) == TraceText.Line(other) && (one.Kind != TraceKind.Send
            || BodyContents.Of(one.Message!.Body).SequenceEqual(BodyContents.Of(other.Message!.Body))));
}

/// <summary>Formats every field of an event, for fingerprints and comparisons.</summary>
internal static class TraceText
{
    public static string Line(in TraceEvent traceEvent)
    {
        var message = traceEvent.Message is { } m ? $"{m.Id} {m.From} {m.To} {Value(m.Body)} {m.Request}" : "";
        return string.Create(CultureInfo.InvariantCulture, $"{traceEvent.Id} {traceEvent.At.Ticks} {traceEvent.Kind} {traceEvent.Node} [{message}] [{Value(traceEvent.Detail)}] {traceEvent.Cause}");
    }

    private static string Value(object? value) => value switch
    {
        null => "",
        byte[] bytes => Convert.ToHexString(bytes),
        IFormattable formattable => formattable.ToString(null, CultureInfo.InvariantCulture),
        _ => value.ToString() ?? "",
    };
}
