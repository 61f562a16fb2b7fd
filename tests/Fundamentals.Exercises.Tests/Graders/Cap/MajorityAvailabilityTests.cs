using Fundamentals.Simulator;

namespace Fundamentals.Exercises.Tests.Cap;

public sealed class MajorityAvailabilityTests() : AnswerTests<Func<IReadOnlyList<int>, double, double>>(Chapter02.MajorityAvailability, cases: 71)
{
    private readonly RandomStream _random = new(7, "requests");

    protected override Answers RightAnswers =>
    [
        Right,
        (sides, cut) =>
        {
            var majority = (sides.Sum() / 2) + 1;
            var refused = 0.0;
            foreach (var side in sides)
                refused += side >= majority ? 0 : side;
            return 1 - (cut * refused / sides.Sum());
        },
    ];

    protected override Replies WrongAnswers =>
    [
        ("returns the failure rate", (sides, cut) => 1 - Right(sides, cut)),
        ("returns a percentage", (sides, cut) => 100 * Right(sides, cut)),
        ("always returns 1", (_, _) => 1),
        ("treats exactly half as a majority", (sides, cut) => While(cut, PartOf(sides, side => 2 * side >= sides.Sum()))),
        ("treats exactly half as a majority", (sides, cut) => While(cut, PartOf(sides, side => side >= sides.Sum() / 2))),
        ("treats exactly half as a majority", (sides, cut) =>
            2 * sides.Max() >= sides.Sum() ? While(cut, (double)sides.Max() / sides.Sum()) : 1 - cut),
        ("lets the largest side continue even without a majority", (sides, cut) => While(cut, (double)sides.Max() / sides.Sum())),
        ("fails every request during the partition", (_, cut) => 1 - cut),
        ("counts every request as successful as soon as one side has a majority", (sides, cut) => sides.Any(side => 2 * side > sides.Sum()) ? 1 : 1 - cut),
        ("an int divided by an int", (sides, cut) =>
        {
            var all = sides.Sum();
            var refused = sides.Where(side => 2 * side > all).Sum() is > 0 and var majority ? all - majority : all;
            return 1 - (cut * (refused / all));
        }),
        ("uses integer division, which truncates", (sides, cut) => While(cut, sides.Where(side => 2 * side > sides.Sum()).Sum() / sides.Sum())),
        ("leaves out the time when the network is healthy", (sides, cut) => sides.Any(side => 2 * side > sides.Sum()) ? Right(sides, cut) : 0),
        ("counts requests as successful when no side has a majority", (sides, cut) => sides.Any(side => 2 * side > sides.Sum()) ? Right(sides, cut) : 1),
        ("uses the number of sides as the number of replicas", (sides, cut) => While(cut, PartOf(sides, side => 2 * side > sides.Count))),
        ("uses the number of sides as the number of replicas", (sides, cut) => While(cut, (double)sides.Where(side => side > sides.Count / 2.0).Sum() / sides.Count)),
        ("rejects requests only on the smallest side", (sides, cut) => 1 - (cut * sides.Min() / sides.Sum())),
        ("weights all sides equally", (sides, cut) => While(cut, sides.Count(side => 2 * side > sides.Sum()) / (double)sides.Count)),
        ("leaves out the time when the network is healthy", (sides, _) => Right(sides, 1)),
        ("leaves out the time when the network is healthy", (sides, cut) => cut * Right(sides, 1)),
        ("swaps the healthy and partitioned periods", (sides, cut) => Right(sides, 1 - cut)),
        ("checks only one or two sides", (sides, cut) => While(cut, 2 * sides[0] > sides.Sum() ? (double)sides[0] / sides.Sum() : 0)),
        ("checks only one or two sides", (sides, cut) => Right([sides[0], sides[1]], cut)),
        ("the same number in every case", (_, _) => 0.9),
        ("is close, but the result looks sampled or rounded", (sides, cut) => Math.Round(Right(sides, cut), 2)),
        ("This is not the fraction of requests that succeed.\n  tried:    sides = [2, 1], partitionedFraction = 0.3\n  expected: 0.9\n  got:      0.97", (sides, cut) => Right(sides, cut * cut)),
        ("did not terminate", (sides, cut) =>
        {
            for (var i = 0; ; i = (i + 1) % sides.Count)
            {
                if (2 * sides[i] > sides.Sum())
                    return Right(sides, cut);
            }
        }),
        ("is close, but the result looks sampled or rounded", Measured),
        ("  got:      NaN", (_, _) => double.NaN),
    ];

    private static double Right(IReadOnlyList<int> sides, double cut) => While(cut, PartOf(sides, side => 2 * side > sides.Sum()));

    private static double PartOf(IReadOnlyList<int> sides, Func<int, bool> isAnswered) => (double)sides.Where(isAnswered).Sum() / sides.Sum();

    private static double While(double cut, double answered) => 1 - cut + (cut * answered);

    private double Measured(IReadOnlyList<int> sides, double cut) => Enumerable.Range(0, 2000).Count(_ => _random.Chance(Right(sides, cut))) / 2000.0;
}
