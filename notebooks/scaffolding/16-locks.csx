// A row that grants its lock in turn and detects deadlocks, and a transaction.
class LockedRow(Dictionary<string, LockedRow> waitingFor) : IStateMachine, IHasState
{
    readonly List<Message> queue = []; // The first request holds the lock.
    string? Holder => queue.FirstOrDefault()?.From;
    bool IsBlockedBy(string who) => Holder == who
        || (waitingFor.TryGetValue(Holder ?? "", out var next) && next.IsBlockedBy(who));
    public NodeState DescribeState() => new(Holder is null ? "unlocked" : $"locked by {Holder}");
    public void Receive(INode node, Message message)
    {
        var (holder, who) = (Holder, message.From);
        if (message.Body is "commit" or "roll back")
            queue.RemoveAll(request => request.From == who);
        else if (IsBlockedBy(who))
            node.Reply(message, holder == who ? "locked" : "deadlock");
        else
        {
            queue.Add(message);
            waitingFor[who] = this;
        }
        if (Holder == holder || Holder is null)
            return;
        waitingFor.Remove(Holder);
        node.Reply(queue[0], "locked");
    }
}

class BasketTransaction(Caller app)
{
    readonly List<string> locked = [];
    public async Task SelectForUpdate(string title)
    {
        if (await app.Call($"row {title}", "lock") is "deadlock")
        {
            End("roll back"); // A retry starts without any locks.
            throw new UnavailableException("Deadlock detected.") { HadNoEffect = true };
        }
        locked.Add($"row {title}");
    }
    public List<string> Bought { get; } = [];
    public int CommitCount { get; private set; }
    public void Commit()
    {
        CommitCount += locked.Count > 0 ? 1 : 0;
        Bought.AddRange(locked.Select(row => row["row ".Length..]));
        End("commit");
    }
    void End(string how)
    {
        locked.ForEach(row => app.Send(row, how));
        locked.Clear();
    }
}

void AddRows(Simulation sim, params string[] names)
{
    Dictionary<string, LockedRow> waitingFor = []; // The database looks for cycles in this.
    sim.AddNodes(names, _ => new LockedRow(waitingFor));
}
