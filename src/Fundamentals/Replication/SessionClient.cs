namespace Fundamentals.Replication;

/// <summary>
/// A client that keeps all four session guarantees while it moves between the replicas of a store with a primary.
/// It sends a session token with every read, and a lagging replica waits until it has caught up to that token. See
/// Terry et al., "Session Guarantees for Weakly Consistent Replicated Data" (PDIS 1994), section 5. Because there
/// is only one log, a log position replaces the paper's version vector.
/// </summary>
/// <param name="client">The client that asks; its <see cref="StoreClient.Replica"/> may be set between requests.</param>
public sealed class SessionClient(StoreClient client)
{
    private readonly StoreClient _client = client ?? throw new ArgumentNullException(nameof(client));

    /// <summary>
    /// Gets or sets the session token: the highest log position that this session has read or written, initially 0.
    /// Pass it to another client, in a cookie or a message, to continue the session there.
    /// </summary>
    /// <exception cref="ArgumentOutOfRangeException">It is negative.</exception>
    public long Position { get; set => field = value >= 0 ? value : throw new ArgumentOutOfRangeException(nameof(value), value, "A log position must not be negative."); }

    /// <summary>Reads a key, in a copy that is at least as new as all that this session has seen.</summary>
    /// <param name="key">The key.</param>
    /// <param name="deadline">How long to wait at most; by default as for other calls.</param>
    /// <returns>The value; null if there is none.</returns>
    /// <exception cref="UnavailableException">The replica did not come that far in time.</exception>
    /// <exception cref="TimeoutException">No answer came in time.</exception>
    public async Task<string?> Read(string key, TimeSpan? deadline = null) =>
        Seen(await _client.Read<SessionAnswer>(key, new SessionRead(key, Position), answer => answer.Value, deadline)).Value;

    /// <summary>Writes a key.</summary>
    /// <param name="key">The key.</param>
    /// <param name="value">The value. For a checker to tell writes apart, write each value once.</param>
    /// <param name="deadline">How long to wait at most; by default as for other calls.</param>
    /// <exception cref="UnavailableException">The replica refuses; the write is in doubt.</exception>
    /// <exception cref="TimeoutException">No answer came in time. Whether it was written is unknown.</exception>
    public async Task Write(string key, string value, TimeSpan? deadline = null)
    {
        ArgumentNullException.ThrowIfNull(value);
        Seen(await _client.Write<SessionAnswer>(key, value, new SessionWrite(key, value), deadline));
    }

    private SessionAnswer Seen(SessionAnswer answer)
    {
        Position = Math.Max(Position, answer.Position);
        return answer;
    }
}

/// <summary>A client asks for a key, in a copy that is not older than what it has seen. Answered with <see cref="SessionAnswer"/> or <see cref="Refusal"/>.</summary>
/// <param name="Key">The key.</param>
/// <param name="After">The copy must have the log up to this position; from 0.</param>
public sealed partial record SessionRead(string Key, long After)
{
    /// <summary>Writes it as a picture shows it.</summary>
    public override string ToString() => $"read {Key} (token {After})";
}

/// <summary>A client writes, and asks for the position. Answered with <see cref="SessionAnswer"/> or <see cref="Refusal"/>.</summary>
/// <param name="Key">The key.</param>
/// <param name="Value">The value; null deletes the key.</param>
public sealed partial record SessionWrite(string Key, string? Value)
{
    /// <summary>Writes it as a picture shows it.</summary>
    public override string ToString() => $"write {Key} = {Value ?? "nothing"}";
}

/// <summary>Answers a client that keeps a position.</summary>
/// <param name="Value">What was read; null if there is nothing, or of a write.</param>
/// <param name="Position">How far the copy had come that it was read from, or the place of the write.</param>
public sealed partial record SessionAnswer(string? Value, long Position)
{
    /// <summary>Writes it as a picture shows it.</summary>
    public override string ToString() => $"{Value ?? "OK"} (token {Position})";
}
