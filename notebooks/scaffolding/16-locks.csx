/// <summary>A database row that grants its lock in turn, and detects deadlocks.</summary>
/// <param name="waitingFor">The row that each transaction waits for, shared by all rows.</param>
class LockedRow(Dictionary<string, LockedRow> waitingFor) : IStateMachine, IHasState
{
    readonly List<Message> requests = []; // The first one holds the lock.

    string? Holder => requests.FirstOrDefault()?.From;

    public NodeState DescribeState() => new(Holder is null ? "unlocked" : $"locked by {Holder}");

    public void Receive(INode node, Message message)
    {
        var oldHolder = Holder;
        if (message.Body is "commit" or "roll back")
            requests.RemoveAll(request => request.From == message.From);
        else
            RequestLock(node, message);

        if (Holder is not null && Holder != oldHolder)
        {
            waitingFor.Remove(Holder);
            node.Reply(requests[0], "locked");
        }
    }

    void RequestLock(INode node, Message request)
    {
        var transaction = request.From;
        if (Holder == transaction)
        {
            node.Reply(request, "locked");
        }
        else if (IsBlockedBy(transaction))
        {
            node.Reply(request, "deadlock");
        }
        else
        {
            requests.Add(request);
            waitingFor[transaction] = this;
        }
    }

    // Follows the chain from this row's holder to the row that it waits for, and so on.
    bool IsBlockedBy(string transaction)
    {
        if (Holder is null)
            return false;
        if (Holder == transaction)
            return true;
        return waitingFor.TryGetValue(Holder, out var next) && next.IsBlockedBy(transaction);
    }
}

/// <summary>A customer's transaction, which locks the rows of the books that she buys.</summary>
class BasketTransaction(Caller app)
{
    readonly List<string> lockedTitles = [];

    /// <summary>The titles that were locked at a commit.</summary>
    public List<string> Bought { get; } = [];

    /// <summary>The number of commits that bought anything.</summary>
    public int CommitCount { get; private set; }

    /// <summary>Waits for a book's lock. In a deadlock, it rolls back and throws.</summary>
    public async Task SelectForUpdate(string title)
    {
        if (await app.Call(RowOf(title), "lock") is "deadlock")
        {
            ReleaseLocks("roll back"); // A retry starts without any locks.
            throw new UnavailableException("Deadlock detected.") { HadNoEffect = true };
        }
        lockedTitles.Add(title);
    }

    /// <summary>Buys the locked books, and releases their locks.</summary>
    public void Commit()
    {
        if (lockedTitles.Count > 0)
            CommitCount++;
        Bought.AddRange(lockedTitles);
        ReleaseLocks("commit");
    }

    void ReleaseLocks(string ending)
    {
        foreach (var title in lockedTitles)
            app.Send(RowOf(title), ending);
        lockedTitles.Clear();
    }

    static string RowOf(string title) => $"row {title}";
}

/// <summary>Adds the rows of one database, each as a node of its own.</summary>
void AddRows(Simulation sim, params string[] names)
{
    Dictionary<string, LockedRow> waitingFor = [];
    sim.AddNodes(names, _ => new LockedRow(waitingFor));
}
