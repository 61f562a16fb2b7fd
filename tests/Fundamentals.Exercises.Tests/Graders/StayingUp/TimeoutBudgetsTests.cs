namespace Fundamentals.Exercises.Tests.StayingUp;

public sealed class TimeoutBudgetsTests() : AnswerTests<Func<double, IReadOnlyList<Level>, IEnumerable<double>>>(Chapter13.TimeoutBudgets, cases: 45)
{
    protected override Answers RightAnswers =>
    [
        (budget, levels) => Down(budget, levels, (left, level) => (left - level.Work) / level.Tries),
        Recursive,
        (budget, levels) => Down(budget, levels, (left, level) => (left / level.Tries) - (level.Work / level.Tries)),
        (budget, levels) => Down(budget, levels, (left, level) => (left - level.Work) * (1.0 / level.Tries)),
    ];

    protected override Replies WrongAnswers =>
    [
        ("gives every level the whole budget", (budget, levels) => levels.Select(_ => budget)),
        ("an equal share", (budget, levels) => levels.Select(_ => budget / levels.Count)),
        ("ignores Tries", (budget, levels) => Down(budget, levels, (left, level) => left - level.Work)),
        ("ignores Work", (budget, levels) => Down(budget, levels, (left, level) => left / level.Tries)),
        ("subtracts Work from every attempt", (budget, levels) => Down(budget, levels, (left, level) => (left / level.Tries) - level.Work)),
        ("starts from the whole budget at each level", (budget, levels) => levels.Select(level => Math.Max(0, (budget - level.Work) / level.Tries))),
        ("a negative timeout … expected: [40, 0, 0]", (budget, levels) =>
        {
            var waits = new List<double>();
            foreach (var level in levels)
                waits.Add(budget = (budget - level.Work) / level.Tries);
            return waits;
        }),
        ("rounds the timeouts", (budget, levels) =>
            Down(budget, levels, (left, level) => Math.Floor((left - level.Work) / level.Tries))),
        ("Your function returns the wrong timeouts.", (_, _) => []),
        ("returned null", (_, _) => null!),
        ("wrong timeouts … [279, 249]", (leftMs, levels) =>
            levels.Select(level => Math.Max(0, (leftMs = (leftMs - level.Work) / level.Tries) - 1))),
    ];

    private static IEnumerable<double> Recursive(double left, IReadOnlyList<Level> levels)
    {
        if (levels.Count == 0)
            return [];
        var wait = Math.Max(0, (left - levels[0].Work) / levels[0].Tries);
        return [wait, .. Recursive(wait, [.. levels.Skip(1)])];
    }

    private static IEnumerable<double> Down(double left, IReadOnlyList<Level> levels, Func<double, Level, double> rule)
    {
        foreach (var level in levels)
            yield return left = Math.Max(0, rule(left, level));
    }
}
