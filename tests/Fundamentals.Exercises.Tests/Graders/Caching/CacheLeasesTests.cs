namespace Fundamentals.Exercises.Tests.Caching;

public sealed class CacheLeasesTests() : AnswerTests<Func<ILeaseCache>>(Chapter15.CacheLeases, cases: 68)
{
    private enum Bug
    {
        None,
        IgnoresLeases,
        AcceptsAnyLease,
        ReusesNumbers,
        KeepsDeletedValue,
        RevokesOnlyCachedKeys,
        RevokesEveryKey,
        RejectionRevokesLease,
        NeverStores,
        ReturnsEmptyOnMiss,
    }

    protected override Answers RightAnswers => [() => new NewestLease(Bug.None), () => new Generations()];

    protected override Replies WrongAnswers =>
    [
        ("its key was deleted after the miss … in step 4, the lookup returned \"a v1\" while the database had \"a v2\"",
            () => new NewestLease(Bug.IgnoresLeases)),
        ("compare its lease with the current one … Bob looks up a", () => new NewestLease(Bug.AcceptsAnyLease)),
        ("Never reuse a lease number", () => new NewestLease(Bug.ReusesNumbers)),
        ("Delete has to remove the key's value", () => new NewestLease(Bug.KeepsDeletedValue)),
        ("Delete has to revoke the key's lease", () => new NewestLease(Bug.RevokesOnlyCachedKeys)),
        ("track leases per key … b is updated", () => new NewestLease(Bug.RevokesEveryKey)),
        ("A Fill with a revoked lease must change nothing", () => new NewestLease(Bug.RejectionRevokesLease)),
        ("did not keep a value … in step 3, the lookup of a missed", () => new NewestLease(Bug.NeverStores)),
        ("return null on a miss", () => new NewestLease(Bug.ReturnsEmptyOnMiss)),
        ("returned null", () => null!),
    ];

    private sealed class NewestLease(Bug bug) : ILeaseCache
    {
        private readonly Dictionary<string, string> _values = [];
        private readonly Dictionary<string, long> _leases = [];
        private long _last;

        public (string? Value, long Lease) Lookup(string key)
        {
            if (_values.TryGetValue(key, out var value))
                return (value, 0);
            _leases[key] = bug == Bug.ReusesNumbers ? _leases.GetValueOrDefault(key) + 1 : ++_last;
            return (bug == Bug.ReturnsEmptyOnMiss ? "" : null, _leases[key]);
        }

        public void Fill(string key, string value, long lease)
        {
            var isValid = bug switch
            {
                Bug.IgnoresLeases => true,
                Bug.NeverStores => false,
                Bug.AcceptsAnyLease => _leases.ContainsKey(key),
                Bug.RejectionRevokesLease => _leases.Remove(key, out var removed) && removed == lease,
                _ => _leases.TryGetValue(key, out var current) && current == lease,
            };
            if (isValid)
                _values[key] = value;
        }

        public void Delete(string key)
        {
            var wasCached = bug != Bug.KeepsDeletedValue && _values.Remove(key);
            if (bug == Bug.RevokesEveryKey)
                _leases.Clear();
            else if (wasCached || bug != Bug.RevokesOnlyCachedKeys)
                _leases.Remove(key);
        }
    }

    // Honors every lease since the last delete, not only the newest.
    private sealed class Generations : ILeaseCache
    {
        private readonly Dictionary<string, (string? Value, long Lease)> _entries = [];

        public (string? Value, long Lease) Lookup(string key) => _entries.GetValueOrDefault(key);

        public void Fill(string key, string value, long lease)
        {
            if (Lookup(key).Lease == lease)
                _entries[key] = (value, lease);
        }

        public void Delete(string key) => _entries[key] = (null, Lookup(key).Lease + 1);
    }
}
