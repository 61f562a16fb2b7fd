namespace Fundamentals.Simulator;

// Released code names the timeout "deadline". C# prefers these to the base class's methods, so they keep a summary.
public sealed partial class Client
{
    /// <summary>Sends a request and waits for the response.</summary>
    /// <param name="to">The name of the node to call.</param>
    /// <param name="body">The request.</param>
    /// <param name="deadline">The timeout, measured from now. Default: <see cref="SimulationOptions.CallTimeout"/>.</param>
    /// <param name="cancellationToken">Stops waiting. The node may still process the request.</param>
    /// <exception cref="TimeoutException">No response came. The request may have taken effect, or still may.</exception>
    /// <exception cref="UnavailableException">The service's handler threw, or the node refused.</exception>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public new Task<T> Call<T>(
        string to, object body, TimeSpan? deadline = null, CancellationToken cancellationToken = default) =>
        base.Call<T>(to, body, deadline, cancellationToken);

    /// <summary>Sends a request and waits for a response of any type.</summary>
    /// <inheritdoc cref="Call{T}(string, object, TimeSpan?, CancellationToken)"/>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public new Task<object> Call(
        string to, object body, TimeSpan? deadline = null, CancellationToken cancellationToken = default) =>
        base.Call<object>(to, body, deadline, cancellationToken);

    /// <inheritdoc cref="Caller.Call{T}(string, object, TimeSpan?)"/>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public Task<T> Call<T>(string to, object body, TimeSpan timeout) => base.Call<T>(to, body, timeout);

    /// <inheritdoc cref="Caller.Call{T}(string, object, TimeSpan?)"/>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public Task<object> Call(string to, object body, TimeSpan timeout) => base.Call<object>(to, body, timeout);
}
