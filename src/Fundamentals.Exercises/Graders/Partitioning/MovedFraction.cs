using Fundamentals.Exercises.Checking;

namespace Fundamentals.Exercises;

/// <summary>Exercise 10.2: which part of the keys moves when a node is added.</summary>
internal static class MovedFraction
{
    private static readonly int[] Few = [4, 9, 2, 1];

    public static Exercise<Func<int, bool, double>, (int Nodes, bool OnRing), double> Make() => new(
        "10.2",
        "How many keys move",
        nudge: "On a ring, only the new node gains keys. What share does it end up with? With modulo hashing, "
            + "it's easier to count the keys that stay.",
        idea: "There are nodes + 1 nodes after the change. On a ring, only the new node's fair share moves. With "
            + "modulo hashing, a key stays if hash % nodes equals hash % (nodes + 1). Count the hashes below "
            + "nodes * (nodes + 1) for which that holds.",
        nearly: "Return 1.0 / (nodes + 1) for the ring and nodes / (nodes + 1.0) for modulo hashing. Watch out for "
            + "integer division.")
    {
        Cases = Few.Union(Enumerable.Range(3, 48)).Append(1000).SelectMany(nodes => ((int, bool)[])[(nodes, false), (nodes, true)]),
        Ask = (answer, one, _) => answer(one.Nodes, one.OnRing),
        Right = Law,
        Describe = one => $"nodes = {one.Nodes}, onRing = {(one.OnRing ? "true" : "false")}",
        WhenSolved = "Modulo hashing moves most keys, and it gets worse as the cluster grows. A ring moves only the new "
            + "node's share.",
        WhenWrong = "This is not the expected fraction of keys that move when one node joins.",
        Mistakes =
        [
            new("Your function returns 0, probably because of integer division. Write 1.0 instead of 1.")
                { OnlyWhere = a => a.Is(0) },
            new("Your function swaps the two cases, or returns the fraction that stays. The ring is the one that "
                + "moves few keys.",
                one => Law((one.Nodes, !one.OnRing))),
            new("Your function counts the nodes before the change. Afterwards the keys are shared among nodes + 1 "
                + "nodes.")
                { OnlyWhere = a => a.Is(a.Case.OnRing ? 1.0 / a.Case.Nodes : (a.Case.Nodes - 1.0) / a.Case.Nodes) },
            new("Your function returns a percentage. Return a fraction from 0 to 1.",
                one => 100 * Law(one)),
            new("Your function returns 1. Modulo hashing moves most keys, but not all: a key stays if hash % nodes "
                + "equals hash % (nodes + 1).")
                { OnlyWhere = a => !a.Case.OnRing && a.Is(1) },
            new("Your function keeps only one of every nodes * (nodes + 1) hashes in place. With modulo hashing a "
                + "key stays for more than one remainder: all of 0 to nodes - 1.")
                { OnlyWhere = a => !a.Case.OnRing && a.Is(1 - (1.0 / (a.Case.Nodes * (a.Case.Nodes + 1)))) },
            new("Your function gives the new node half of one node's share, as if it split an average arc in two. "
                + "A random point is more likely to land in a long arc, and on average all nodes + 1 nodes own equal "
                + "shares.")
                { OnlyWhere = a => a.Case.OnRing && a.Is(0.5 / a.Case.Nodes) },
            new("Your function rounds the result. Return the exact fraction.")
                { When = attempts => Enumerable.Range(1, 6).Any(digits => attempts.All(a => a.Is(Math.Round(Law(a.Case), digits)))) },
            new("Your function returns the same for modulo and for the ring. On a ring only the new node gains "
                + "keys, while modulo hashing also moves keys between existing nodes.")
                { When = attempts => attempts.GroupBy(a => a.Case.Nodes).All(Attempts.AreAlike) },
            new("Your function ignores the number of nodes for the ring, for modulo hashing or for both. Return a "
                + "formula in terms of nodes, and check it for integer division.")
                { When = attempts => attempts.GroupBy(a => a.Case.OnRing).Any(Attempts.AreAlike) },
            new("Your results scatter around the expected values, as if they were sampled. Return an exact "
                + "formula, not a measurement.")
                { When = Attempts.LookMeasured },
        ],
    };

    private static double Law((int Nodes, bool OnRing) one) => (one.OnRing ? 1 : one.Nodes) / (one.Nodes + 1.0);
}
