using Microsoft.Extensions.Caching.Distributed;
using Microsoft.Extensions.Caching.Hybrid;
using Microsoft.Extensions.Caching.Memory;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace Incidents.Harness;

/// <summary>Adds what a server does with its memory cache to the story. HybridCache keeps its entries there.</summary>
internal sealed class CacheLog(World world, Server server)
{
    public void Install(IServiceCollection services)
    {
        // HybridCache would start to use an in-memory distributed cache that it otherwise ignores.
        if (services.Any(service => service.ServiceType == typeof(IDistributedCache)))
            return;

        if (FindLast<IMemoryCache>(services)?.ImplementationType == typeof(MemoryCache))
        {
            services.AddSingleton<IMemoryCache>(provider =>
                new LoggedMemoryCache(this, provider.GetRequiredService<IOptions<MemoryCacheOptions>>()));
        }

        if (FindLast<HybridCache>(services)?.ImplementationType is { } hybrid)
        {
            services.AddSingleton<HybridCache>(provider =>
                new LoggedTags(this, (HybridCache)ActivatorUtilities.CreateInstance(provider, hybrid)));
        }
    }

    private static ServiceDescriptor? FindLast<TService>(IServiceCollection services) =>
        services.LastOrDefault(service => service.ServiceType == typeof(TService) && !service.IsKeyedService);

    private void Record(string text, string? outcome = null)
    {
        var scheduler = world.Scheduler;
        var step = new Step(scheduler.Actor, server, StepKind.Cache, text, scheduler.Clock.GetUtcNow());
        if (server.HasStarted && !server.HasCrashed)
            world.Story.Record(step, outcome, hadEffect: false);
    }

    // A subclass, because a fix may cast the cache to MemoryCache in order to clear it.
    private sealed class LoggedMemoryCache(CacheLog log, IOptions<MemoryCacheOptions> options)
        : MemoryCache(options), IMemoryCache
    {
        bool IMemoryCache.TryGetValue(object key, out object? value)
        {
            var isFound = TryGetValue(key, out value);
            log.Record($"look up {key} in the cache", isFound ? "hit" : "miss");
            return isFound;
        }

        ICacheEntry IMemoryCache.CreateEntry(object key) =>
            new WatchedCacheEntry(CreateEntry(key), onStored: () => log.Record($"store {key} in the cache"));

        void IMemoryCache.Remove(object key)
        {
            log.Record($"remove {key} from the cache", TryGetValue(key, out _) ? null : "it isn't there");
            Remove(key);
        }
    }

    // Removing by tag is the one operation that doesn't reach the memory cache.
    private sealed class LoggedTags(CacheLog log, HybridCache cache) : HybridCache
    {
        public override ValueTask RemoveByTagAsync(string tag, CancellationToken cancellationToken = default)
        {
            log.Record($"invalidate the cache's entries with the tag {tag}");
            return cache.RemoveByTagAsync(tag, cancellationToken);
        }

        public override ValueTask RemoveAsync(string key, CancellationToken cancellationToken = default) =>
            cache.RemoveAsync(key, cancellationToken);

        public override ValueTask<T> GetOrCreateAsync<TState, T>(
            string key, TState state, Func<TState, CancellationToken, ValueTask<T>> factory,
            HybridCacheEntryOptions? options = null, IEnumerable<string>? tags = null,
            CancellationToken cancellationToken = default) =>
            cache.GetOrCreateAsync(key, state, factory, options, tags, cancellationToken);

        public override ValueTask SetAsync<T>(
            string key, T value, HybridCacheEntryOptions? options = null, IEnumerable<string>? tags = null,
            CancellationToken cancellationToken = default) =>
            cache.SetAsync(key, value, options, tags, cancellationToken);
    }
}
