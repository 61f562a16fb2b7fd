namespace Fundamentals.Checkers;

/// <summary>
/// Checks that all answers could have come from one order of operations that keeps the order of each process; the clock
/// does not matter (Lamport, "How to Make a Multiprocessor Computer That Correctly Executes Multiprocess Programs", IEEE
/// Trans. Computers C-28(9), 1979). Unlike linearizability it must be checked for all keys together: two objects may each be
/// sequentially consistent, and both together not.
/// </summary>
public static class SequentialConsistency
{
    private const long QuickConfigurations = 100_000;
    private const long QuickConfigurationsPerOperation = 50;
    private const long PlainConfigurations = 300;

    /// <summary>
    /// Checks a history. Exponential in the number of processes at worst. For registers to which each value is written once
    /// it takes seconds for 100,000 operations of ordinary stores; for other long histories that are not
    /// linearizable it commonly takes too long: give limits.
    /// </summary>
    /// <param name="history">The history.</param>
    /// <param name="model">How the object behaves when it is used by one client at a time.</param>
    /// <param name="limits">Where to stop searching; by default, nowhere.</param>
    /// <returns>
    /// <see cref="Satisfied"/> with one legal order, <see cref="Violated"/> with an order that gets furthest and the
    /// operations none of which can follow it, or <see cref="Undecided"/>.
    /// </returns>
    /// <exception cref="UnsuitableHistoryException">The model does not know an operation.</exception>
    public static Verdict Check<TState>(History history, IModel<TState> model, CheckLimits? limits = null)
        where TState : notnull
    {
        ArgumentNullException.ThrowIfNull(history);
        ArgumentNullException.ThrowIfNull(model);
        return CheckWithin(new SearchLimit(limits ?? new CheckLimits()), history, model);
    }

    /// <summary>Checks a history as a part of a check that has begun.</summary>
    internal static Verdict CheckWithin<TState>(SearchLimit limit, History history, IModel<TState> model)
        where TState : notnull
    {
        var name = $"sequential {model.Name}";

        // An order that keeps to the clock keeps to each process, too, and is much easier to find; but where there is none, half of a small limit must be left for the others.
        var budget = Math.Max(QuickConfigurations, QuickConfigurationsPerOperation * history.Operations.Length);
        var quick = limit.Share(Math.Min(budget, limit.Left / 2));
        if (Linearizability.CheckParts(history, model, quick) is Satisfied linearizable)
            return linearizable with { Model = name };
        // What each read saw, where that is known, decides long histories; the plain search shows better why a short one has no order.
        var isKnown = model.GetType() == typeof(RegisterModel) && ReadsFromRelation.IsKnownIn(history);
        if (isKnown && !limit.IsShort(history.Operations.Length))
            return CheckByReads(limit, history, name) with { Explored = limit.Explored };
        if (!limit.IsShort(history.Operations.Length) && Refute(limit, history, model, name) is { } refuted)
            return refuted with { Explored = limit.Explored };
        var plain = isKnown ? limit.Share(Math.Min(PlainConfigurations, limit.Left / 2)) : limit;
        var search = new SequentialSearch<System.Collections.Immutable.ImmutableSortedDictionary<string, TState>>(history.Operations, new WholeModel<TState>(model), plain);
        return search.Run() switch
        {
            true => new Satisfied(name, [.. search.Order]) { Explored = limit.Explored },
            null when isKnown && limit.Reached is null => CheckByReads(limit, history, name) with { Explored = limit.Explored },
            null => new Undecided(name, limit.Reached!) { Explored = limit.Explored },
            false => Violation(search, name, limit),
        };
    }

    // The search would have to rule out every interleaving to report what one client's results already show.
    private static Violated? Refute<TState>(SearchLimit limit, History history, IModel<TState> model, string name)
        where TState : notnull => SessionContradiction.Find(history, model, limit)?.ToVerdict(name);

    private static Verdict CheckByReads(SearchLimit limit, History history, string name)
    {
        var reads = ReadsFromRelation.Of(history, name);
        if (reads.ThinAirRead is { } thinAirRead)
            return thinAirRead;
        var verdict = limit.Judge(name, () => new SequentialOrder(reads, limit).Judge(name));

        // Most of what has no order breaks causal convergence, too, which has the better reasons.
        return verdict.IsViolated && CausalConsistency.CheckWithin(limit, history, CausalModel.Convergent) is Violated causal ? causal with { Model = name } : verdict;
    }

    private static Violated Violation<TState>(SequentialSearch<TState> search, string name, SearchLimit limit)
        where TState : notnull
    {
        var blocked = search.Blocked.ToList();
        var what = blocked.Count == 1 ? $"'{blocked[0]}' cannot come next" : $"none of {string.Join(", ", blocked.Select(operation => $"'{operation}'"))} can come next";
        return new Violated(name, $"no total order explains all the results; the longest valid prefix ends in state {search.StateAtBlocked}, and {what}.", [.. blocked])
        {
            Prefix = [.. search.Order],
            Blocked = blocked[0],
            Explored = limit.Explored,
        };
    }
}
