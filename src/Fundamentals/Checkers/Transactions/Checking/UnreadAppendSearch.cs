namespace Fundamentals.Transactions;

/// <summary>Decides whether the appends that nobody read can be ordered so that snapshot isolation holds.</summary>
/// <remarks>
/// Two writers of a key must not overlap, and if neither append was read, the graph doesn't say which came first. So
/// we try to schedule all starts and commits, with a lock on each such key. On a deadlock, we choose an order for two
/// of the transactions involved and continue, backtracking if the choices close a cycle. This is exponential at worst,
/// but in recorded histories a deadlock involves only a few neighbors. The other levels need no search, because any
/// topological order of their graph is a valid order for the unread appends.
/// </remarks>
internal sealed class UnreadAppendSearch(DependencyGraph dependencies, SearchLimit limit)
{
    private readonly SnapshotScheduler _scheduler = new(dependencies, limit);

    // For each choice that has been reversed, the earlier choices that ruled out its first order.
    private readonly List<SortedSet<int>?> _reversedBecauseOf = [];

    /// <summary>Returns a cycle if every order has one, or else null. The graph itself must be acyclic.</summary>
    public List<CycleHop>? FindUnavoidableCycle()
    {
        while (_scheduler.RunUntilStuck() is { } waits)
        {
            if (!limit.TryExplore())
                throw new LimitReachedException();
            if (waits.FindIndex(wait => wait.Choice == SnapshotScheduler.Lock) is >= 0 and var i)
            {
                var (holder, waiter) = (waits[i].Hop, waits[(i + 1) % waits.Count].Hop);
                Choose(new(waiter.From, holder.From, holder.Key), reversedBecauseOf: null);
            }
            else if (!Backjump([.. waits.Select(wait => wait.Choice).Where(choice => choice >= 0)]))
            {
                return CycleHop.Untangle([.. waits.Select(wait => wait.Hop).Where(hop => hop.Kind != ArcKinds.Link)]);
            }
        }

        return null;
    }

    /// <summary>Reverses the latest choice to blame for a cycle, and drops the choices made after it.</summary>
    /// <returns>False if both orders have failed for every choice to blame.</returns>
    private bool Backjump(SortedSet<int> culprits)
    {
        while (culprits.Count > 0)
        {
            var latest = culprits.Max;
            var earlierCulprits = _reversedBecauseOf[latest];
            var choice = _scheduler.DropChoicesFrom(latest);
            _reversedBecauseOf.RemoveRange(latest, _reversedBecauseOf.Count - latest);
            culprits.Remove(latest);
            if (earlierCulprits is null)
            {
                Choose(new(choice.Second, choice.First, choice.Key), culprits);
                return true;
            }

            culprits.UnionWith(earlierCulprits);
        }

        return false;
    }

    private void Choose(SnapshotScheduler.Choice choice, SortedSet<int>? reversedBecauseOf)
    {
        _scheduler.AddChoice(choice);
        _reversedBecauseOf.Add(reversedBecauseOf);
    }
}
