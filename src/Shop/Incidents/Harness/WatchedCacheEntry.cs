using Microsoft.Extensions.Caching.Memory;
using Microsoft.Extensions.Primitives;

namespace Incidents.Harness;

/// <summary>Reports when an entry is stored, which happens when it's disposed after it has been given a value.</summary>
internal sealed class WatchedCacheEntry(ICacheEntry entry, Action onStored) : ICacheEntry
{
    private bool _hasValue;

    public object Key => entry.Key;

    public object? Value
    {
        get => entry.Value;
        set => (entry.Value, _hasValue) = (value, true);
    }

    public DateTimeOffset? AbsoluteExpiration
    {
        get => entry.AbsoluteExpiration;
        set => entry.AbsoluteExpiration = value;
    }

    public TimeSpan? AbsoluteExpirationRelativeToNow
    {
        get => entry.AbsoluteExpirationRelativeToNow;
        set => entry.AbsoluteExpirationRelativeToNow = value;
    }

    public TimeSpan? SlidingExpiration
    {
        get => entry.SlidingExpiration;
        set => entry.SlidingExpiration = value;
    }

    public CacheItemPriority Priority
    {
        get => entry.Priority;
        set => entry.Priority = value;
    }

    public long? Size
    {
        get => entry.Size;
        set => entry.Size = value;
    }

    public IList<IChangeToken> ExpirationTokens => entry.ExpirationTokens;

    public IList<PostEvictionCallbackRegistration> PostEvictionCallbacks => entry.PostEvictionCallbacks;

    public void Dispose()
    {
        if (_hasValue)
            onStored();
        entry.Dispose();
    }
}
