namespace Fundamentals.Simulator;

/// <summary>
/// Refuses an async function that was passed as an <see cref="Action"/>. It would seem to end at its first await, and
/// its exceptions would never reach the caller.
/// </summary>
internal static class AsyncVoid
{
    public const string ScenarioAdvice = "Remove async from the scenario, and await in its users and services.";

    public static void Refuse(
        Delegate function, string advice, [CallerArgumentExpression(nameof(function))] string? name = null)
    {
        ArgumentNullException.ThrowIfNull(function, name);
        if (function.Method.IsDefined(typeof(AsyncStateMachineAttribute), inherit: false))
            throw new ArgumentException(advice, name);
    }
}
