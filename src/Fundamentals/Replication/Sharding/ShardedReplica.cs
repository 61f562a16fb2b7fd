using System.ComponentModel;

namespace Fundamentals.Replication;

/// <summary>
/// A node of a store whose keys are cut into shards, each on one node; a shard moves to another node while it is read and
/// written. A client may ask any node, which passes the request on to the owner.
/// </summary>
/// <remarks>
/// <para>How a shard moves: the owner sends it in parts, and goes on to serve; what is written meanwhile it sends again, for
/// a bounded number of rounds. The last part is the token, and takes the rest. The owner ceases to be one when it sends it, the next becomes it when it has it, in a new
/// epoch, and a request that comes in between waits for the token.</para>
/// <para>Promises: every history is linearizable, whatever is lost, duplicated, delayed or cut off, whoever crashes, pauses or
/// is slow, and however wrong clocks are. No key ever has two owners. A request at a live node that reaches the owner is
/// answered; any other is refused, or left to its client's deadline. When faults are over, every move that was begun ends,
/// however much is written.</para>
/// <para>Does not promise: answers for a shard whose owner, or next owner once the token is under way, is down or cut off:
/// there is one copy. Anything for a node that loses its memory: shard, epoch and the token have to be on disk. Where to
/// move what: somebody orders it.</para>
/// <para>From: copying while serving, what changes once more, and a short stop for the rest are those of Clark et al., "Live
/// Migration of Virtual Machines" (NSDI 2005, section 3); one owner at a time, and requests that are sent after the owner,
/// as in Adya et al., "Centrifuge: Integrated Lease Management and Partitioning for Cloud Services" (NSDI 2010), there with
/// leases in place of the token.</para>
/// </remarks>
public sealed partial class ShardedReplica : Protocol, IReplica
{
    private readonly ShardedOptions _options;
    private readonly Dictionary<string, ShardView> _views = new(StringComparer.Ordinal);
    private readonly SortedDictionary<string, SortedDictionary<string, string>> _shards = new(StringComparer.Ordinal);
    private readonly SortedDictionary<string, Departure> _departures = new(StringComparer.Ordinal);
    private readonly Dictionary<string, Arrival> _arrivals = new(StringComparer.Ordinal);

    /// <summary>Makes a node that holds nothing.</summary>
    /// <param name="peers">Its name, and those of the other nodes.</param>
    /// <param name="options">The shards and where they are; the same for all nodes.</param>
    public ShardedReplica(Peers peers, ShardedOptions options)
        : base(peers)
    {
        ArgumentNullException.ThrowIfNull(options);
        _options = options;
    }

    /// <inheritdoc/>
    public IReadOnlyDictionary<string, string> Contents => _shards.Values.SelectMany(held => held).ToDictionary(held => held.Key, held => held.Value, StringComparer.Ordinal);

    /// <summary>
    /// Decides how a node handles a request. The owner serves it. Any other node waits for the ownership token if the
    /// request's epoch is newer than its own, and otherwise forwards the request.
    /// </summary>
    /// <param name="shard">The node's view of the shard.</param>
    /// <param name="epoch">The epoch in which the node is the owner, as far as the sender knows; 0 from a client.</param>
    public static Turn RouteRequest(ShardView shard, long epoch)
    {
        if (shard.Owner == shard.Me)
            return Turn.Serve;
        return epoch > shard.Epoch ? Turn.Wait : Turn.Forward;
    }

    /// <summary>Tells whether it is the owner of a key's shard.</summary>
    /// <param name="key">Any key.</param>
    public bool Owns(string key) => ViewOf(_options.ShardOf(key)).Owner == Me;

    /// <summary>What this node knows of a shard.</summary>
    /// <param name="shard">The name of a shard.</param>
    public ShardView ViewOf(string shard) => _views.TryGetValue(shard, out var view) ? view : new ShardView(Me, _options.Placement.NodeFor(shard), 1);

    /// <summary>Starts, and goes on with the moves that a crash has interrupted.</summary>
    protected override void Start()
    {
        foreach (var departure in _departures.Values)
            SendPart(departure);
    }

    /// <inheritdoc/>
    protected override void Receive(Message message)
    {
        switch (message.Body)
        {
            case ReadRequest or WriteRequest or MoveShard when IsNew(message):
                Enter(message);
                break;
            case ForwardedRequest request when IsNew(message):
                Route(message.Request, request);
                break;
            case ForwardedResponse answer:
                Learn(answer.Shard, answer.Owner, answer.Epoch); // It comes too late for the client, and is news all the same.
                break;
            case ShardPart part:
                Take(message, part);
                break;
        }
    }

    /// <summary>
    /// Finds the owner's answer to a client's request, by treating the request as if another node had passed it on. A write
    /// that is refused is in doubt: it may be done, or wait for a token.
    /// </summary>
    private void Enter(Message request) => Collect<ForwardedResponse>(
        [Me],
        new ForwardedRequest(Me, request.Body, Epoch: 0),
        enough: 1,
        again: null,
        _options.Timeout,
        then: answers =>
        {
            var answer = answers[0];
            Learn(answer.Shard, answer.Owner, answer.Epoch);
            Reply(request, answer.Answer);
        },
        otherwise: _ => Reply(request, new Refusal($"{Me} got no response from the owner within {_options.Timeout.TotalMilliseconds} ms", HadNoEffect: request.Body is ReadRequest)));

    private string ShardOf(object request) => request switch
    {
        ReadRequest read => _options.ShardOf(read.Key),
        WriteRequest write => _options.ShardOf(write.Key),
        MoveShard move => move.Shard,
        _ => throw new ArgumentException($"{request} is no request for a shard.", nameof(request)),
    };

    /// <summary>Answers as the owner of an epoch, which may end with what is asked for: an order to move. Or passes the request on, or has it wait.</summary>
    private void Route(long number, ForwardedRequest request)
    {
        var shard = ShardOf(request.Request);
        var view = ViewOf(shard);
        switch (_options.Routing(view, request.Epoch))
        {
            case Turn.Serve:
                Send(request.Entry, new ForwardedResponse(Serve(shard, request.Request), shard, Me, view.Epoch), number);
                break;
            case Turn.Forward:
                Send(view.Owner, request with { Epoch = view.Epoch }, number);
                break;
            default:
                Until(() => _options.Routing(ViewOf(shard), request.Epoch) != Turn.Wait, () => Route(number, request));
                break;
        }
    }

    /// <summary>Does what an owner is asked for.</summary>
    private object Serve(string shard, object request)
    {
        switch (request)
        {
            case ReadRequest read:
                return new ReadAnswer(CopyOf(shard).GetValueOrDefault(read.Key));
            case WriteRequest write:
                CopyOf(shard).Put(write.Key, write.Value);
                if (_options.SendChanges && _departures.TryGetValue(shard, out var leaving))
                    leaving.Changed(write.Key);
                return new WriteAnswer();
            default:
                return Move((MoveShard)request);
        }
    }

    /// <summary>Begins to move a shard, unless that is done or begun.</summary>
    private object Move(MoveShard move)
    {
        if (move.To == Me)
            return new MoveAnswer(IsDone: true);
        if (_departures.TryGetValue(move.Shard, out var begun))
            return begun.To == move.To ? new MoveAnswer(IsDone: false) : new Refusal($"{move.Shard} is on its way to {begun.To}", HadNoEffect: true);
        _departures.Add(move.Shard, new Departure(move.Shard, move.To, ViewOf(move.Shard).Epoch + 1, CopyOf(move.Shard), _options));
        SendNext(_departures[move.Shard]);
        return new MoveAnswer(IsDone: false);
    }

    /// <summary>Sends the next part. With the token goes the shard.</summary>
    private void SendNext(Departure departure)
    {
        departure.Next();
        if (departure.IsSealed && _options.StopBeforeCutover)
            Learn(departure.Shard, departure.To, departure.Epoch);
        SendPart(departure);
    }

    /// <summary>Sends a part until it has arrived: then the next one is due, or the shard is gone.</summary>
    private void SendPart(Departure departure) => departure.Sending = Collect<PartAck>([departure.To], departure.Part, enough: 1, _options.ResendInterval, within: null, then: _ =>
    {
        if (!departure.IsSealed)
        {
            SendNext(departure);
            return;
        }

        _departures.Remove(departure.Shard);
        _shards.Remove(departure.Shard);
        Learn(departure.Shard, departure.To, departure.Epoch);
    });

    /// <summary>Takes a part of an arriving shard; with the token this node becomes the owner, and answers what has waited for it.</summary>
    private void Take(Message message, ShardPart part)
    {
        if (part.Epoch > ViewOf(part.Shard).Epoch || !_options.Deduplicate)
        {
            var arrival = _arrivals.GetValueOrDefault(part.Shard) ?? new Arrival();
            _arrivals[part.Shard] = arrival;
            if (!arrival.Take(part, _options.Deduplicate))
                return;
            if (part.IsLast)
                Own(part, arrival);
        }

        Reply(message, new PartAck(part.Number) { Shard = part.Shard, Epoch = part.Epoch });
    }

    private void Own(ShardPart last, Arrival arrival)
    {
        _arrivals.Remove(last.Shard);
        if (_departures.Remove(last.Shard, out var gone))
            gone.Sending?.Dispose(); // It has come back before this node heard that it had arrived there.
        _shards[last.Shard] = arrival.Contents;
        Learn(last.Shard, Me, last.Epoch);
        Node.Note($"owns {last.Shard}");
        CheckWaits();
    }

    /// <summary>Notes an owner, unless a later one is known.</summary>
    private void Learn(string shard, string owner, long epoch)
    {
        if (epoch > ViewOf(shard).Epoch)
            _views[shard] = new ShardView(Me, owner, epoch);
    }

    private SortedDictionary<string, string> CopyOf(string shard) =>
        _shards.TryGetValue(shard, out var copy) ? copy : _shards[shard] = new(StringComparer.Ordinal);

    /// <summary>A node passes a request on to the owner of its shard. The owner answers the node at which it came in with <see cref="ForwardedResponse"/>.</summary>
    /// <param name="Entry">The node at which it came in.</param>
    /// <param name="Request">A <see cref="ReadRequest"/>, <see cref="WriteRequest"/> or <see cref="MoveShard"/>.</param>
    /// <param name="Epoch">In this epoch whoever gets it is the owner, as far as the sender knows. It grows with every hop; 0 before the first.</param>
    internal sealed partial record ForwardedRequest(string Entry, object Request, long Epoch) : ILabeled
    {
        public string Label => $"forward (epoch {Epoch})";

        public override string ToString() => $"{Request}, epoch {Epoch}";
    }

    /// <summary>Answers <see cref="ForwardedRequest"/>, and tells who the owner is.</summary>
    /// <param name="Answer">What the client is told.</param>
    /// <param name="Shard">The name of the shard.</param>
    /// <param name="Owner">Who has it.</param>
    /// <param name="Epoch">In which epoch.</param>
    internal sealed partial record ForwardedResponse(object Answer, string Shard, string Owner, long Epoch)
    {
        public override string ToString() => $"{Answer}";
    }

    /// <summary>
    /// The owner sends a part of a shard to the next owner, which answers <see cref="PartAck"/>. The last part is the
    /// token: who has sent it is the owner no longer, and who has got it is.
    /// </summary>
    /// <param name="Shard">The name of the shard.</param>
    /// <param name="Epoch">The epoch that begins with the last part.</param>
    /// <param name="Number">From 1, without a gap.</param>
    /// <param name="Entries">Keys and their values, null for one that was deleted.</param>
    /// <param name="IsLast">Whether it is the token.</param>
    public sealed partial record ShardPart(string Shard, long Epoch, int Number, IReadOnlyList<KeyValuePair<string, string?>> Entries, bool IsLast)
        : ILabeled
    {
        string ILabeled.Label => IsLast ? $"part {Number} + token" : $"part {Number}";

        /// <summary>Lists the entries, followed by the token if this is the last part.</summary>
        public override string ToString()
        {
            IEnumerable<string> contents = [.. Entries.Select(entry => $"{entry.Key} = {entry.Value ?? "nothing"}"), .. IsLast ? [$"token (epoch {Epoch})"] : Array.Empty<string>()];
            return string.Join(", ", contents);
        }
    }

    /// <summary>Answers <see cref="ShardPart"/>.</summary>
    internal sealed partial record PartAck(int Number)
    {
        public override string ToString() => $"ack part {Number}";
    }
}

/// <summary>What a node does with a request for a shard.</summary>
public enum Turn
{
    /// <summary>Execute the request locally, because this node owns the shard.</summary>
    Serve,

    /// <summary>Forward the request to the last known owner.</summary>
    Forward,

    /// <summary>Hold the request until the ownership token arrives.</summary>
    Wait,

    /// <summary>The former name of <see cref="Serve"/>.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    Answer = Serve,

    /// <summary>The former name of <see cref="Forward"/>.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    PassOn = Forward,
}

/// <summary>A node's view of who owns a shard. Each migration starts a new epoch, which has one owner.</summary>
/// <param name="Me">This node's name.</param>
/// <param name="Owner">The node that owns the shard in that epoch.</param>
/// <param name="Epoch">The newest epoch that the node knows about. The first epoch is 1.</param>
public readonly record struct ShardView(string Me, string Owner, long Epoch)
{
    /// <summary>Writes it as a person would say it.</summary>
    public override string ToString() => $"{Me} sees {Owner} as the owner in epoch {Epoch}";
}

/// <summary>
/// Somebody who runs the store orders a shard to be moved. Any node takes the order, and answers <see cref="MoveAnswer"/>
/// or <see cref="Refusal"/>. It may be given again and again, until it is done.
/// </summary>
/// <param name="Shard">The name of the shard.</param>
/// <param name="To">The node that is to have it.</param>
public sealed record MoveShard(string Shard, string To)
{
    /// <summary>Writes it as a picture shows it.</summary>
    public override string ToString() => $"move {Shard} to {To}";
}

/// <summary>Answers <see cref="MoveShard"/>.</summary>
/// <param name="IsDone">Whether the shard is there already; if not, it is on its way.</param>
public sealed record MoveAnswer(bool IsDone)
{
    /// <summary>Writes it as a picture shows it.</summary>
    public override string ToString() => IsDone ? "moved" : "moving";
}
