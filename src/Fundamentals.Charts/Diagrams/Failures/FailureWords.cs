using System.Globalization;
using Fundamentals.Faults;
using Fundamentals.Histories;
using Fundamentals.Simulator;
using Fundamentals.Tracing;

namespace Fundamentals.Charts.Diagrams;

/// <summary>How the picture of a failure names messages and changes.</summary>
internal static class FailureWords
{
    private const int MaxReason = 24;

    private static readonly DateTime FirstDay = new SimulationOptions().Start.Date;

    public static string Quote(Flight flight) => $"“{Body(flight)}”";

    public static string Owned(Flight flight) => $"{flight.Sender}'s {Quote(flight)}";

    public static string Value(string? text) => text is null ? "nothing" : $"“{Words.Text(text)}”";

    public static string ClockError(TimeSpan error) =>
        $"{FaultWords.Duration(error.Duration())} {(error < TimeSpan.Zero ? "behind" : "ahead")}";

    /// <summary>Says what a node or user does in a step.</summary>
    public static string Doing(this FailedRun run, TraceEvent step)
    {
        var flight = run.Traffic.FlightOf(step);
        if (step.Kind is TraceKind.Deliver && !run.Traffic.IsResponse(flight!))
            return run.Handling(flight!);
        var action = step.Kind switch
        {
            TraceKind.Deliver when flight is { InjectedBy: { } fault } =>
                $"gets an {Words.Error(fault)} for {Quote(run.Traffic.RequestOf(flight)!)}",
            TraceKind.Deliver => $"gets {Quote(flight!)} from {flight!.Sender}",
            TraceKind.Timeout => $"stops waiting for {Words.Name(step.Message!.To)}",
            _ when $"{step.Detail}" is IAlarm.TimerName => "wakes up on a timer",
            _ => $"runs its {Value($"{step.Detail}")} timer",
        };
        var change = run.ChangeBy(step) is { } words ? $", and {words}" : "";
        return $"{Words.Name(step.Node)} {action}{change}";
    }

    /// <summary>
    /// Names a message in a sentence. Many responses read "OK", so a response is named by its request.
    /// </summary>
    public static string Describe(this Traffic traffic, Flight flight) =>
        traffic.RequestOf(flight) is { } request ? $"the response to {Quote(request)}" : Quote(flight);

    /// <summary>Gives the label of a message's arrow.</summary>
    public static string Label(this Traffic traffic, Flight flight, bool namesRequest)
    {
        // The error beside a replaced response names the request already.
        if (namesRequest && !flight.IsReplaced && traffic.RequestOf(flight) is { } request)
        {
            var named = $"{request.Name} → {Body(flight)}";
            if (named.Length <= Words.MaxValue)
                return Words.Text(named);
        }

        return Body(flight);
    }

    /// <summary>Says how a step changed its node, as the words that follow the node's name, or returns null.</summary>
    public static string? ChangeBy(this FailedRun run, TraceEvent step) => run.Holdings.ChangeBy(step) switch
    {
        null => null,
        ({ Text: null }, var after) => $"stores “{after.Label}”",
        (var before, { Text: null }) => $"removes “{before.Label}”",
        var (before, after) => $"replaces “{before.Label}” with “{after.Label}”",
    };

    private static string Handling(this FailedRun run, Flight flight)
    {
        var change = run.ChangeBy(flight.Arrival) is { } words ? $", and {words}" : "";
        var answer = run.Traffic.AnswerTo(flight) is { } read ? $", and answers {Quote(read)}" : "";
        return $"{flight.Receiver} handles {Owned(flight)}{change}{answer}";
    }

    private static string Body(Flight flight) => Words.Text(flight.Message.Body switch
    {
        Refusal { IsFromService: true, InjectedBy: null } refusal =>
            refusal.Reason.Length <= MaxReason ? $"error: {refusal.Reason}" : "error",
        bool => flight.Name,
        DateTimeOffset time => TimeOfDay(time),
        _ => WithFieldNames(flight) ?? Words.Body(flight.Message),
    });

    // Wallet(3, 3) doesn't say which number is the version, and a date leaves no room for the time of day.
    private static string? WithFieldNames(Flight flight)
    {
        // A nested record's own name and braces would leave no room for its values.
        var fields = RecordFields(flight.Message.Body)
            .SelectMany(field => RecordFields(field.Value).DefaultIfEmpty(field)).ToList();
        var isUnclear = fields.Exists(field => NeedsName(field.Value)) || Words.Body(flight.Message).EndsWith('…');
        if (fields is [] or [(_, int or long)] || !isUnclear)
            return null;
        var named = Write(fields.Select(field =>
            (NeedsName(field.Value) ? $"{field.Name}: " : "") + Field(field.Value)));
        return named.Length <= Words.MaxValue ? named : Write(fields.Select(field => Field(field.Value)));

        string Write(IEnumerable<string> parts) => $"{flight.Name}({string.Join(", ", parts)})";
    }

    private static IEnumerable<(string Name, object? Value)> RecordFields(object? value) =>
        value is not null && Message.LabelOf(value).StartsWith($"{Fault.NameOf(value)} {{", StringComparison.Ordinal)
            ? MessageText.FieldsOf(value)
            : [];

    private static bool NeedsName(object? value) =>
        value is bool or int or long or double or decimal or DateTimeOffset;

    private static string Field(object? value) => value is DateTimeOffset time
        ? TimeOfDay(time)
        : MessageText.Value(value).Replace("\"", "", StringComparison.Ordinal);

    // Runs start at midnight, so a clock that is behind shows the day before, and would look late without its date.
    private static string TimeOfDay(DateTimeOffset time) =>
        time.ToString(time.Date == FirstDay ? "H:mm:ss.FFF" : "MMM d H:mm:ss.FFF", CultureInfo.InvariantCulture);
}
