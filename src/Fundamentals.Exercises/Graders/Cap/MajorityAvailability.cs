using Fundamentals.Exercises.Checking;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises;

/// <summary>Exercise 2.1: the success rate of a majority-quorum store.</summary>
internal static class MajorityAvailability
{
    public static Exercise<Func<IReadOnlyList<int>, double, double>, Cut, double> Make() => new(
        "2.1",
        "Availability of a majority quorum",
        nudge: "Every request succeeds while the network is healthy. During the partition, which side can still "
            + "form a majority, and what fraction of the requests does it receive?",
        idea: "A majority is more than half of all replicas, including unreachable ones. At most one side has a "
            + "majority, and sometimes none does. That side's share of the requests is its size divided by the "
            + "total number of replicas.",
        nearly: "var total = sides.Sum(); var majority = sides.FirstOrDefault(side => 2 * side > total); The "
            + "success rate is (double)majority / total during the partition and 1 otherwise. Weight these by "
            + "partitionedFraction and 1 - partitionedFraction.")
    {
        Cases =
        [
            new([2, 1], 0.3), new([1, 2], 0.6), new([2, 2], 0.25), new([2, 2, 1], 0.5), new([1, 1, 3], 0.5), new([3], 0.4),
            new([1], 1), new([4, 1], 0), new([1, 4, 1], 1), new([3, 3], 1), new([1, 1, 1, 1, 1], 0.1),
            .. Drawn(),
        ],
        Ask = (answer, one, input) => answer(input.Count(one.Sides), one.Share),
        Right = Answered,
        Describe = one => $"sides = [{string.Join(", ", one.Sides)}], partitionedFraction = {one.Share:0.##}",
        WhenSolved = "Only a side with a majority keeps serving. The other sides reject requests so that they cannot "
            + "diverge, which is the availability cost of consistency.",
        WhenWrong = "This is not the fraction of requests that succeed.",
        Mistakes = Mistakes,
    };

    private static Mistake<Cut, double>[] Mistakes =>
    [
        new("Your function returns the failure rate. Subtract it from 1 to get the success rate.",
            one => 1 - Answered(one)),
        new("Your function returns a percentage. Return a fraction from 0 to 1.",
            one => 100 * Answered(one)),
        new("Your function always returns 1. That describes an AP store. In this store, a side without a "
            + "majority rejects requests.",
            _ => 1),
        new("Your function treats exactly half as a majority. Both halves could then accept writes and "
            + "diverge. Require 2 * side > total.",
            one => Weighed(one, one.ShareOf(side => 2 * side >= one.All)),
            one => Weighed(one, Math.Min(one.ShareOf(side => 2 * side >= one.All), (double)one.Sides.Max() / one.All)),
            one => Weighed(one, one.ShareOf(side => side >= one.All / 2)),
            one => Weighed(one, one.Sides.Any(side => side >= one.All / 2) ? (double)one.Sides.Max() / one.All : 0)),
        new("Your function lets the largest side continue even without a majority. A side needs more than "
            + "half of all replicas, because it cannot tell whether the others can reach each other.",
            one => Weighed(one, (double)one.Sides.Max() / one.All)),
        new("Your function fails every request during the partition. A side with more than half of the "
            + "replicas keeps serving its clients.",
            one => 1 - one.Share),
        new("Your function counts every request as successful as soon as one side has a majority. Requests to "
            + "the other sides still fail. If you already account for that, check for an int divided by an int, "
            + "which truncates.",
            one => Weighed(one, one.Majority > 0 ? 1 : 0)),
        new("Your function uses integer division, which truncates. Write (double)side / total.",
            one => Weighed(one, one.Majority / one.All),
            one => one.Share * (one.Majority / one.All)),
        new("Your function weights all sides equally. Every replica gets the same traffic, so weight each "
            + "side by its size.",
            one => Weighed(one, one.Majority > 0 ? 1.0 / one.Sides.Count : 0)),
        new("Your function leaves out the time when the network is healthy. Every request succeeds then, so "
            + "add 1 - partitionedFraction.",
            one => (double)one.Majority / one.All,
            one => one.Share * one.Majority / one.All,
            one => one.Majority > 0 ? Answered(one) : 0),
        new("Your function counts requests as successful when no side has a majority. In that case, every "
            + "request during the partition fails.",
            one => one.Majority > 0 ? Answered(one) : 1),
        new("Your function uses the number of sides as the number of replicas. Use sides.Sum() instead of "
            + "sides.Count.",
            one => Weighed(one, one.ShareOf(side => 2 * side > one.Sides.Count)),
            one => Weighed(one, (double)one.Sides.Where(side => 2 * side > one.Sides.Count).Sum() / one.Sides.Count)),
        new("Your function rejects requests only on the smallest side. Every side without a majority rejects "
            + "them, and for [2, 2] or [2, 2, 1] that means all sides.",
            one => 1 - (one.Share * one.Sides.Min() / one.All)),
        new("Your function swaps the healthy and partitioned periods. The network is healthy for 1 - "
            + "partitionedFraction of the time.",
            one => Weighed(one with { Share = 1 - one.Share }, (double)one.Majority / one.All),
            one => one.Share),
        new("Your function checks only one or two sides. There can be any number of sides, and any of them "
            + "may hold the majority.",
            one => Weighed(one, 2 * one.Sides[0] > one.All ? (double)one.Sides[0] / one.All : 0),
            one => Weighed(one, 2 * one.Sides[^1] > one.All ? (double)one.Sides[^1] / one.All : 0),
            one => Weighed(one, TwoSides(one)),
            one => one.Sides.Count < 2 ? 1 : Weighed(one, TwoSides(one))),
        new("Your function returns the same number in every case. The result depends on sides and "
            + "partitionedFraction.")
            { When = Attempts.AreAlike },
        new("Your function is close, but the result looks sampled or rounded. Use an exact formula.")
            { When = Attempts.LookMeasured },
    ];

    private static double Answered(Cut one) => Weighed(one, (double)one.Majority / one.All);

    /// <summary>What it comes to if a part of the requests is answered while the network is cut.</summary>
    private static double Weighed(Cut one, double whileCut) => 1 - one.Share + (one.Share * whileCut);

    /// <summary>What is answered while the network is cut, if there were but the first two pieces.</summary>
    private static double TwoSides(Cut one)
    {
        var two = one with { Sides = [one.Sides[0], one.Sides[1]] };
        return (double)two.Majority / two.All;
    }

    private static IEnumerable<Cut> Drawn()
    {
        var random = new RandomStream(201, "cuts");
        for (var i = 0; i < 60; i++)
            yield return new Cut([.. Enumerable.Range(0, 1 + random.Next(5)).Select(_ => 1 + random.Next(6))], random.Next(101) / 100.0);
    }

    internal sealed record Cut(IReadOnlyList<int> Sides, double Share)
    {
        public int All => Sides.Sum();

        /// <summary>Gets the size of the piece with more than half of all replicas, or 0.</summary>
        public int Majority => Sides.FirstOrDefault(side => 2 * side > All);

        /// <summary>Which part of the replicas is in pieces of some kind.</summary>
        public double ShareOf(Func<int, bool> isAnswered) => (double)Sides.Where(isAnswered).Sum() / All;
    }
}
