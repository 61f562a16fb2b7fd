using Fundamentals.Simulator;

namespace Fundamentals.Tests.Simulator.Exploration;

/// <summary>A protocol made of lambdas, which logs what it receives.</summary>
internal sealed class Scripted(Action<Scripted>? start = null, Action<Scripted, Message>? receive = null)
    : Protocol(Peers.None)
{
    public List<string> Log { get; } = [];

    public INode Host => Node;

    public void SendTo(string to, params object[] bodies) => Array.ForEach(bodies, body => Send(to, body));

    public IDisposable SetTimer(int ms, string name, Action? then = null) =>
        After(TimeSpan.FromMilliseconds(ms), name, () =>
        {
            Log.Add(name);
            then?.Invoke();
        });

    protected override void Start() => start?.Invoke(this);

    protected override void Receive(Message message)
    {
        Log.Add($"{message.Body}");
        receive?.Invoke(this, message);
    }
}

/// <summary>Sells one seat, and tells the other replicas afterward.</summary>
internal sealed class SeatReplica(Peers peers) : Protocol(peers)
{
    private bool _isTaken;

    public int Sold { get; private set; }

    public static void Setup(ExplorationWorld world)
    {
        var replicas = world.AddNodes(["paris", "tokyo"], peers => new SeatReplica(peers));
        world.Send("ann", "paris", "book");
        world.Send("bob", "tokyo", "book");
        world.Invariant("the seat is sold at most once", () => replicas.Sum(replica => replica.Sold) <= 1);
        world.Outcome(() => replicas[0].Sold == 1 ? "Ann gets it" : "Bob gets it");
    }

    protected override void Receive(Message message)
    {
        if (message.Body is "book" && !_isTaken)
        {
            Sold++;
            foreach (var peer in Peers)
                Send(peer, "taken");
        }

        _isTaken = true;
    }
}

/// <summary>
/// A protocol drawn from a seed. Its state is a hash of all that it has seen, in order, and decides what it does next,
/// so merging two prefixes that aren't equivalent changes the outcomes.
/// </summary>
internal sealed class Arbitrary(Peers peers, ulong seed) : Protocol(peers)
{
    private int _actionsLeft = 2;
    private IDisposable? _timer;

    public ulong State { get; private set; } = seed;

    public static Action<ExplorationWorld> Setup(ulong seed) => world =>
    {
        string[] names = ["a", "b"];
        world.AddNodes(names, peers => new Arbitrary(peers, seed));
        world.Send("ann", "a", "x");
        world.Send(seed % 2 == 0 ? "ann" : "bob", "b", "y");
        ulong Combined() => world.Machine<Arbitrary>("a").State + (3 * world.Machine<Arbitrary>("b").State);
        world.Invariant("no multiple of 61", () => Combined() % 61 != 0);
        world.AtEnd("no multiple of 7", () => Combined() % 7 != 0);
        world.Outcome(() => $"{Combined() % 3} {world.IsUp("a")} {world.Replies("ann").Count}");
    };

    protected override void Start() => Absorb(Me);

    protected override void Receive(Message message) => Act($"{message.From} {message.Body}");

    private void Absorb(string seen) => State = new RandomStream(State, seen).NextUInt64();

    private void Act(string seen)
    {
        Absorb(seen);
        if (_actionsLeft-- <= 0)
            return;
        switch (State % 6)
        {
            case 0 or 1:
                Send(Peers[0], "same body");
                break;
            case 2 or 3:
                _timer = After(TimeSpan.FromMilliseconds(State / 6 % 3), "tick", () => Act("tick"));
                break;
            case 4:
                _timer?.Dispose();
                break;
            default:
                Send("ann", "reply");
                break;
        }
    }
}
