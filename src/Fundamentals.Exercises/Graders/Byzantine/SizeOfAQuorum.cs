using Fundamentals.Exercises.Checking;

namespace Fundamentals.Exercises;

/// <summary>Exercise 9.3: how many votes are enough where some lie.</summary>
internal static class SizeOfAQuorum
{
    public static Exercise<Func<int, int, int>, (int Replicas, int Liars), int> Make() => new(
        "9.3",
        "Byzantine quorum size",
        nudge: "Two quorums of 3 out of 4 replicas overlap in at least 2. What is the minimum overlap for quorums "
            + "of q out of n? And how many votes can you count on if the faulty replicas don't respond?",
        idea: "Two quorums of q out of n overlap in at least 2q - n replicas. Find the smallest q for which the "
            + "overlap exceeds faulty, so that it includes an honest replica. If q is greater than replicas - "
            + "faulty, the faulty replicas can block progress by staying silent, so return 0.",
        nearly: "var quorum = (replicas + faulty) / 2 + 1; return quorum <= replicas - faulty ? quorum : 0; "
            + "Integer division rounds down, which is what you want here.")
    {
        Cases = [(4, 1), (3, 1), (3, 0), (5, 1), (7, 2), (6, 2), .. from liars in Enumerable.Range(0, 5) from replicas in Enumerable.Range(Math.Max(1, 2 * liars), 14) select (replicas, liars)],
        Ask = (answer, one, _) => answer(one.Replicas, one.Liars),
        Right = one => Quorum(one) is var quorum && IsReached(one, quorum) ? quorum : 0,
        Describe = one => $"replicas = {one.Replicas}, faulty = {one.Liars}",
        WhenSolved = "The result is 0 whenever a third or more of the replicas are faulty, which is where 3f + 1 comes "
            + "from. With no Byzantine replicas you get the majority quorum from chapter 02.",
        WhenWrong = "Return the smallest size at which any two quorums share an honest replica, or 0 if the honest "
            + "replicas can't form such a quorum.",
        Mistakes =
        [
            new("Your function uses a simple majority. Two majorities may overlap in a single replica, and that "
                + "replica may be faulty.",
                one => (one.Replicas / 2) + 1, one => IsReached(one, (one.Replicas / 2) + 1) ? (one.Replicas / 2) + 1 : 0, one => one.Replicas > 3 * one.Liars ? (one.Replicas / 2) + 1 : 0),
            new("Your function doesn't check whether the quorum is reachable. Faulty replicas may never respond, "
                + "so return 0 if there are too few honest replicas to form a quorum.",
                Quorum),
            new("Your function returns replicas - faulty, which waits for every honest replica. That is often more "
                + "than needed, and the exercise asks for the smallest quorum.",
                one => one.Replicas - one.Liars, one => one.Replicas > 3 * one.Liars ? one.Replicas - one.Liars : 0),
            new("Your function returns 2 * faulty + 1. That is right for exactly 3 * faulty + 1 replicas, but in a "
                + "larger cluster two such quorums may not overlap at all.",
                one => (2 * one.Liars) + 1, one => one.Replicas > 3 * one.Liars ? (2 * one.Liars) + 1 : 0),
            new("Your function allows an overlap that consists entirely of faulty replicas. The overlap must be "
                + "strictly greater than faulty.",
                one => (one.Replicas + one.Liars + 1) / 2, one => IsReached(one, (one.Replicas + one.Liars + 1) / 2) ? (one.Replicas + one.Liars + 1) / 2 : 0,
                one => one.Replicas > 3 * one.Liars ? (one.Replicas + one.Liars + 1) / 2 : 0,
                one => (one.Replicas + one.Liars) / 2, one => IsReached(one, (one.Replicas + one.Liars) / 2) ? (one.Replicas + one.Liars) / 2 : 0,
                one => one.Replicas > 3 * one.Liars ? (one.Replicas + one.Liars) / 2 : 0),
            new("Your function is wrong when replicas equals 3 * faulty. The honest replicas are then one short of "
                + "a quorum, so return 0.")
                { OnlyWhere = attempt => attempt.Case.Replicas == 3 * attempt.Case.Liars },
            new("Your function returns the same number for every input. The quorum size depends on both replicas "
                + "and faulty.")
                { When = Attempts.AreAlike },
        ],
    };

    private static int Quorum((int Replicas, int Liars) one) => ((one.Replicas + one.Liars) / 2) + 1;

    private static bool IsReached((int Replicas, int Liars) one, int quorum) => quorum <= one.Replicas - one.Liars;
}
