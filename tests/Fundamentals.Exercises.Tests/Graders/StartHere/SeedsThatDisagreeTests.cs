namespace Fundamentals.Exercises.Tests.StartHere;

[Trait("Runs", "InCi")]
public sealed class SeedsThatDisagreeTests() : AnswerTests<Func<Func<ulong, (string Left, string Right)>, int, IEnumerable<ulong>>>(Chapter00.DivergentSeeds, cases: 11)
{
    protected override Answers RightAnswers =>
    [
        Disagreeing,
        (run, count) => Differing(run).Take(count),
        (run, count) => Seeds().Where(seed => run(seed).Left != run(seed).Right && Differ(run, seed)).Take(count),
    ];

    protected override Replies WrongAnswers =>
    [
        ("did not terminate", (run, count) => Seeds().Where(seed => run(seed).Left == "plums").Take(count)),
        ("for which both nodes agree", (run, count) => Seeds().Where(seed => !Differ(run, seed)).Take(count)),
        ("regardless of the result", (_, count) => Seeds().Take(count)),
        ("begins with seed 1", (run, count) => Differing(run).Where(seed => seed > 0).Take(count)),
        ("one too high", (run, count) => Differing(run).Take(count).Select(seed => seed + 1)),
        ("stops looking too early", (run, count) => Seeds().Take(100).Where(seed => Differ(run, seed)).Take(count)),
        ("stops looking too early", (run, count) => Seeds().Take(1000).Where(seed => Differ(run, seed)).Take(count)),
        ("too many seeds", (run, count) => Differing(run).Take(count + 1)),
        ("too many seeds", (run, count) => Differing(run).Take(count).Concat(Seeds().Skip(1_000_000))),
        ("the same seeds in every scenario", (_, count) => new ulong[] { 1, 3, 4, 7, 11 }.Take(count)),
        ("not the first ones", (run, count) => Differing(run).Skip(2).Take(count)),
        ("not in order", (run, count) => Differing(run).Take(count).Reverse()),
        ("returned null", (_, _) => null!),
        ("did not terminate", (run, count) =>
        {
            // It goes on only after a seed that disagrees.
            var found = new List<ulong>();
            for (ulong seed = 0; found.Count < count;)
            {
                if (Differ(run, seed))
                    found.Add(seed++);
            }

            return found;
        }),
    ];

    private static IEnumerable<ulong> Seeds()
    {
        for (ulong seed = 0; ; seed++)
            yield return seed;
    }

    private static IEnumerable<ulong> Differing(Func<ulong, (string Left, string Right)> run) => Seeds().Where(seed => Differ(run, seed));

    private static bool Differ(Func<ulong, (string Left, string Right)> run, ulong seed)
    {
        var (left, right) = run(seed);
        return left != right;
    }

    private static List<ulong> Disagreeing(Func<ulong, (string Left, string Right)> run, int count)
    {
        var found = new List<ulong>();
        for (ulong seed = 0; found.Count < count; seed++)
        {
            var (left, right) = run(seed);
            if (left != right)
                found.Add(seed);
        }

        return found;
    }


}
