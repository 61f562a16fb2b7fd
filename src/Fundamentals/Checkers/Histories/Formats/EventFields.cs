namespace Fundamentals.Histories;

/// <summary>Converts between events and the named fields that the JSON and EDN formats share.</summary>
internal static class EventFields
{
    private const long NanosecondsPerTick = 100;

    /// <exception cref="FormatException">A field is missing or has an invalid value.</exception>
    public static HistoryEvent Read(IReadOnlyDictionary<string, object?> fields, int line)
    {
        var type = Name(fields, "type").ToLowerInvariant() switch
        {
            "invoke" => HistoryEventType.Invoke,
            "ok" => HistoryEventType.Ok,
            "fail" => HistoryEventType.Fail,
            "info" => HistoryEventType.Info,
            _ => throw new FormatException($"the type is '{Name(fields, "type")}'; expected invoke, ok, fail or info."),
        };
        var at = fields.GetValueOrDefault("time") switch
        {
            null or -1L => (TimeSpan?)null, // Jepsen uses -1 for an event with no time
            long nanoseconds and >= 0 => TimeSpan.FromTicks(nanoseconds / NanosecondsPerTick),
            double nanoseconds and >= 0 and < long.MaxValue => TimeSpan.FromTicks((long)(nanoseconds / NanosecondsPerTick)),
            decimal nanoseconds and >= 0 and < long.MaxValue =>
                TimeSpan.FromTicks((long)nanoseconds / NanosecondsPerTick),
            var other => throw new FormatException($"the time is {ValueList.Show(other)}; expected nanoseconds since the start, from 0."),
        };
        var key = fields.GetValueOrDefault("key") is { } value ? Bare(value) : null;
        return new HistoryEvent(Name(fields, "process"), type, Name(fields, "f"), key, fields.GetValueOrDefault("value"), at, line)
        {
            HasReason = fields.GetValueOrDefault("error") is not null,
            IsKeyText = fields.GetValueOrDefault("key") is string,
        };
    }

    /// <summary>Returns an event's fields in output order, omitting a missing key or time.</summary>
    /// <param name="item">The event.</param>
    /// <param name="numbersProcesses">Whether a process with a name such as "0" is written as a number.</param>
    public static IEnumerable<(string Name, object? Value)> Of(HistoryEvent item, bool numbersProcesses = true)
    {
        var isNumber = long.TryParse(item.Process, out var number) && Bare(number) == item.Process;
        yield return ("process", numbersProcesses && isNumber ? number : item.Process);
        yield return ("type", item.Type.ToString().ToLowerInvariant());
        yield return ("f", item.Action);
        if (item.Key is not null)
            yield return ("key", item.Key);
        yield return ("value", item.Value);
        if (item.At is { } at)
            yield return ("time", at.Ticks * NanosecondsPerTick);
    }

    /// <summary>Formats an identifier, such as a process or key, without quotes.</summary>
    public static string Bare(object value) => value as string ?? ValueList.Show(value);

    public static ArgumentException CannotWrite(object value) => new(
        ErrorText.Shorten($"The value {ValueList.Show(value)} of type {value.GetType().Name} cannot be written; "
            + "record null, text, numbers, true, false, or lists and dictionaries of those."),
        nameof(value));

    private static string Name(IReadOnlyDictionary<string, object?> fields, string field) =>
        fields.GetValueOrDefault(field) is { } value && Bare(value) is { Length: > 0 } name
            ? name
            : throw new FormatException($"has no '{field}'; an event has process, type (invoke, ok, fail, info), f, and where they apply key, value and time (in ns).");
}
