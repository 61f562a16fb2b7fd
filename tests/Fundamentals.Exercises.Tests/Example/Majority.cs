using Fundamentals.Exercises.Checking;

namespace Fundamentals.Exercises.Tests.Example;

/// <summary>Exercise 2.9: the size of a majority.</summary>
internal static class Majority
{
    public static Exercise<Func<int, int>, int, int> Make() => new(
        "2.9",
        "Majority size",
        nudge: "With four replicas, could two separate pairs each make a decision?",
        idea: "A majority is more than half. With an even number of replicas, exactly half is not enough.",
        nearly: "replicas / 2 + 1: integer division rounds down.")
    {
        Cases = Enumerable.Range(1, 30),
        Describe = replicas => $"replicas = {replicas}",
        Ask = (answer, replicas, _) => answer(replicas),
        Right = replicas => (replicas / 2) + 1,
        WhenSolved = "Any two majorities overlap, so at least one replica sees both decisions.",
        WhenWrong = "This is not the smallest number that is more than half of the replicas.",
        Mistakes =
        [
            new("Your function returns half of the replicas. Two halves don't overlap, so they can disagree.",
                replicas => replicas / 2),
            new("Your function requires every replica, so one failure blocks progress. More than half is enough.",
                replicas => replicas),
            new("Your function is right for odd numbers only. Two out of four is not a majority, because the other two could disagree.")
                { OnlyWhere = attempt => attempt.Case % 2 == 0 },
        ],
    };
}
