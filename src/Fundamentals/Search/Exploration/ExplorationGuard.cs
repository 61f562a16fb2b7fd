namespace Fundamentals.Simulator;

/// <summary>
/// Remembers why a search can't be trusted, even if the protocol swallows the exception. It's the synchronization
/// context during the search, which is how it notices asynchronous work.
/// </summary>
internal sealed class ExplorationGuard : SynchronizationContext
{
    private const string AsyncAdvice =
        "An exploration controls only messages and timers. Write a client that waits for replies as a Protocol, "
        + "and wait with After, Until or Collect instead of await.";

    private readonly int _threadId = Environment.CurrentManagedThreadId;
    private readonly HashSet<Type> _synchronousTypes = [];
    private List<ExploredNode> _previousNodes = [];
    private volatile ExplorationException? _refusal;

    public bool IsOnSearchThread => Environment.CurrentManagedThreadId == _threadId;

    public ExplorationException Refuse(string message) => _refusal ??= new ExplorationException(message);

    public void ThrowIfRefused()
    {
        if (_refusal is { } refusal)
            throw refusal;
    }

    public override void OperationStarted() => Refuse($"The setup or a node started asynchronous work. {AsyncAdvice}");

    public override void Post(SendOrPostCallback d, object? state) => OperationStarted();

    /// <summary>Checks the nodes that the setup function has just added.</summary>
    public void CheckSetup(List<ExploredNode> nodes)
    {
        ThrowIfRefused();
        if (nodes.Count == 0)
            throw Refuse("The setup added no nodes. Call world.AddNode or world.AddNodes in it.");
        for (var i = 0; i < nodes.Count; i++)
        {
            var previous = i < _previousNodes.Count ? _previousNodes[i].Machine : null;
            if (ReferenceEquals(previous, nodes[i].Machine))
            {
                throw Refuse(
                    $"Node {nodes[i].Name} got the same state machine as in the previous replay. Create it inside "
                    + $"the setup: world.AddNode(\"{nodes[i].Name}\", () => new …).");
            }

            if (previous?.GetType() != nodes[i].Machine.GetType())
                RequireSynchronous(nodes[i]);
        }

        _previousNodes = nodes;
    }

    // A task that awaits a real delay may not resume until the search is over, so look for the code instead.
    private void RequireSynchronous(ExploredNode node)
    {
        for (var type = node.Machine.GetType(); type is not null && _synchronousTypes.Add(type); type = type.BaseType)
        {
            if (HasAsyncCode(type))
                throw Refuse($"Node {node.Name} runs {type.Name}, which has an async method or lambda. {AsyncAdvice}");
        }
    }

    private static bool HasAsyncCode(Type type) =>
        typeof(IAsyncStateMachine).IsAssignableFrom(type)
        || Array.Exists(type.GetMethods(CallSites.Declared), RuntimeAsync.Suspends)
        || Array.Exists(type.GetNestedTypes(BindingFlags.NonPublic), HasAsyncCode);
}
