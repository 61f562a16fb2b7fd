namespace Fundamentals.Replication;

/// <summary>
/// A client that reads and writes through one replica. Its operations are recorded in
/// <see cref="ReplicatedStore.History"/>.
/// </summary>
public sealed class StoreClient : ServiceClient
{
    internal StoreClient(Client client, string replica, HistoryRecorder history)
        : base(client, replica, history)
    {
    }

    /// <summary>Gets or sets the replica that receives this client's requests.</summary>
    public string Replica { get => Node; set => Node = value; }

    /// <summary>Reads a key.</summary>
    /// <param name="key">The key.</param>
    /// <param name="deadline">The timeout, or null for <see cref="SimulationOptions.CallTimeout"/>.</param>
    /// <returns>The value, or null if the key has none.</returns>
    /// <exception cref="UnavailableException">The store refused the request.</exception>
    /// <exception cref="TimeoutException">No response arrived in time.</exception>
    public async Task<string?> Read(string key, TimeSpan? deadline = null) =>
        (await Read<ReadAnswer>(key, new ReadRequest(key), answer => answer.Value, deadline)).Value;

    /// <summary>Writes a key.</summary>
    /// <param name="key">The key.</param>
    /// <param name="value">The value. Use each value only once, so that checkers can tell writes apart.</param>
    /// <param name="deadline">The timeout, or null for <see cref="SimulationOptions.CallTimeout"/>.</param>
    /// <exception cref="UnavailableException">
    /// The store refused. <see cref="UnavailableException.HadNoEffect"/> tells whether the write certainly failed.
    /// </exception>
    /// <exception cref="TimeoutException">No response arrived in time. The write may have taken effect.</exception>
    public Task Write(string key, string value, TimeSpan? deadline = null)
    {
        ArgumentNullException.ThrowIfNull(value);
        return Write<WriteAnswer>(key, value, new WriteRequest(key, value), deadline);
    }

    /// <summary>Deletes a key.</summary>
    /// <param name="key">The key.</param>
    /// <param name="deadline">The timeout, or null for <see cref="SimulationOptions.CallTimeout"/>.</param>
    /// <exception cref="UnavailableException">
    /// The store refused. <see cref="UnavailableException.HadNoEffect"/> tells whether the delete certainly failed.
    /// </exception>
    /// <exception cref="TimeoutException">No response arrived in time. The delete may have taken effect.</exception>
    public Task Delete(string key, TimeSpan? deadline = null) => Write<WriteAnswer>(key, null, new WriteRequest(key, null), deadline);

    /// <summary>Reads a key and only records the outcome, even if it's a refusal or a timeout.</summary>
    internal Task TryRead(string key)
    {
        ArgumentException.ThrowIfNullOrEmpty(key);
        return TryInvoke<ReadAnswer>("read", new ReadRequest(key), key, input: null, answer => answer.Value);
    }

    /// <summary>Writes a key and only records the outcome, even if it's a refusal or a timeout.</summary>
    internal Task TryWrite(string key, string value)
    {
        ArgumentException.ThrowIfNullOrEmpty(key);
        return TryInvoke<WriteAnswer>("write", new WriteRequest(key, value), key, value, _ => null);
    }

    /// <summary>Sends a protocol-specific request and records it as a read.</summary>
    internal Task<T> Read<T>(string key, object request, Func<T, string?> valueOf, TimeSpan? deadline)
    {
        ArgumentException.ThrowIfNullOrEmpty(key);
        return Invoke("read", request, key, output: valueOf, deadline: deadline);
    }

    /// <summary>Sends a protocol-specific request and records it as a write.</summary>
    internal Task<T> Write<T>(string key, string? value, object request, TimeSpan? deadline)
    {
        ArgumentException.ThrowIfNullOrEmpty(key);
        return Invoke<T>("write", request, key, value, _ => null, deadline);
    }
}
