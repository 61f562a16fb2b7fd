using Fundamentals.Simulator;
using Microsoft.Extensions.Caching.Hybrid;
using Microsoft.Extensions.Caching.Memory;

namespace Fundamentals.Integrations;

/// <summary>
/// Keeps the callers of the real <see cref="HybridCache"/> inside a simulation. The library decides whether a call is
/// a hit, joins a load or starts one, and what is stored. It would resume waiting callers on the thread pool, so they
/// wait for a <see cref="SharedLoad{T}"/> instead.
/// </summary>
/// <remarks>
/// The library is called without the caller's execution context. Otherwise its work on the thread pool would look like
/// a client that has left the simulation.
/// </remarks>
internal sealed class SimulatedHybridCache(
    Simulation simulation, HybridCache library, MemoryCache memory, HybridCacheEntryFlags defaults)
    : HybridCache
{
    private const string CopyKey = "Fundamentals.Integrations.SimulatedHybridCache.Copy";

    private static readonly HybridCacheEntryOptions Uncached =
        new() { Flags = HybridCacheEntryFlags.DisableLocalCache };

    // Loads with other flags are kept apart, so a look at an entry doesn't join one.
    private static readonly HybridCacheEntryOptions OnlyLooking =
        new() { Flags = HybridCacheEntryFlags.DisableLocalCacheWrite | HybridCacheEntryFlags.DisableCompression };

    // Like the library, this tells loads apart by key and flags.
    private readonly Dictionary<(string Key, HybridCacheEntryFlags Flags), object> _loads = [];

    public override ValueTask<T> GetOrCreateAsync<TState, T>(
        string key,
        TState state,
        Func<TState, CancellationToken, ValueTask<T>> factory,
        HybridCacheEntryOptions? options = null,
        IEnumerable<string>? tags = null,
        CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(factory);
        cancellationToken.ThrowIfCancellationRequested();
        TaskCompletionSource<T>? requested = null;
        using (EnterLibrary(nameof(GetOrCreateAsync)))
        {
            // With a cancellable token, the library would start the factory on the thread pool.
            var result = library.GetOrCreateAsync(key, state, RequestLoad, options, tags, CancellationToken.None);
            if (result.IsCompleted)
                return result;
            _ = IgnoreAsync(result.AsTask());
        }

        var id = (key, (options?.Flags ?? defaults) | HybridCacheEntryFlags.DisableDistributedCache);
        var load = requested is null
            ? (SharedLoad<T>)_loads[id]
            : StartLoad(id, token => factory(state, token), requested);
        return load.JoinAsync(cancellationToken);

        ValueTask<T> RequestLoad(TState unused, CancellationToken token) => new((requested = new()).Task);
    }

    public override ValueTask SetAsync<T>(
        string key,
        T value,
        HybridCacheEntryOptions? options = null,
        IEnumerable<string>? tags = null,
        CancellationToken cancellationToken = default)
    {
        using (EnterLibrary(nameof(SetAsync)))
            return library.SetAsync(key, value, options, tags, cancellationToken);
    }

    public override ValueTask RemoveAsync(string key, CancellationToken cancellationToken = default)
    {
        using (EnterLibrary(nameof(RemoveAsync)))
            return library.RemoveAsync(key, cancellationToken);
    }

    public override ValueTask RemoveByTagAsync(string tag, CancellationToken cancellationToken = default)
    {
        using (EnterLibrary(nameof(RemoveByTagAsync)))
            return library.RemoveByTagAsync(tag, cancellationToken);
    }

    /// <summary>Asks the library for each key that it has stored, because only it knows which still count.</summary>
    public SortedDictionary<string, T> ListEntries<T>()
    {
        SortedDictionary<string, T> entries = new(StringComparer.Ordinal);
        using var inLibrary = EnterLibrary(nameof(CachingExtensions.Entries));
        foreach (var key in memory.Keys.OfType<string>())
        {
            var isHit = true;
            var look = library.GetOrCreateAsync(key, NoteMiss, OnlyLooking);
            if (isHit && look.IsCompletedSuccessfully)
                entries[key] = look.Result;

            ValueTask<T> NoteMiss(CancellationToken unused)
            {
                isHit = false;
                return default;
            }
        }

        return entries;
    }

    // Callers get a failure from their SharedLoad, so the library's own task must not report it as unobserved.
    private static async Task IgnoreAsync(Task task) =>
        await task.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

    private SharedLoad<T> StartLoad<T>(
        (string, HybridCacheEntryFlags) id,
        Func<CancellationToken, ValueTask<T>> factory,
        TaskCompletionSource<T> requested)
    {
        var load = new SharedLoad<T>(simulation, CopyAsync, onEnded: outcome =>
        {
            using (EnterLibrary("The end of a HybridCache factory"))
            {
                _loads.Remove(id);
                requested.SetFromTask(outcome); // The library stores the value before this returns.
            }
        });
        _loads[id] = load;
        load.Start(factory);
        return load;
    }

    // The library gives each caller its own copy of a mutable value. An uncached call makes one, synchronously.
    private ValueTask<T> CopyAsync<T>(T value) =>
        library.GetOrCreateAsync(CopyKey, value, static (same, _) => new ValueTask<T>(same), Uncached);

    private AsyncFlowControl EnterLibrary(string operation)
    {
        simulation.Guard.Loop.RequireNotElsewhere(operation);
        return ExecutionContext.SuppressFlow();
    }
}
