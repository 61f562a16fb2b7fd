namespace Fundamentals.Histories;

/// <summary>
/// A client that records its operations in a history, so that a checker can verify the service: a store, queue, lock or
/// counter, for example. Each operation is recorded as successful, failed or unknown.
/// </summary>
/// <remarks>
/// Derive a class for each kind of service, with one method per operation that calls <see cref="Invoke"/>.
/// </remarks>
/// <param name="client">The simulated client that sends the requests.</param>
/// <param name="node">The node to call.</param>
/// <param name="history">The recorder, which all clients of the service should share.</param>
public class ServiceClient(Client client, string node, HistoryRecorder history)
{
    private readonly HistoryRecorder _history = history ?? throw new ArgumentNullException(nameof(history));

    /// <summary>Gets the simulated client that sends the requests.</summary>
    public Client Client { get; } = client ?? throw new ArgumentNullException(nameof(client));

    /// <summary>Gets or sets the node to call.</summary>
    public string Node { get; set => field = value ?? throw new ArgumentNullException(nameof(value)); } = node ?? throw new ArgumentNullException(nameof(node));

    /// <summary>Gets the client's name.</summary>
    public string Name => Client.Name;

    /// <summary>Gets the client's own seeded random stream.</summary>
    public RandomStream Random => Client.Random;

    /// <summary>Gets the virtual time since the simulation started.</summary>
    public TimeSpan Now => Client.Now;

    /// <inheritdoc cref="Caller.Delay(TimeSpan, CancellationToken)"/>
    public Task Delay(TimeSpan delay, CancellationToken cancellationToken = default) => Client.Delay(delay, cancellationToken);

    /// <inheritdoc cref="Client.Note"/>
    public void Note(string note) => Client.Note(note);

    /// <summary>Sends a request, waits for the response and records the operation in the history.</summary>
    /// <typeparam name="T">The expected response type.</typeparam>
    /// <param name="action">The operation's name in the checker's model, such as <c>acquire</c>.</param>
    /// <param name="request">The message to send.</param>
    /// <param name="key">The key that the operation applies to, if any.</param>
    /// <param name="input">The argument to record, such as the value written.</param>
    /// <param name="output">Maps the response to the result to record. Default: the response itself.</param>
    /// <param name="deadline">The timeout. Default: <see cref="SimulationOptions.CallTimeout"/>.</param>
    /// <returns>The response.</returns>
    /// <exception cref="UnavailableException">
    /// The service sent a <see cref="Refusal"/>. The outcome is unknown unless
    /// <see cref="UnavailableException.HadNoEffect"/> is true.
    /// </exception>
    /// <exception cref="TimeoutException">No response arrived in time, so the outcome is unknown.</exception>
    public Task<T> Invoke<T>(string action, object request, string? key = null, object? input = null, Func<T, object?>? output = null, TimeSpan? deadline = null) =>
        _history.Record(Name, action, key, input, () => Call<T>(request, deadline), failure => failure is UnavailableException { HadNoEffect: true }, output);

    /// <summary>
    /// Records the same history as <see cref="Invoke"/>, but doesn't throw for a refusal or a timeout. Under faults
    /// those are common, and rethrowing them at every <c>await</c> costs more than the rest of the simulation.
    /// </summary>
    private protected async Task TryInvoke<T>(
        string action, object request, string key, object? input, Func<T, object?> output)
    {
        var operation = _history.Begin(Name, action, key, input);
        switch (await Client.TryCall(Node, request))
        {
            case T result:
                operation.Ok(output(result));
                break;
            case Refusal { HadNoEffect: true }:
                operation.Fail();
                break;
            case Refusal or null:
                operation.Unknown();
                break;
            case var other:
                operation.Unknown();
                throw UnexpectedResponse<T>(request, other);
        }
    }

    private async Task<T> Call<T>(object request, TimeSpan? deadline) => await Client.Call(Node, request, deadline) switch
    {
        T result => result,
        Refusal refusal => throw new UnavailableException($"{Node} refused {Name}'s '{request}': {refusal.Reason}.") { HadNoEffect = refusal.HadNoEffect },
        var other => throw UnexpectedResponse<T>(request, other),
    };

    private InvalidCastException UnexpectedResponse<T>(object request, object response) => new(
        $"{Node} answered {Name}'s '{request}' with {response} of type {response.GetType().Name}; "
        + $"{typeof(T).Name} or {nameof(Refusal)} was expected.");
}


/// <summary>
/// Thrown when a service responds with a <see cref="Refusal"/>, for example because it can't reach a quorum.
/// </summary>
public sealed class UnavailableException : Exception
{
    /// <summary>Creates the exception with the reason for the refusal.</summary>
    public UnavailableException(string message)
        : base(message)
    {
    }

    /// <summary>
    /// Gets whether the request definitely had no effect and never will. If false, the outcome is unknown, as after a
    /// timeout.
    /// </summary>
    public bool HadNoEffect { get; init; }

    /// <summary>Gets the fault that caused it, or null if the node's own code did.</summary>
    internal Fault? InjectedBy { get; init; }
}
