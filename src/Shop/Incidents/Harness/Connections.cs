using System.Collections.Concurrent;

namespace Incidents.Harness;

/// <summary>The browsers' open connections. Closing one cancels the tokens of that customer's requests.</summary>
internal sealed class Connections
{
    private readonly ConcurrentDictionary<string, CancellationTokenSource> _open = [];

    /// <summary>Gives a token that is canceled when this customer next leaves.</summary>
    public CancellationToken Open(string customer) => _open.GetOrAdd(customer, _ => new()).Token;

    public Task CloseAsync(string customer) =>
        _open.TryRemove(customer, out var connection) ? connection.CancelAsync() : Task.CompletedTask;
}
