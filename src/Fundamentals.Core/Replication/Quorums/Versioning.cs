namespace Fundamentals.Replication;

/// <summary>Data versioning: how a node versions a write under each <see cref="ConflictRule"/>.</summary>
internal abstract class Versioning
{
    /// <summary>
    /// Gets a value indicating whether a new version depends on the stored one, so that a replica should create it.
    /// </summary>
    public virtual bool RequiresReplica => false;

    public static Versioning Of(ConflictRule rule) => rule switch
    {
        ConflictRule.PhysicalClock => new ByPhysicalClock(),
        ConflictRule.HybridLogicalClock => new ByHybridLogicalClock(),
        ConflictRule.LamportClock => new ByLamportClock(),
        _ => new BySiblings(),
    };

    /// <summary>Creates the version for a write, which is a tombstone for a delete.</summary>
    /// <param name="node">The node that creates the version.</param>
    /// <param name="current">The node's stored version of the key, or null.</param>
    /// <param name="write">The client's write.</param>
    public Versioned NewVersion(INode node, Versioned? current, QuorumWrite write)
    {
        var version = CreateVersion(node, current, write);
        return write.Value is null ? version with { DeletedAt = node.Now } : version;
    }

    protected abstract Versioned CreateVersion(INode node, Versioned? current, QuorumWrite write);

    /// <summary>Advances the logical clock, if there is one, past a version that the node has seen.</summary>
    public virtual void Observe(INode node, Versioned version)
    {
    }

    /// <summary>Notes that the node no longer stores the versions that it has created for a key.</summary>
    public virtual void Forget(string key)
    {
    }

    /// <summary>Uses the node's wall clock, with a counter to distinguish writes at the same reading.</summary>
    private sealed class ByPhysicalClock : Versioning
    {
        private HybridTimestamp _last;

        protected override Versioned CreateVersion(INode node, Versioned? current, QuorumWrite write)
        {
            _last = new HybridTimestamp(node.Now, node.Now == _last.Physical ? _last.Logical + 1 : 0, node.Name);
            return new LastWrite<HybridTimestamp>(_last, write.Value);
        }
    }

    private sealed class ByHybridLogicalClock : Versioning
    {
        private HybridLogicalClock? _clock;

        protected override Versioned CreateVersion(INode node, Versioned? current, QuorumWrite write)
        {
            _clock = ClockOf(node).Tick(node.Now);
            return new LastWrite<HybridTimestamp>(_clock.Timestamp, write.Value);
        }

        public override void Observe(INode node, Versioned version)
        {
            if (version is LastWrite<HybridTimestamp> write && write.Stamp > ClockOf(node).Timestamp)
                _clock = ClockOf(node).Receive(write.Stamp, node.Now);
        }

        private HybridLogicalClock ClockOf(INode node) => _clock ??= new HybridLogicalClock(node.Name);
    }

    private sealed class ByLamportClock : Versioning
    {
        private LamportClock? _clock;

        protected override Versioned CreateVersion(INode node, Versioned? current, QuorumWrite write)
        {
            _clock = ClockOf(node).Tick();
            return new LastWrite<LamportTimestamp>(_clock.Timestamp, write.Value);
        }

        public override void Observe(INode node, Versioned version)
        {
            if (version is LastWrite<LamportTimestamp> write && write.Stamp > ClockOf(node).Timestamp)
                _clock = ClockOf(node).Receive(write.Stamp);
        }

        private LamportClock ClockOf(INode node) => _clock ??= new LamportClock(node.Name);
    }

    /// <summary>
    /// Gives the write the next dot after the stored version. Without that version, a node could reuse a dot, so it
    /// writes under a new actor ID after it has lost its memory or purged the key.
    /// </summary>
    private sealed class BySiblings : Versioning
    {
        private readonly Dictionary<string, string> _actorByKey = new(StringComparer.Ordinal);
        private string? _incarnation;
        private long _forgottenKeys;

        public override bool RequiresReplica => true;

        public override void Forget(string key) => _forgottenKeys += _actorByKey.Remove(key) ? 1 : 0;

        protected override Versioned CreateVersion(INode node, Versioned? current, QuorumWrite write)
        {
            _incarnation ??= $"{node.Name}#{node.Random.Next(1 << 24):x6}";
            _actorByKey.TryAdd(write.Key, _forgottenKeys == 0 ? _incarnation : $"{_incarnation}.{_forgottenKeys}");
            var known = current is null ? new Siblings<string?>() : ((SiblingVersions)current).Set;
            var siblings = known.Write(write.Seen ?? VersionVector.Zero, _actorByKey[write.Key], write.Value);
            return new SiblingVersions(siblings) { DeletedAt = current?.DeletedAt };
        }
    }
}
