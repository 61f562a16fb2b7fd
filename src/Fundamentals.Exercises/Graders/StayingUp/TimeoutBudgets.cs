using Fundamentals.Exercises.Checking;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises;

/// <summary>Exercise 13.1: dividing a timeout budget along a call chain.</summary>
internal static class TimeoutBudgets
{
    public static Exercise<Func<double, IReadOnlyList<Level>, IEnumerable<double>>, Chain, IReadOnlyList<double>> Make() => new(
        "13.1",
        "Timeout budgets",
        nudge: "How much time does a service have when a request reaches it? How much of that does it need for "
            + "its own work?",
        idea: "Walk down the chain and track the remaining time, starting with the full budget. Each level "
            + "subtracts its Work and divides the rest by its Tries. The result is its per-attempt timeout, "
            + "which is also the next level's budget.",
        nearly: "var remainingMs = budgetMs; foreach (var level in levels) { remainingMs = Math.Max(0, "
            + "(remainingMs - level.Work) / level.Tries); yield return remainingMs; }")
    {
        Cases =
        [
            new(300, [new(20, 1), new(30, 1)]),
            new(300, [new(20, 2), new(20, 1)]),
            new(300, [new(0, 3), new(10, 3), new(5, 1)]),
            new(100, [new(60, 1), new(60, 1), new(10, 1)]),
            new(300, [new(0, 1)]),
            .. Drawn(),
        ],
        Ask = (answer, chain, input) => answer(chain.Budget, input.Lend("levels", chain.Levels)).Listed(),
        Right = chain => chain.Waits((left, level) => (left - level.Work) / level.Tries),
        WhenSolved = "The deepest call times out first, so its caller still has time to fall back. Retries use up "
            + "the budget quickly: with three attempts at each of two levels, the service below them gets at "
            + "most a ninth of it.",
        WhenWrong = "Your function returns the wrong timeouts.",
        Mistakes =
        [
            new("Your function gives every level the whole budget. The page would time out first, and any "
                + "downstream fallback would arrive too late.",
                chain => [.. chain.Levels.Select(_ => chain.Budget)]),
            new("Your function gives each level an equal share. The calls are nested, not sequential, so each "
                + "level gets whatever its caller can spare.",
                chain => [.. chain.Levels.Select(_ => chain.Budget / chain.Levels.Count)]),
            new("Your function ignores Tries. If one attempt can use all the remaining time, there is none for "
                + "a retry. Divide by Tries.",
                chain => chain.Waits((left, level) => left - level.Work)),
            new("Your function ignores Work. A service that waits until its deadline has no time to build its "
                + "own response.",
                chain => chain.Waits((left, level) => left / level.Tries)),
            new("Your function subtracts Work from every attempt. A service does its own work once, so subtract "
                + "first and then divide.",
                chain => chain.Waits((left, level) => (left / level.Tries) - level.Work)),
            new("Your function starts from the whole budget at each level. A service's budget is its caller's "
                + "per-attempt timeout.",
                chain => [.. chain.Levels.Select(level => Math.Max(0, (chain.Budget - level.Work) / level.Tries))]),
            new("Your function returns a negative timeout. Return 0 when the budget is used up.")
                { OnlyWhere = attempt => attempt.HasValue && attempt.Value!.Any(wait => wait < 0) },
            new("Your function rounds the timeouts. Keep the fractions of a millisecond.")
                { OnlyWhere = attempt => IsRounded(attempt.Value, attempt.Right) },
        ],
    };

    // Rounding at each level of a chain adds up to less than two milliseconds.
    private static bool IsRounded(IReadOnlyList<double>? got, IReadOnlyList<double> right) =>
        got?.Count == right.Count && !right.All(double.IsInteger)
        && got.Zip(right, (one, other) => Math.Abs(one - other)).All(error => error < 2);

    private static IEnumerable<Chain> Drawn()
    {
        var random = new RandomStream(1301, "chains");
        for (var i = 0; i < 40; i++)
            yield return new Chain(100 * (1 + random.Next(10)), [.. Enumerable.Range(0, 1 + random.Next(4)).Select(_ => new Level(5 * random.Next(12), 1 + random.Next(3)))]);
    }
}

/// <summary>A service in the call chain of exercise 13.1.</summary>
/// <param name="Work">Its own processing time, in milliseconds. Not negative.</param>
/// <param name="Tries">The maximum number of sequential attempts to call the next service. At least 1.</param>
public sealed record Level(double Work, int Tries);

/// <summary>A page's budget, and the services below it.</summary>
internal sealed record Chain(double Budget, IReadOnlyList<Level> Levels)
{
    /// <summary>Goes down the chain under some rule for what a try may wait, given what is left.</summary>
    public IReadOnlyList<double> Waits(Func<double, Level, double> rule)
    {
        var (left, waits) = (Budget, new List<double>());
        foreach (var level in Levels)
            waits.Add(left = Math.Max(0, rule(left, level)));
        return waits;
    }

    public override string ToString() => $"budget = {Budget}, levels = {Results.WriteList(Levels, level => $"work {level.Work}, tries {level.Tries}")}";
}
