namespace Fundamentals.Faults;

/// <summary>Injects faults into nodes and the network. The trace records when each fault begins and ends.</summary>
/// <remarks>
/// Each method that starts a fault returns an <see cref="IDisposable"/>, which ends only that fault. Faults can
/// overlap, and a link or node recovers when the last fault affecting it ends. Groups can include clients, and a
/// partition or hold affects only the clients that it names, and those whose <c>Home</c> it names.
/// </remarks>
public abstract class FaultInjector
{
    /// <summary>Gets the active faults, oldest first.</summary>
    public abstract IReadOnlyList<Fault> Active { get; }

    /// <summary>Gets every fault so far with its start time and duration, as a schedule that can be replayed.</summary>
    public abstract FaultSchedule Schedule { get; }

    /// <summary>
    /// Partitions the network between two groups, in both directions. A message is lost if the partition is active when
    /// it is sent or when it would arrive. Timers and clocks keep running.
    /// </summary>
    /// <param name="group">The nodes or clients on one side.</param>
    /// <param name="others">The nodes or clients on the other side. Those in neither group aren't affected.</param>
    /// <exception cref="ArgumentException">A name is unknown or in both groups, or a group is empty.</exception>
    public IDisposable Partition(IEnumerable<string> group, IEnumerable<string> others) => Begin(Fault.Partition(group, others));

    /// <summary>Partitions the network between two nodes or clients, in both directions.</summary>
    /// <inheritdoc cref="Partition(IEnumerable{string}, IEnumerable{string})"/>
    public IDisposable Partition(string group, string others) => Partition([group], [others]);

    /// <summary>
    /// Creates an asymmetric partition, which drops messages from one group to another but not in the opposite
    /// direction. Messages in flight are treated as in a two-way partition.
    /// </summary>
    /// <param name="from">The nodes or clients whose messages are dropped.</param>
    /// <param name="to">The nodes or clients that they can't reach.</param>
    /// <exception cref="ArgumentException">A name is unknown or in both groups, or a group is empty.</exception>
    public IDisposable PartitionOneWay(IEnumerable<string> from, IEnumerable<string> to) => Begin(Fault.PartitionOneWay(from, to));

    /// <summary>Drops messages from one node or client to another, but not in the opposite direction.</summary>
    /// <inheritdoc cref="PartitionOneWay(IEnumerable{string}, IEnumerable{string})"/>
    public IDisposable PartitionOneWay(string from, string to) => PartitionOneWay([from], [to]);

    /// <summary>
    /// Partitions a node from all other nodes. A client stays on the side of its <c>Home</c>, or reaches
    /// every node if it has none.
    /// </summary>
    /// <param name="node">The node.</param>
    /// <exception cref="ArgumentException">There is no such node.</exception>
    public IDisposable Isolate(string node) => Begin(Fault.Isolate(node));

    /// <summary>Ends every partition and isolation. Messages that were dropped aren't redelivered.</summary>
    public abstract void Heal();

    /// <summary>
    /// Holds messages between two groups in both directions, including those already in flight. They are delivered when
    /// the hold ends, on each link in the order they would have arrived.
    /// </summary>
    /// <param name="group">The nodes or clients on one side.</param>
    /// <param name="others">The nodes or clients on the other side.</param>
    /// <exception cref="ArgumentException">A name is unknown or in both groups, or a group is empty.</exception>
    public IDisposable Hold(IEnumerable<string> group, IEnumerable<string> others) => Begin(Fault.Hold(group, others));

    /// <summary>Holds messages between two nodes or clients, in both directions, until the fault ends.</summary>
    /// <inheritdoc cref="Hold(IEnumerable{string}, IEnumerable{string})"/>
    public IDisposable Hold(string group, string others) => Hold([group], [others]);

    /// <summary>
    /// Ends every hold. Held messages are delivered immediately and in order, unless a partition now blocks them.
    /// </summary>
    public abstract void Release();

    /// <summary>
    /// Crashes a node and cancels its timers. Messages that arrive while it is down are lost, but those it has already
    /// sent still arrive. When the fault ends, a service starts afresh, unless it's durable. A state machine restarts
    /// with its fields, so to wipe them, call <see cref="Restart"/> with <c>loseMemory</c>.
    /// </summary>
    /// <param name="node">The node.</param>
    /// <exception cref="ArgumentException">There is no such node.</exception>
    public IDisposable Crash(string node) => Begin(Fault.Crash(node));

    /// <summary>
    /// Restarts a node, crashing it first if it is up. It runs its Start method or startup again, and isn't paused.
    /// </summary>
    /// <param name="node">The node.</param>
    /// <param name="loseMemory">
    /// Whether to replace the state machine with a new one from the factory passed to
    /// <c>Simulation.AddNode</c>. That also happens if one of the node's crashes loses its memory.
    /// </param>
    /// <exception cref="ArgumentException">
    /// There is no such node, or <paramref name="loseMemory"/> is true and the node was added without a factory.
    /// </exception>
    public abstract void Restart(string node, bool loseMemory = false);

    /// <summary>
    /// Freezes a node without it noticing, like a long garbage collection pause. Its messages and timers are buffered,
    /// and handled in order when the pause ends.
    /// </summary>
    /// <param name="node">The node.</param>
    /// <exception cref="ArgumentException">There is no such node.</exception>
    public IDisposable Pause(string node) => Begin(Fault.Pause(node));

    /// <summary>Ends every pause of a node.</summary>
    /// <param name="node">The node.</param>
    /// <exception cref="ArgumentException">There is no such node.</exception>
    public abstract void Resume(string node);

    /// <summary>
    /// Multiplies the latency of messages sent to or from a node from now on. Between two slow nodes, both factors
    /// apply. Timers and messages already in flight aren't affected.
    /// </summary>
    /// <param name="node">The node.</param>
    /// <param name="factor">The multiplier. Must be positive: 10 makes messages take ten times as long.</param>
    /// <exception cref="ArgumentException">There is no such node, or the factor is not a positive number.</exception>
    public IDisposable Slow(string node, double factor) => Begin(Fault.Slow(node, factor));

    /// <summary>
    /// Offsets a node's clock until the fault ends. This changes only <see cref="INode.Now"/>, not timers or messages.
    /// </summary>
    /// <param name="node">The node.</param>
    /// <param name="offset">How far ahead the clock is, or behind if negative.</param>
    /// <exception cref="ArgumentException">There is no such node.</exception>
    public IDisposable Skew(string node, TimeSpan offset) => Begin(Fault.Skew(node, offset));

    /// <summary>
    /// Makes a node's clock run fast or slow until the fault ends. The accumulated error remains afterwards. Timers set
    /// during the fault run at the drifting rate, while earlier timers and messages aren't affected.
    /// </summary>
    /// <param name="node">The node.</param>
    /// <param name="rate">
    /// The drift rate, above -1 and at most 1: 0.001 gains 1 ms per second. Real clocks stay below 0.0002.
    /// </param>
    /// <exception cref="ArgumentException">There is no such node, or the rate is out of range.</exception>
    public IDisposable Drift(string node, double rate) => Begin(Fault.Drift(node, rate));

    /// <summary>
    /// Duplicates every message sent to or from a node from now on, including its clients' messages. A duplicate still
    /// arrives after the fault has ended, and doesn't hold up later messages, even on an in-order link.
    /// </summary>
    /// <param name="node">The node.</param>
    /// <param name="delay">How long after the original the duplicate arrives.</param>
    /// <exception cref="ArgumentException">There is no such node, or the delay is negative.</exception>
    public IDisposable Duplicate(string node, TimeSpan delay) => Begin(Fault.Duplicate(node, delay));

    /// <summary>
    /// Makes a node refuse the calls that users and services make from now on, as during a deployment. They have no
    /// effect, and throw an <c>UnavailableException</c> after a round trip. The node's jobs and its other
    /// messages go on, unless you also <see cref="Crash"/> it.
    /// </summary>
    /// <param name="node">The node.</param>
    /// <param name="status">What an HttpClient gets, from 400 to 599. Default: a refused connection.</param>
    /// <param name="maxRequests">Ends the fault once it has refused this many. Default: no limit.</param>
    /// <exception cref="ArgumentException">There is no such node, or a number is out of range.</exception>
    public IDisposable Refuse(string node, int? status = null, int? maxRequests = null) =>
        Begin(Fault.Refuse(node, status, maxRequests));

    /// <summary>Ends every active fault.</summary>
    public abstract void EndAll();

    /// <summary>Injects a fault now.</summary>
    /// <param name="fault">The fault.</param>
    /// <returns>A handle that ends the fault when disposed.</returns>
    /// <exception cref="ArgumentException">
    /// A name is unknown, a node fault names a client, or a node that was added without a factory would lose its
    /// memory.
    /// </exception>
    public abstract IDisposable Begin(Fault fault);
}
