namespace Fundamentals.Faults;

/// <summary>One family of runs, such as every single fault.</summary>
internal abstract class Phase(AimedSearch search)
{
    /// <summary>Gets what a verdict calls its runs, in the plural. Related phases share a name.</summary>
    public abstract string Name { get; }

    public int RunCount { get; private set; }

    /// <summary>Gets whether it left some of its family untried.</summary>
    public bool IsSample { get; protected set; }

    /// <summary>Gets its limit, in runs instead of seconds, so that every machine gives the same verdict.</summary>
    protected abstract int Budget { get; }

    /// <summary>Gets a second limit, for a phase whose runs can be far longer than the others.</summary>
    protected virtual long MaxEvents => long.MaxValue;

    /// <summary>Gets the runs that it makes even if they cost more than a <see cref="SearchScope"/> allows.</summary>
    protected virtual int FewestRuns => 0;

    /// <summary>Gets how many times a <see cref="SearchScope"/>'s budget for one phase it may spend.</summary>
    protected virtual int Shares => 1;

    /// <summary>Gets the events that a scope lets it spend.</summary>
    protected double EventsInScope =>
        (search.Options.Scope?.EventsPerPhase ?? double.PositiveInfinity) * Shares * search.Effort;

    protected AimedSearch Search => search;

    protected TimeScale Scale => search.Scale;

    /// <summary>Gets the budget after the caller's request to look for longer.</summary>
    protected int MaxRuns => (int)Math.Min(Budget * search.Effort, int.MaxValue);

    /// <summary>Runs until a run fails, the budget is spent or nothing is left to try.</summary>
    public void Run()
    {
        var canAffordNoRun = FewestRuns == 0 && search.Baseline.EventCount > EventsInScope;
        if (canAffordNoRun)
            return;
        var costBefore = search.Runs.Runner.Cost;
        foreach (var _ in Trials())
        {
            RunCount++;
            var cost = search.Runs.Runner.Cost - costBefore;
            var isTooCostly = cost > EventsInScope || cost > MaxEvents * search.Effort;
            var isSpent = RunCount > MaxRuns || (isTooCostly && RunCount >= FewestRuns);
            IsSample |= isSpent;
            if (search.Runs.Tally.Failed is not null || isSpent)
                return;
        }
    }

    public static List<T> SampleEvenly<T>(List<T> all, int limit) => all.Count <= limit
        ? all
        : [.. Enumerable.Range(0, limit).Select(index => all[(int)((long)index * all.Count / limit)])];

    /// <summary>Takes one item from each sequence in turn, so that a budget never drops a whole sequence.</summary>
    public static IEnumerable<T> InTurns<T>(IEnumerable<IEnumerable<T>> sequences)
    {
        var waiting = new Queue<IEnumerator<T>>(sequences.Select(sequence => sequence.GetEnumerator()));
        while (waiting.TryDequeue(out var sequence))
        {
            if (!sequence.MoveNext())
                continue;
            yield return sequence.Current;
            waiting.Enqueue(sequence);
        }
    }

    /// <summary>Makes each run only when it's asked for.</summary>
    protected abstract IEnumerable<Trial> Trials();

    /// <summary>Runs each schedule, unless the caller has left out one of its kinds of fault.</summary>
    protected IEnumerable<Trial> TryEach(IEnumerable<ScheduledFault[]> schedules) =>
        schedules.Where(faults => faults.All(search.Options.Allows)).Select(faults => search.Try(faults));

    /// <summary>Keeps every item if there are few enough, and otherwise an evenly spaced sample.</summary>
    protected List<T> AtMost<T>(int count, IEnumerable<T> items)
    {
        var all = items.ToList();
        var limit = (int)(count * search.Effort);
        IsSample |= all.Count > limit;
        return SampleEvenly(all, limit);
    }
}
