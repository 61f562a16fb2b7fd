namespace Fundamentals.Consensus;

/// <summary>
/// A deterministic state machine for <see cref="RaftNode"/> to replicate. Replicas that apply the same requests in the
/// same order reach the same state, so they only need to agree on the order (Schneider, "Implementing Fault-Tolerant
/// Services Using the State Machine Approach", ACM Computing Surveys 22(4), 1990).
/// </summary>
public sealed class ReplicatedService
{
    private readonly Func<object, string, object, (object State, object Answer)> _apply;
    private readonly Func<object, bool> _isRead;

    private ReplicatedService(object initial, Func<object, string, object, (object State, object Answer)> serve, Func<object, bool> isRead) =>
        (Initial, _apply, _isRead) = (initial, serve, isRead);

    /// <summary>Gets a key-value store that handles <see cref="ReadRequest"/> and <see cref="WriteRequest"/>.</summary>
    public static ReplicatedService Store { get; } = Of(ImmutableSortedDictionary.Create<string, string>(StringComparer.Ordinal), ReadOrWrite, request => request is ReadRequest);

    /// <summary>Gets the state before the first request.</summary>
    internal object Initial { get; }

    /// <summary>
    /// Creates a state machine from a transition function, which must depend only on its arguments: no clock, random
    /// numbers or node-local state.
    /// </summary>
    /// <typeparam name="TState">The type of the state. It must be immutable, because snapshots share it.</typeparam>
    /// <param name="initial">The initial state.</param>
    /// <param name="serve">
    /// Takes the state, the client's name and the request, and returns the next state and the response.
    /// </param>
    /// <param name="isRead">
    /// Identifies read-only requests, which bypass the log. By default, every request is logged.
    /// </param>
    public static ReplicatedService Of<TState>(TState initial, Func<TState, string, object, (TState Next, object Answer)> serve, Func<object, bool>? isRead = null)
        where TState : notnull
    {
        ArgumentNullException.ThrowIfNull(initial);
        ArgumentNullException.ThrowIfNull(serve);
        return new ReplicatedService(initial, (state, client, request) => serve((TState)state, client, request), isRead ?? (_ => false));
    }

    internal (object State, object Answer) Apply(object state, string client, object request) =>
        _apply(state, client, request);

    internal bool IsRead(object request) => _isRead(request);

    private static (ImmutableSortedDictionary<string, string> Next, object Answer) ReadOrWrite(ImmutableSortedDictionary<string, string> store, string client, object request) => request switch
    {
        ReadRequest read => (store, new ReadAnswer(store.GetValueOrDefault(read.Key))),
        WriteRequest { Value: null } delete => (store.Remove(delete.Key), new WriteAnswer()),
        WriteRequest write => (store.SetItem(write.Key, write.Value), new WriteAnswer()),
        _ => (store, new Refusal($"the store does not support '{request}'", HadNoEffect: true)),
    };
}
