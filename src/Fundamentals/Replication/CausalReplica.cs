namespace Fundamentals.Replication;

/// <summary>
/// A causally consistent replica that serves reads and writes locally. It sends each write to its peers with a
/// version vector of the write's dependencies, and a peer buffers the write until it has applied all of them.
/// </summary>
/// <remarks>
/// <para>Promises: a live replica answers every request that reaches it, whatever is cut off. The history of clients that
/// each stay at one replica is causally convergent, whatever is lost, duplicated, delayed or cut off, whoever crashes, pauses or
/// is slow, and however wrong clocks are. Once faults are over and nobody writes, all replicas come to hold the same.</para>
/// <para>Does not promise: fresh reads. That an acknowledged write survives a concurrent one: the last writer wins, and of
/// concurrent writes which is the last is arbitrary. Anything to a client that moves: the next replica may lack its causes.
/// That a write whose own replica has crashed for good reaches anybody, and then nothing that builds on it is ever shown to
/// those who lack it. Anything for a replica that loses its memory.</para>
/// <para>From: Ahamad, Neiger, Burns, Kohli and Hutto, "Causal Memory" (Distributed Computing 9(1), 1995), whose replicas
/// wait for causes; one order for concurrent writes, by Lamport stamps: Lloyd, Freedman, Kaminsky and Andersen, "Don't
/// Settle for Eventual" (SOSP 2011, section 3).</para>
/// </remarks>
public sealed partial class CausalReplica : Protocol, IReplica
{
    private readonly CausalOptions _options;
    private readonly Copies _copies = new();
    private readonly Dictionary<string, Queue<CausalWrite>> _unacknowledged;
    private readonly List<CausalWrite> _heldBack = [];
    private VersionVector _shown = VersionVector.Zero;
    private long _lastStamp;

    /// <summary>Makes a replica that holds nothing.</summary>
    /// <param name="peers">Its name, and those of the other replicas.</param>
    /// <param name="options">The knobs; by default as <see cref="CausalOptions"/> says.</param>
    public CausalReplica(Peers peers, CausalOptions? options = null)
        : base(peers)
    {
        _options = options ?? new CausalOptions();
        _unacknowledged = Peers.ToDictionary(peer => peer, _ => new Queue<CausalWrite>(), StringComparer.Ordinal);
        Every(_options.ResendInterval, "send again", () => _unacknowledged.Values.Any(writes => writes.Count > 0), SendAgain);
    }

    /// <inheritdoc/>
    public IReadOnlyDictionary<string, string> Contents => _copies.Contents;

    /// <inheritdoc/>
    protected override void Receive(Message message)
    {
        switch (message.Body)
        {
            case ReadRequest read:
                Reply(message, new ReadAnswer(_copies[read.Key].Value));
                break;
            case WriteRequest write when IsNew(message):
                Write(write);
                Reply(message, new WriteAnswer());
                break;
            case CausalWrites writes:
                _heldBack.AddRange(writes.Writes.Where(write => !_heldBack.Contains(write)));
                ShowWhatHasItsCauses();
                Reply(message, new CausalReceived(_shown[message.From]));
                break;
            case CausalReceived received:
                var sent = _unacknowledged[message.From];
                while (sent.TryPeek(out var oldest) && oldest.Dot.Counter <= received.Count)
                    sent.Dequeue();
                break;
        }
    }

    /// <summary>Sends each of the others all that it has not acknowledged.</summary>
    private void SendAgain()
    {
        foreach (var (other, writes) in _unacknowledged.Where(pending => pending.Value.Count > 0))
            Send(other, new CausalWrites([.. writes]));
    }

    /// <summary>Takes a client's write: whatever is shown here may be its cause.</summary>
    private void Write(WriteRequest request)
    {
        var number = _options.StampAboveSeen ? _lastStamp + 1 : Math.Max(Node.Now.Ticks, 1);
        var write = new CausalWrite(_shown.Next(Me), _shown, request.Key, new StampedValue(new LamportTimestamp(number, Me), request.Value));
        Show(write);
        foreach (var (other, writes) in _unacknowledged)
        {
            writes.Enqueue(write);
            Send(other, new CausalWrites([write]));
        }
    }

    /// <summary>Shows writes that were held back, as long as one of them has all its causes here: each may be the cause of the next.</summary>
    private void ShowWhatHasItsCauses()
    {
        _heldBack.RemoveAll(write => _shown.Covers(write.Dot));
        while (_heldBack.Find(MayBeShown) is { } next)
        {
            Show(next);
            _heldBack.RemoveAll(write => _shown.Covers(write.Dot));
        }
    }

    /// <summary>A replica's own writes follow each other in any case, else they could not be counted.</summary>
    private bool MayBeShown(CausalWrite write) =>
        _options.WaitForDependencies ? _shown.Covers(write.After) : _shown[write.Dot.Node] == write.Dot.Counter - 1;

    private void Show(CausalWrite write)
    {
        _shown = _shown.Increment(write.Dot.Node);
        _lastStamp = Math.Max(_lastStamp, write.Copy.Stamp.Counter);
        _copies.Keep(write.Key, write.Copy);
    }

    /// <summary>A write, with what it builds on.</summary>
    /// <param name="Dot">Which write it is: the n-th of which replica.</param>
    /// <param name="After">What the replica that took it knew: all of this comes before it.</param>
    /// <param name="Key">The key.</param>
    /// <param name="Copy">The value, with the stamp by which the last writer wins.</param>
    public sealed partial record CausalWrite(Dot Dot, VersionVector After, string Key, StampedValue Copy)
    {
        /// <summary>Writes it as a picture shows it.</summary>
        public override string ToString() => $"{Key} = {Copy.Value ?? "nothing"}, after {After}";
    }

    /// <summary>A replica sends writes of its own clients to another. It answers <see cref="CausalReceived"/>.</summary>
    /// <param name="Writes">The writes, oldest first.</param>
    public sealed partial record CausalWrites(IReadOnlyList<CausalWrite> Writes)
    {
        /// <summary>Writes it as a picture shows it.</summary>
        public override string ToString() => string.Join("; ", Writes);
    }

    /// <summary>So many of the other's writes, from its first on, are here and shown.</summary>
    internal sealed partial record CausalReceived(long Count)
    {
        public override string ToString() => $"ack {Count}";
    }
}

/// <summary>Options for <see cref="CausalReplica"/>. Turning off either flag breaks causal consistency.</summary>
public sealed partial record CausalOptions
{
    /// <summary>Gets how often unacknowledged writes are resent. Must be positive. Default: 100 ms.</summary>
    public TimeSpan ResendInterval { get; init => field = Require.Positive(value, nameof(ResendInterval)); } = TimeSpan.FromMilliseconds(100);

    /// <summary>
    /// Gets a value indicating whether a replicated write is buffered until its causal dependencies have been applied.
    /// If false, only writes from the same replica stay in order, so a comment can appear before its post. Default:
    /// true.
    /// </summary>
    public bool WaitForDependencies { get; init; } = true;

    /// <summary>
    /// Gets a value indicating whether a write is stamped higher than all that its replica has seen. Without, it is stamped by
    /// the replica's clock, and one that is slow lets a cause beat its effect. Default: true.
    /// </summary>
    public bool StampAboveSeen { get; init; } = true;
}
