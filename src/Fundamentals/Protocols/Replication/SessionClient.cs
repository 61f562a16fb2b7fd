namespace Fundamentals.Replication;

/// <summary>
/// A client that keeps all four session guarantees while it moves between the replicas of a store with a primary.
/// It sends a session token with every read, and a lagging replica waits until it has caught up to that token. See
/// Terry et al., "Session Guarantees for Weakly Consistent Replicated Data" (PDIS 1994), section 5. Because there
/// is only one log, a log position replaces the paper's version vector.
/// </summary>
/// <param name="client">
/// The underlying client. Its <see cref="StoreClient.Replica"/> may change between requests.
/// </param>
public sealed class SessionClient(StoreClient client)
{
    private readonly StoreClient _client = client ?? throw new ArgumentNullException(nameof(client));

    /// <summary>
    /// Gets or sets the session token: the highest log position that this session has read or written, initially 0.
    /// Pass it to another client, in a cookie or a message, to continue the session there.
    /// </summary>
    /// <exception cref="ArgumentOutOfRangeException">It is negative.</exception>
    public long Position { get; set => field = value >= 0 ? value : throw new ArgumentOutOfRangeException(nameof(value), value, "A log position must not be negative."); }

    /// <summary>Reads a key once the replica has caught up to the session token.</summary>
    /// <param name="key">The key.</param>
    /// <param name="deadline">The timeout, or null for <see cref="SimulationOptions.CallTimeout"/>.</param>
    /// <returns>The value, or null if the key has none.</returns>
    /// <exception cref="UnavailableException">The replica didn't catch up in time, or has lost its lease.</exception>
    /// <exception cref="TimeoutException">No response arrived in time.</exception>
    public async Task<string?> Read(string key, TimeSpan? deadline = null) =>
        AdvanceToken(await _client.Read<SessionAnswer>(key, new SessionRead(key, Position), answer => answer.Value, deadline)).Value;

    /// <summary>Writes a key.</summary>
    /// <param name="key">The key.</param>
    /// <param name="value">The value. Use each value only once, so that checkers can tell writes apart.</param>
    /// <param name="deadline">The timeout, or null for <see cref="SimulationOptions.CallTimeout"/>.</param>
    /// <exception cref="UnavailableException">
    /// The replica refused. <see cref="UnavailableException.HadNoEffect"/> tells whether the write certainly failed.
    /// </exception>
    /// <exception cref="TimeoutException">No response arrived in time. The write may have taken effect.</exception>
    public async Task Write(string key, string value, TimeSpan? deadline = null)
    {
        ArgumentNullException.ThrowIfNull(value);
        AdvanceToken(await _client.Write<SessionAnswer>(key, value, new SessionWrite(key, value), deadline));
    }

    private SessionAnswer AdvanceToken(SessionAnswer answer)
    {
        Position = Math.Max(Position, answer.Position);
        return answer;
    }
}

/// <summary>
/// A read with a session token. The response is <see cref="SessionAnswer"/> or <see cref="Refusal"/>.
/// </summary>
/// <param name="Key">The key.</param>
/// <param name="After">The session token: the log position that the replica must have reached, or 0.</param>
internal sealed record SessionRead(string Key, long After)
{
    /// <summary>Returns the label shown in diagrams.</summary>
    public override string ToString() => $"read {Key} (token {After})";
}

/// <summary>
/// A write that returns its log position. The response is <see cref="SessionAnswer"/> or <see cref="Refusal"/>.
/// </summary>
/// <param name="Key">The key.</param>
/// <param name="Value">The value, or null to delete the key.</param>
internal sealed record SessionWrite(string Key, string? Value)
{
    /// <summary>Returns the label shown in diagrams.</summary>
    public override string ToString() => $"write {Key} = {Value ?? "nothing"}";
}

/// <summary>The response to a session's read or write.</summary>
/// <param name="Value">The value read, or null for a missing key or a write.</param>
/// <param name="Position">The replica's log position for a read, or the write's own position.</param>
internal sealed record SessionAnswer(string? Value, long Position)
{
    /// <summary>Returns the label shown in diagrams.</summary>
    public override string ToString() => $"{Value ?? "OK"} (token {Position})";
}
