namespace Fundamentals.Simulator;

/// <summary>Turns whatever a user's script returns into the user's <see cref="Client.Result"/>.</summary>
internal static class UserResults
{
    private const string Finishes = "finishes";

    public static Func<Client, Task<string>> Of(Func<Client, Task> script)
    {
        ArgumentNullException.ThrowIfNull(script);
        return async user =>
        {
            user.Simulation.Trace.Observer?.OnCalling(script);
            await script(user);
            return Finishes;
        };
    }

    public static Func<Client, Task<string>> Of<T>(Func<Client, Task<T>> script)
    {
        ArgumentNullException.ThrowIfNull(script);
        return async user =>
        {
            user.Simulation.Trace.Observer?.OnCalling(script);
            return TextOf(await script(user));
        };
    }

    private static string TextOf(object? value) => value switch
    {
        // These come from a handler that returns nothing, and from Task.WhenAny.
        Handler.Ok or Task => Finishes,
        null => "null",
        IUnion union when Unions.HidesCase(union) => TextOf(union.Value),
        IFormattable number => number.ToString(format: null, CultureInfo.InvariantCulture),
        _ => StatusOf(value) ?? ShownState.TextOf(value) ?? "nothing",
    };

    // An HTTP response would print all of its headers. The core doesn't depend on its library.
    private static string? StatusOf(object value) => value.GetType() is { Name: "HttpResponseMessage" } type
        ? $"gets a {type.GetProperty("StatusCode")?.GetValue(value):D}"
        : null;
}
