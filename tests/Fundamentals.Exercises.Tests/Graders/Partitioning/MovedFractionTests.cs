using Fundamentals.Partitioning;

namespace Fundamentals.Exercises.Tests.Partitioning;

public sealed class MovedFractionTests() : AnswerTests<Func<int, bool, double>>(Chapter10.HowMuchMoves, cases: 102)
{
    protected override Answers RightAnswers =>
    [
        (nodes, onRing) => onRing ? 1.0 / (nodes + 1) : nodes / (nodes + 1.0),
        (nodes, onRing) => onRing
            ? (double)(1m / (nodes + 1))
            : Enumerable.Range(0, nodes * (nodes + 1)).Average(hash => hash % nodes == hash % (nodes + 1) ? 0.0 : 1.0),
    ];

    protected override Replies WrongAnswers =>
    [
        ("swaps the two cases", (nodes, onRing) => onRing ? nodes / (nodes + 1.0) : 1.0 / (nodes + 1)),
        ("integer division", (nodes, onRing) => onRing ? 1 / (nodes + 1) : nodes / (nodes + 1)),
        ("integer division", (nodes, onRing) => onRing ? 1.0 / (nodes + 1) : nodes / (nodes + 1)),
        ("counts the nodes before", (nodes, onRing) => onRing ? 1.0 / nodes : (nodes - 1.0) / nodes),
        ("counts the nodes before", (nodes, onRing) => onRing ? 1.0 / nodes : nodes / (nodes + 1.0)),
        ("returns a percentage", (nodes, onRing) => 100 * (onRing ? 1.0 / (nodes + 1) : nodes / (nodes + 1.0))),
        ("but not all", (nodes, onRing) => onRing ? 1.0 / (nodes + 1) : 1),
        ("the same for modulo and for the ring", (nodes, _) => 1.0 / (nodes + 1)),
        ("the same for modulo and for the ring", (_, _) => 0.8),
        ("a formula in terms of nodes", (_, onRing) => onRing ? 0.2 : 0.8045),
        ("Your function rounds", (nodes, onRing) => Math.Round(onRing ? 1.0 / (nodes + 1) : nodes / (nodes + 1.0), 2)),
        ("half of one node's share", (nodes, onRing) => onRing ? 0.5 / nodes : nodes / (nodes + 1.0)),
        ("a formula in terms of nodes", (nodes, onRing) => onRing ? 1.0 / (nodes + 1) : 0.5),
        ("stays for more than one remainder", (nodes, onRing) => onRing ? 1.0 / (nodes + 1) : 1 - (1.0 / (nodes * (nodes + 1)))),
        ("This is not the expected fraction of keys that move when one node joins.\n  tried:    nodes = 4, onRing = false\n  expected: 0.8\n  got:      0.666667", (nodes, onRing) => onRing ? 1.0 / (nodes + 1) : nodes / (nodes + 2.0)),
        ("not a measurement", (nodes, onRing) => onRing ? 1.0 / (nodes + 1) : Measured(nodes)),
    ];

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Solution_AgreesWithWhatPartitionersDo(bool onRing)
    {
        const int nodes = 4;
        var names = Keys.Numbered("node-", nodes + 1);
        IPartitioner Make(int count) => onRing
            ? ConsistentHashRing.Of(names.Take(count), new RingOptions { VirtualNodes = 1000 })
            : ModuloPartitioner.Of([.. names.Take(count)]);

        var measured = Movement.Between(Make(nodes), Make(nodes + 1), Keys.Numbered("user-", 100_000)).Fraction;

        Assert.Equal(onRing ? 0.2 : 0.8, measured, 0.02);
    }

    private static double Measured(int nodes)
    {
        var before = ModuloPartitioner.Of([.. Keys.Numbered("node-", nodes)]);
        return Movement.Between(before, before.Add("new"), Keys.Numbered("user-", 500)).Fraction;
    }
}
