using Fundamentals.Histories;

namespace Fundamentals.Exercises.Tests.ConsistencyModels;

public sealed class SequentialOnlyTests() : AnswerTests<Func<History>>(Chapter04.SequentialOnly, cases: 3)
{
    private static readonly Operation AnnWrites = Operation.Write("ann", "x", 1, 0, 10);

    protected override Answers RightAnswers => [() => History.Of(AnnWrites, Operation.Read("bob", "x", null, 20, 30))];

    protected override Replies WrongAnswers =>
    [
        ("no operations", () => History.Of()),
        ("was never written", () => History.Of(AnnWrites, Operation.Read("bob", "x", 7, 20, 30))),
        ("its operations overlap", () => History.Of(AnnWrites, Operation.Read("bob", "x", null, 5, 30))),
        ("the real-time order explains", () => History.Of(AnnWrites, Operation.Read("bob", "x", 1, 20, 30))),
        ("not even sequentially consistent", () => History.Of(AnnWrites, Operation.Read("ann", "x", null, 20, 30))),
        ("not the smallest", () => History.Of(AnnWrites, Operation.Read("bob", "x", null, 20, 30), Operation.Read("bob", "x", 1, 40, 50))),
        (
            "each value can be written to a key only once … Your history: ann: write x 1 (0 to 10 ms)",
            () => History.Of(AnnWrites, Operation.Write("bob", "x", 1, 20, 30))),
        ("returned null", () => null!),
    ];
}

public sealed class CausalOnlyTests() : AnswerTests<Func<History>>(Chapter04.CausalOnly, cases: 4)
{
    private static readonly Operation AnnWrites = Operation.Write("ann", "x", 1, 0, 10);
    private static readonly Operation BobWrites = Operation.Write("bob", "x", 2, 0, 10);

    private static readonly Operation[] IndependentReads =
    [
        AnnWrites,
        Operation.Write("bob", "y", 2, 0, 10),
        Operation.Read("cleo", "x", 1, 20, 30),
        Operation.Read("cleo", "y", null, 40, 50),
        Operation.Read("dora", "y", 2, 20, 30),
        Operation.Read("dora", "x", null, 40, 50),
    ];

    protected override Answers RightAnswers => [() => History.Of(IndependentReads)];

    protected override Replies WrongAnswers =>
    [
        ("one order explains all", () => History.Of(AnnWrites, Operation.Read("bob", "x", null, 20, 30))),
        ("goes back in time", () => History.Of(AnnWrites, Operation.Read("bob", "x", 1, 20, 30), Operation.Read("bob", "x", null, 40, 50))),
        ("one changes its mind", () => History.Of(
            AnnWrites,
            BobWrites,
            Operation.Read("cleo", "x", 1, 20, 30),
            Operation.Read("cleo", "x", 2, 40, 50),
            Operation.Read("cleo", "x", 1, 60, 70))),
        ("disagree about which", () => History.Of(
            AnnWrites,
            BobWrites,
            Operation.Read("cleo", "x", 1, 20, 30),
            Operation.Read("cleo", "x", 2, 40, 50),
            Operation.Read("dora", "x", 2, 20, 30),
            Operation.Read("dora", "x", 1, 40, 50))),
        ("misses its cause", () => History.Of(AnnWrites, Operation.Read("ann", "x", null, 20, 30))),
        ("both reads and writes", () => History.Of(
            AnnWrites,
            Operation.Write("bob", "y", 2, 0, 10),
            Operation.Read("ann", "y", null, 20, 30),
            Operation.Read("bob", "x", null, 20, 30))),
        ("not the smallest", () => History.Of([.. IndependentReads, Operation.Read("dora", "x", 1, 60, 70)])),
    ];
}
