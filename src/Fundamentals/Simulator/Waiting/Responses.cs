namespace Fundamentals.Simulator;

/// <summary>What a handler's result looks like on the network, and how a call can fail.</summary>
internal static class Responses
{
    /// <summary>Stands for a handler's null, because a message's body can't be null.</summary>
    public static readonly object Nothing = new Null();

    private const string GetsAnError = "gets an error";
    private const string IsRefused = "is refused";

    /// <summary>Converts what a handler returned into a message's body.</summary>
    public static object Of(object? result) => Unions.Unwrap(result) switch
    {
        null => Nothing,
        Refusal refusal => refusal with { IsFromService = true },
        var body => body,
    };

    /// <summary>Says whether even a call that accepts any type of response throws for this refusal.</summary>
    public static bool IsAlwaysError(Refusal refusal, Caller caller, Message request) =>
        refusal.IsFromService || (request.Body is ReadRequest or WriteRequest && !caller.ReturnsRefusals);

    // A search makes services time out thousands of times, and printing a request is slow.
    public static TimeoutException TimeoutOf(Caller caller, Message request, TimeSpan limit) => new(caller is Service
        ? request.To + " didn't respond to " + request.From + " in time. The outcome is unknown."
        : $"{request.To} did not answer {request.From}'s {request.Body} within {MillisecondsIn(limit)} ms. "
            + "The outcome is unknown: the request may or may not have been processed.");

    public static UnavailableException ErrorOf(Message request, Refusal refusal) =>
        new($"{request.To} failed: {refusal.Reason}")
        {
            HadNoEffect = refusal.HadNoEffect,
            InjectedBy = refusal.InjectedBy,
        };

    public static InvalidCastException WrongType(Message request, object body, Type expected) => new(
        $"{request.To} answered {request.From}'s {request.Body} with {body} of type {body.GetType().Name}; "
        + $"{expected.Name} was expected.");

    /// <summary>Says how a failed call ends for a user. Returns null for an exception that no fault explains.</summary>
    public static string? DescribeFailedCall(Exception error) => error switch
    {
        TimeoutException or TaskCanceledException => Client.TimesOut,
        OperationCanceledException { InnerException: TimeoutException } => Client.TimesOut,
        UnavailableException refusal => refusal.HadNoEffect ? IsRefused : GetsAnError,
        _ => Diagnosis.AdviceIn(error) is null ? DescribeByName(error.GetType()) : null,
    };

    public static bool DescribesFailedCall(string result) => result is Client.TimesOut or IsRefused or GetsAnError;

    // Formatting a double is slow in the browser.
    private static string MillisecondsIn(TimeSpan limit) => limit.Ticks % TimeSpan.TicksPerMillisecond == 0
        ? $"{limit.Ticks / TimeSpan.TicksPerMillisecond}"
        : $"{limit.TotalMilliseconds}";

    // These are matched by name, because the core doesn't depend on their libraries.
    private static string? DescribeByName(Type? type) => type?.FullName switch
    {
        null => null,
        "Polly.Timeout.TimeoutRejectedException" => Client.TimesOut,
        "Polly.ExecutionRejectedException" or "System.Net.Http.HttpRequestException" => GetsAnError,
        _ => DescribeByName(type.BaseType),
    };

    private sealed class Null
    {
        public override string ToString() => "null";
    }
}
