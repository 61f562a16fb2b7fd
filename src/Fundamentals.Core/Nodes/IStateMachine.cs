namespace Fundamentals.Simulator;

/// <summary>
/// The code that runs on one node. It reacts to messages and timers by sending messages and setting timers. It has no
/// clock, threads or I/O of its own, so it can also be tested without a simulation.
/// </summary>
public interface IStateMachine
{
    /// <summary>Called when the node starts, and again after each restart.</summary>
    /// <param name="node">The node that this state machine runs on.</param>
    void Start(INode node)
    {
    }

    /// <summary>Called when a message arrives.</summary>
    /// <param name="node">The node that this state machine runs on.</param>
    /// <param name="message">The message.</param>
    void Receive(INode node, Message message);

    /// <summary>Called when a timer fires.</summary>
    /// <param name="node">The node that this state machine runs on.</param>
    /// <param name="timer">The object that was passed to <see cref="INode.SetTimer"/>, or a union's case.</param>
    void TimerFired(INode node, object timer)
    {
    }
}

/// <summary>A state machine's access to its node: the network, timers, the clock and random numbers.</summary>
public interface INode
{
    /// <summary>Gets the node's name.</summary>
    string Name { get; }

    /// <summary>Gets the time on the node's local clock, which is subject to skew and drift faults.</summary>
    DateTimeOffset Now { get; }

    /// <summary>Gets the node's own seeded random stream. Use it instead of <c>Random.Shared</c>.</summary>
    RandomStream Random { get; }

    /// <summary>Sends a message. The network may delay, duplicate or lose it.</summary>
    /// <param name="to">The name of a node or client.</param>
    /// <param name="body">The message body. Must not be null.</param>
    /// <param name="request">
    /// A request ID from <see cref="NewRequest"/>, which <see cref="Reply"/> copies to the response. Default: 0, for a
    /// one-way message.
    /// </param>
    void Send(string to, object body, long request = 0);

    /// <summary>Returns a unique request ID, for matching responses to a request.</summary>
    long NewRequest();

    /// <summary>Sends a response to a message's sender. A client's call completes with the first response.</summary>
    /// <param name="request">The message to respond to.</param>
    /// <param name="body">The response body. Must not be null.</param>
    void Reply(Message request, object body);

    /// <summary>Sets a timer that fires once. A crash cancels all of the node's timers.</summary>
    /// <param name="after">The delay, measured on the node's local clock. Must not be negative.</param>
    /// <param name="timer">The object to pass to <see cref="IStateMachine.TimerFired"/>.</param>
    /// <returns>A handle that cancels the timer when disposed.</returns>
    IDisposable SetTimer(TimeSpan after, object timer);

    /// <summary>Adds a note about the node's state to the trace, such as <c>leader</c>.</summary>
    /// <param name="state">The text of the note.</param>
    void Note(string state);
}
