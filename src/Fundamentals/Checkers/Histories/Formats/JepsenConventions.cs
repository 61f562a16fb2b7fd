namespace Fundamentals.Histories;

/// <summary>
/// Handles jepsen.independent, which tests many keys at once by wrapping every value as <c>[key value]</c>. A read is
/// invoked with <c>[key nil]</c>.
/// </summary>
internal static class IndependentKeys
{
    public static IEnumerable<HistoryEvent> Split(IReadOnlyList<HistoryEvent> events, string source)
    {
        var requests = events.Where(item => item is { Type: HistoryEventType.Invoke, Key: null }).ToList();
        if (requests.Find(item => item.Value is not ValueList { Count: 2 }) is not { } other)
            return requests.Exists(HasKeyValueArgument) ? events.Select(item => Split(item, source)) : events;
        return requests.Find(item => TakesNoArgument(item) && item.Value is ValueList { Count: 2 } pair && pair[1] is null) is not { } keyed ? events : throw new HistoryFormatException(
            source, other.Line, $"the {other.Action} is given {ValueList.Show(other.Value)}, and the {keyed.Action} of line {keyed.Line} a key, {keyed.Value}; give all values as [key value], or none.");
    }

    /// <summary>Returns whether an invocation's two-element argument can only be a key and a value.</summary>
    private static bool HasKeyValueArgument(HistoryEvent request) =>
        TakesNoArgument(request) || (request is { Action: "cas", Value: ValueList pair } && pair[0] is not ValueList && pair[1] is ValueList { Count: 2 });

    /// <summary>Returns whether an operation has no argument of its own, so that any argument must be a key.</summary>
    private static bool TakesNoArgument(HistoryEvent request) => request.Action is "read" or "get" or "dequeue" or "acquire" or "release";

    private static HistoryEvent Split(HistoryEvent item, string source) => item switch
    {
        { Type: HistoryEventType.Fail or HistoryEventType.Info } => item,
        { Value: ValueList { Count: 2 } pair } =>
            item with { Key = EventFields.Bare(pair[0] ?? "nil"), IsKeyText = pair[0] is string, Value = pair[1] },
        _ => throw new HistoryFormatException(source, item.Line, $"the {item.Action} answers {ValueList.Show(item.Value)}; expected [key value], as in its request."),
    };
}

/// <summary>
/// Interprets a failed compare-and-set, which normally means only that it had no effect. In Jepsen's 2014 etcd logs,
/// <c>:fail :cas [1 2]</c> means that the register held a different value. That becomes Ok with the output false, which
/// a checker can use. A failure with an error, such as <c>:timed-out</c>, stays a failure.
/// </summary>
internal static class FailedCas
{
    private const string Action = "cas";

    public static HistoryEvent AsAnswer(HistoryEvent item) =>
        item is { Type: HistoryEventType.Fail, Action: Action, HasReason: false } ? item with { Type = HistoryEventType.Ok, Value = false } : item;

    public static HistoryEvent OfAnswer(HistoryEvent item, object? input) =>
        item is { Type: HistoryEventType.Ok, Action: Action, Value: false } ? item with { Type = HistoryEventType.Fail, Value = input } : item;
}

/// <summary>
/// Discards results that only echo the argument, as Jepsen's clients often do: <c>:ok :add 5</c> means that 5 was
/// added, not that the total is 5.
/// </summary>
internal static class RepeatedInputs
{
    public static bool WouldForgetResults(History history)
    {
        var adds = history.Operations.Where(operation => operation is { Action: "add", Outcome: Outcome.Ok }).ToList();
        return adds.Exists(add => add.Output is not null) && adds.TrueForAll(add => Equals(add.Output, add.Input));
    }

    public static History Forget(History history, ParseProgress progress) => WouldForgetResults(history)
        ? new History(progress.Track(history.Operations).Select(WithoutEcho), history.HasTimes)
        : history;

    private static Operation WithoutEcho(Operation operation) =>
        operation.Action == "add" ? operation with { Output = null } : operation;
}
