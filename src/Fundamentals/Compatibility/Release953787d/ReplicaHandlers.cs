using System.ComponentModel;

namespace Fundamentals.Replication;

/// <summary>The handlers that replicas used to expose. <see cref="Protocol"/> implements them explicitly.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class FormerReplicaHandlers
{
    /// <inheritdoc cref="IStateMachine.Start"/>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public static void Start(this IReplica replica, INode node) => replica.Start(node);

    /// <inheritdoc cref="IStateMachine.Receive"/>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public static void Receive(this IReplica replica, INode node, Message message) => replica.Receive(node, message);

    /// <inheritdoc cref="IStateMachine.TimerFired"/>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public static void TimerFired(this IReplica replica, INode node, object timer) => replica.TimerFired(node, timer);
}
