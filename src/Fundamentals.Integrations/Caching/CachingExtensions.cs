using Fundamentals.Simulator;
using Microsoft.Extensions.Caching.Hybrid;
using Microsoft.Extensions.Caching.Memory;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Internal;

namespace Fundamentals.Integrations;

/// <summary>Creates .NET's own caches so that they run on a simulation's virtual time.</summary>
public static class CachingExtensions
{
    /// <summary>Creates an empty <see cref="MemoryCache"/> whose entries expire on virtual time.</summary>
    /// <remarks>
    /// It has no size limit and removes an expired entry only when it is looked up, because the library evicts and
    /// scans on the thread pool. Eviction callbacks run there too, so they must not touch the simulation.
    /// </remarks>
    /// <param name="simulation">The simulation whose clock the cache reads.</param>
    public static MemoryCache CreateMemoryCache(this Simulation simulation)
    {
        ArgumentNullException.ThrowIfNull(simulation);
        return new MemoryCache(new MemoryCacheOptions
        {
            Clock = new VirtualClock(simulation),
            ExpirationScanFrequency = TimeSpan.MaxValue,
        });
    }

    /// <summary>
    /// Creates an empty <see cref="HybridCache"/> whose entries expire on virtual time and whose callers resume inside
    /// the simulation. Each one stands for one instance of a service, and has no distributed second level.
    /// </summary>
    /// <param name="simulation">The simulation whose clock the cache reads.</param>
    /// <param name="defaults">
    /// The options for calls that pass none. By default, entries expire after the library's 5 minutes.
    /// </param>
    public static HybridCache CreateHybridCache(this Simulation simulation, HybridCacheEntryOptions? defaults = null)
    {
        ArgumentNullException.ThrowIfNull(simulation);
        var services = new ServiceCollection();
        var memory = simulation.CreateMemoryCache();
        services.AddSingleton<IMemoryCache>(memory);
        services.AddSingleton<TimeProvider>(new IncreasingClock(simulation));
        services.AddHybridCache(options => options.DefaultEntryOptions = defaults);

        // The cache resolves serializers from the provider for as long as it lives. Neither holds more than memory.
        var library = services.BuildServiceProvider().GetRequiredService<HybridCache>();
        return new SimulatedHybridCache(simulation, library, memory, defaults?.Flags ?? HybridCacheEntryFlags.None);
    }

    /// <summary>Creates a service's <see cref="MemoryCache"/>. Call it in the startup.</summary>
    /// <remarks>Entries expire on the simulation's clock, even while the service's own clock is wrong.</remarks>
    /// <param name="app">The service.</param>
    public static MemoryCache CreateMemoryCache(this Service app)
    {
        ArgumentNullException.ThrowIfNull(app);
        return app.Simulation.CreateMemoryCache();
    }

    /// <summary>Creates a service's <see cref="HybridCache"/>. Call it in the startup.</summary>
    /// <remarks>Entries expire on the simulation's clock, even while the service's own clock is wrong.</remarks>
    /// <param name="app">The service.</param>
    /// <param name="defaults">The options for calls that pass none.</param>
    public static HybridCache CreateHybridCache(this Service app, HybridCacheEntryOptions? defaults = null)
    {
        ArgumentNullException.ThrowIfNull(app);
        return app.Simulation.CreateHybridCache(defaults);
    }

    /// <summary>Lists what a simulated <see cref="HybridCache"/> would serve now, for a picture or a rule.</summary>
    /// <typeparam name="T">The type of the values. Entries of other types are left out.</typeparam>
    /// <param name="cache">A cache from <c>CreateHybridCache</c>. Looking at it loads and stores nothing.</param>
    /// <returns>The values, in the order of their keys.</returns>
    /// <exception cref="ArgumentException">The cache was made in another way.</exception>
    public static IReadOnlyDictionary<string, T> Entries<T>(this HybridCache cache) =>
        cache is SimulatedHybridCache simulated
            ? simulated.ListEntries<T>()
            : throw new ArgumentException("Create the cache with app.CreateHybridCache().", nameof(cache));

    private sealed class VirtualClock(Simulation simulation) : ISystemClock
    {
        public DateTimeOffset UtcNow => simulation.GetUtcNow();
    }

    // HybridCache orders writes and tag removals by timestamp, and breaks a tie with a real Task.Delay. Virtual time
    // stands still during an event, so ties would be common unless every reading is later than the last.
    private sealed class IncreasingClock(Simulation simulation) : TimeProvider
    {
        private DateTimeOffset _last;

        public override DateTimeOffset GetUtcNow()
        {
            var now = simulation.GetUtcNow();
            return _last = now > _last ? now : _last.AddTicks(1);
        }
    }
}
