using System.Numerics;

namespace Fundamentals.Exercises.Tests.Byzantine;

public sealed class SizeOfAQuorumTests() : AnswerTests<Func<int, int, int>>(Chapter09.QuorumSize, cases: 76)
{
    protected override Answers RightAnswers =>
    [
        (replicas, liars) => ((replicas + liars) / 2) + 1 is var quorum && quorum <= replicas - liars ? quorum : 0,
        (replicas, liars) => Enumerable.Range(1, replicas - liars).FirstOrDefault(quorum => (2 * quorum) - replicas > liars),
        (replicas, liars) => replicas > 3 * liars ? (int)Math.Ceiling((replicas + liars + 1) / 2.0) : 0,
    ];

    protected override Replies WrongAnswers =>
    [
        ("uses a simple majority", (replicas, _) => (replicas / 2) + 1),
        ("uses a simple majority", (replicas, liars) => replicas > 3 * liars ? (replicas / 2) + 1 : 0),
        ("whether the quorum is reachable", (replicas, liars) => ((replicas + liars) / 2) + 1),
        ("often more than needed", (replicas, liars) => replicas > 3 * liars ? replicas - liars : 0),
        ("may not overlap at all", (replicas, liars) => replicas > 3 * liars ? (2 * liars) + 1 : 0),
        ("entirely of faulty replicas", (replicas, liars) => replicas > 3 * liars ? (replicas + liars + 1) / 2 : 0),
        ("entirely of faulty replicas", (replicas, liars) => (replicas + liars) / 2),
        ("the same number for every input", (_, _) => 3),
        ("replicas equals 3 * faulty … tried:    replicas = 3, faulty = 1", (replicas, liars) => replicas >= 3 * liars ? ((replicas + liars) / 2) + 1 : 0),
        ("or 0 if the honest replicas can't form such a quorum.\n  tried:    replicas = 4, faulty = 1\n  expected: 3\n  got:      4", (replicas, liars) => replicas - (liars / 2)),
    ];

    /// <summary>The rule is compared with what it says: all pairs of sets of so many replicas.</summary>
    [Theory]
    [InlineData(4, 1, 3)]
    [InlineData(5, 1, 4)]
    [InlineData(7, 2, 5)]
    [InlineData(6, 1, 4)]
    public void Solution_AnyTwoQuorumsShareAnHonestReplica(int replicas, int liars, int quorum)
    {
        int MinShared(int size)
        {
            uint[] sets = [.. Enumerable.Range(0, 1 << replicas).Select(set => (uint)set).Where(set => BitOperations.PopCount(set) == size)];
            return sets.Min(one => sets.Min(other => BitOperations.PopCount(one & other)));
        }

        Assert.True(MinShared(quorum) > liars);
        Assert.False(MinShared(quorum - 1) > liars);
        Assert.Equal(quorum, RightAnswers[0](replicas, liars));
    }
}
