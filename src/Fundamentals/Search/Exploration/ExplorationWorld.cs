using System.Collections;

namespace Fundamentals.Simulator;

/// <summary>The nodes, client requests and properties of one replay. A setup function fills it in.</summary>
public sealed class ExplorationWorld
{
    private readonly Execution _execution;

    internal ExplorationWorld(Execution execution) => _execution = execution;

    /// <summary>Adds a node and returns its state machine.</summary>
    /// <typeparam name="T">The protocol.</typeparam>
    /// <param name="name">A name that no other node or client has.</param>
    /// <param name="machine">Creates the state machine, now and after each restart without memory.</param>
    public T AddNode<T>(string name, Func<T> machine)
        where T : class, IStateMachine
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(name);
        ArgumentNullException.ThrowIfNull(machine);
        return (T)_execution.AddNode(name, machine);
    }

    /// <summary>
    /// Adds nodes that run a protocol together, and returns their state machines in the same order. The list follows
    /// restarts, so it always holds the current ones.
    /// </summary>
    /// <typeparam name="T">The protocol.</typeparam>
    /// <param name="names">Names that no other node or client has.</param>
    /// <param name="machine">Creates a state machine, now and after each restart without memory.</param>
    public IReadOnlyList<T> AddNodes<T>(IReadOnlyCollection<string> names, Func<Peers, T> machine)
        where T : class, IStateMachine
    {
        ArgumentNullException.ThrowIfNull(names);
        ArgumentNullException.ThrowIfNull(machine);
        string[] all = [.. names];
        for (var i = 0; i < all.Length; i++)
        {
            string[] others = [.. all.AsSpan(0, i), .. all.AsSpan(i + 1)];
            var peers = new Peers(all[i], others);
            AddNode(all[i], () => machine(peers));
        }

        return new CurrentMachines<T>(Array.ConvertAll(all, _execution.FindNode));
    }

    /// <summary>
    /// Adds a client request, which can arrive at any step after that client's earlier requests. The network never
    /// loses or duplicates it, but a node that is down misses it.
    /// </summary>
    /// <param name="client">The client's name, which must not be a node's.</param>
    /// <param name="to">A node that has already been added.</param>
    /// <param name="body">The request.</param>
    public void Send(string client, string to, object body)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(client);
        ArgumentNullException.ThrowIfNull(to);
        Message.RequireBody(body);
        _execution.AddRequest(client, to, body);
    }

    /// <summary>Adds a property that must hold at the start and after every step.</summary>
    /// <param name="name">What must be true, such as "the seat is sold at most once".</param>
    /// <param name="holds">Checks it, without changing anything.</param>
    public void Invariant(string name, Func<bool> holds) => AddProperty(name, holds, isInvariant: true);

    /// <summary>Adds a property that must hold whenever no message, timer or restart is pending.</summary>
    /// <param name="name">What must be true, such as "the replicas converge".</param>
    /// <param name="holds">Checks it, without changing anything.</param>
    public void AtEnd(string name, Func<bool> holds) => AddProperty(name, holds, isInvariant: false);

    /// <summary>Says how to label each ending for <see cref="ExplorationResult.Outcomes"/>. Call it once.</summary>
    /// <param name="label">Returns a label such as "committed", without changing anything.</param>
    public void Outcome(Func<string> label)
    {
        ArgumentNullException.ThrowIfNull(label);
        _execution.RequireSetup(nameof(Outcome));
        _execution.Properties.SetOutcome(label);
    }

    /// <summary>Returns the bodies that nodes have sent to a client so far, in the order of its requests.</summary>
    /// <param name="client">A name that was passed to <see cref="Send"/>.</param>
    public IReadOnlyList<object> Replies(string client) => _execution.FindClient(client).Replies();

    /// <summary>Returns whether a node is running.</summary>
    /// <param name="name">The node's name.</param>
    public bool IsUp(string name) => _execution.FindNode(name).IsUp;

    /// <summary>Returns a node's current state machine, which a restart without memory replaces.</summary>
    /// <typeparam name="T">The protocol.</typeparam>
    /// <param name="name">The node's name.</param>
    public T Machine<T>(string name)
        where T : class, IStateMachine => (T)_execution.FindNode(name).Machine;

    private void AddProperty(string name, Func<bool> holds, bool isInvariant)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(name);
        ArgumentNullException.ThrowIfNull(holds);
        _execution.RequireSetup(isInvariant ? nameof(Invariant) : nameof(AtEnd));
        _execution.Properties.Add(name, holds, isInvariant);
    }

    private sealed class CurrentMachines<T>(ExploredNode[] nodes) : IReadOnlyList<T>
    {
        public int Count => nodes.Length;

        public T this[int index] => (T)nodes[index].Machine;

        public IEnumerator<T> GetEnumerator() => nodes.Select(node => (T)node.Machine).GetEnumerator();

        IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();
    }
}
