using Fundamentals.Playground.Page;

namespace Fundamentals.Playground.Clusters;

/// <summary>A system from the chapters: how to build it, the C# that does the same, and what nodes show.</summary>
internal abstract class Cluster
{
    /// <summary>The node name of the failover monitor.</summary>
    public const string Monitor = "monitor";

    /// <summary>The key that the replicated stores hold.</summary>
    public const string CartKey = "cart";

    /// <summary>How long a node waits for other nodes. It's shorter than the client's timeout.</summary>
    protected const int TimeoutMs = 260;

    public static IReadOnlyList<string> Cities { get; } = ["paris", "tokyo", "lima", "oslo", "cairo"];

    /// <summary>Gets the nodes that store data.</summary>
    public abstract IReadOnlyList<string> Nodes { get; }

    public virtual bool HasMonitor => false;

    /// <summary>Gets how long the cluster needs before it can accept its first write.</summary>
    public virtual int StartupMs => 0;

    /// <summary>Gets what the first writes go to, and what later requests can go to: nodes, or a ring's keys.</summary>
    public virtual IReadOnlyList<string> Targets => Nodes;

    public virtual IReadOnlyList<string> InitialWrites => [Nodes[0]];

    /// <summary>Gets C# that does what <see cref="Build"/> does, given <c>sim</c> and <c>nodes</c>.</summary>
    public abstract string Code { get; }

    public abstract ReplicatedStore Build(Simulation sim);

    public abstract NodeSummary Describe(IReplica replica, string node);

    /// <summary>Finds where a request goes.</summary>
    public virtual Route RouteTo(string target) => new(target, $"\"{target}\"", CartKey);

    /// <summary>Makes the value of a key's nth write. The checker relies on these being unique.</summary>
    public virtual string ValueOf(int number) => number == 1 ? "1 book" : $"{number} books";

    /// <summary>Finds the number of the write whose value a text ends with, such as a message's label.</summary>
    public int? VersionIn(string? text)
    {
        var upToDigits = text.AsSpan(0, text.AsSpan().LastIndexOfAnyInRange('0', '9') + 1);
        var digits = upToDigits[(upToDigits.LastIndexOfAnyExceptInRange('0', '9') + 1)..];
        return int.TryParse(digits, provider: null, out var number)
            && text!.EndsWith(ValueOf(number), StringComparison.Ordinal)
                ? number
                : null;
    }

    protected static string CartOf(IReplica replica) => replica.Contents.GetValueOrDefault(CartKey, "nothing");
}

/// <summary>The node that a request goes to, the C# expression for that node, and the key.</summary>
internal sealed record Route(string Node, string NodeCode, string Key);
