using Microsoft.AspNetCore.OutputCaching;
using Microsoft.Extensions.Caching.Memory;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Internal;

namespace Incidents.Harness;

/// <summary>Puts .NET's caches on the fake clock, because none of them uses TimeProvider for expiry.</summary>
internal static class CacheClocks
{
    public static void Install(IServiceCollection services, TimeProvider clock)
    {
        services.Configure<MemoryCacheOptions>(options => options.Clock = new SystemClock(clock));
        services.AddSingleton<IOutputCacheStore>(new OutputStore(clock));
    }

    private sealed class SystemClock(TimeProvider clock) : ISystemClock
    {
        public DateTimeOffset UtcNow => clock.GetUtcNow();
    }

    private sealed class OutputStore(TimeProvider clock) : IOutputCacheStore
    {
        private readonly List<(string Key, byte[]? Value, string[] Tags, DateTimeOffset Expires)> _entries = [];

        public ValueTask<byte[]?> GetAsync(string key, CancellationToken cancellationToken)
        {
            lock (_entries)
                return new(_entries.FindLast(entry => entry.Key == key && entry.Expires > clock.GetUtcNow()).Value);
        }

        public ValueTask SetAsync(string key, byte[] value, string[]? tags, TimeSpan validFor, CancellationToken cancellationToken)
        {
            lock (_entries)
                _entries.Add((key, value, tags ?? [], clock.GetUtcNow() + validFor));
            return default;
        }

        public ValueTask EvictByTagAsync(string tag, CancellationToken cancellationToken)
        {
            lock (_entries)
                _entries.RemoveAll(entry => entry.Tags.Contains(tag));
            return default;
        }
    }
}
