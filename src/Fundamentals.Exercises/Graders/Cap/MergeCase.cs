using Fundamentals.Simulator;
using Views = System.Collections.Generic.IReadOnlyDictionary<string, int>;

namespace Fundamentals.Exercises;

/// <summary>Counts to merge: two of them, or those of replicas that send each other copies.</summary>
internal abstract class MergeCase
{
    private static readonly string[] Cities = ["paris", "tokyo", "lima", "oslo", "cairo"];

    /// <summary>Two counts to think about, then gossip, then many drawn.</summary>
    public static IEnumerable<MergeCase> All()
    {
        yield return new TwoCounts(new() { ["paris"] = 3, ["tokyo"] = 1 }, new() { ["paris"] = 2, ["tokyo"] = 4 });
        yield return new TwoCounts(new() { ["paris"] = 3 }, new() { ["tokyo"] = 2 });
        yield return new TwoCounts(new() { ["paris"] = 3, ["tokyo"] = 2 }, new() { ["tokyo"] = 2, ["paris"] = 3 });
        yield return new TwoCounts(new() { ["paris"] = 5, ["tokyo"] = 2 }, new() { ["paris"] = 4 });
        yield return new TwoCounts([], new() { ["lima"] = 1 });
        yield return new TwoCounts(new() { ["lima"] = 1 }, []);
        yield return new TwoCounts([], []);
        for (ulong seed = 1; seed <= 12; seed++)
            yield return new Gossip(seed, Cities[..(2 + (int)(seed % 4))]);

        var random = new RandomStream(203, "counts");
        for (var i = 0; i < 30; i++)
            yield return new TwoCounts(Draw(random), Draw(random));
    }

    /// <summary>Says it all in words.</summary>
    public abstract override string ToString();

    /// <summary>Writes counts, by name. An entry of 0 says the same as none.</summary>
    protected static string Write(Views counts)
    {
        var entries = counts.Where(entry => entry.Value != 0).OrderBy(entry => entry.Key, StringComparer.Ordinal).Select(entry => $"{entry.Key}: {entry.Value}").ToList();
        return entries.Count == 0 ? "{ }" : $"{{ {string.Join(", ", entries)} }}";
    }

    /// <summary>Merges with a function, and writes what came of it; null where the function returned null.</summary>
    public abstract string? TextOf(Func<Views, Views, Views?> merge);

    private static Dictionary<string, int> Draw(RandomStream random) =>
        Cities.Where(_ => random.Chance(0.6)).ToDictionary(city => city, _ => 1 + random.Next(9));

    /// <summary>A single merge.</summary>
    private sealed class TwoCounts(Dictionary<string, int> mine, Dictionary<string, int> theirs) : MergeCase
    {
        public override string ToString() => $"mine = {Write(mine)}, theirs = {Write(theirs)}";

        public override string? TextOf(Func<Views, Views, Views?> merge) => merge(mine, theirs) is { } merged ? Write(merged) : null;
    }
}

/// <summary>
/// Replicas count views while copies of what they know are under way. A copy may arrive late, after newer ones, or twice;
/// in the end the first replica hears of all the others, and all of them of it, and at last some old copies arrive again.
/// </summary>
internal sealed class Gossip : MergeCase
{
    private readonly ulong _seed;
    private readonly IReadOnlyList<string> _replicas;
    private readonly List<Step> _steps = [];

    public Gossip(ulong seed, IReadOnlyList<string> replicas)
    {
        (_seed, _replicas) = (seed, replicas);
        var random = new RandomStream(seed, "gossip");
        var copies = 0;
        for (var i = 0; i < 4 + (2 * replicas.Count); i++)
        {
            var at = random.Pick(replicas);
            switch (copies == 0 ? 0 : random.Next(3))
            {
                case 0:
                    _steps.Add(new Counts(at, 1 + random.Next(5)));
                    _steps.Add(new Copies(++copies, random.Pick(replicas)));
                    break;
                default:
                    _steps.Add(new Arrives(1 + random.Next(copies), at));
                    break;
            }
        }

        var old = copies;
        foreach (var other in replicas.Skip(1))
            _steps.AddRange([new Copies(++copies, other), new Arrives(copies, replicas[0])]);
        _steps.Add(new Copies(++copies, replicas[0]));
        _steps.AddRange(replicas.Skip(1).Select(other => new Arrives(copies, other)));
        for (var i = 0; i < 3; i++)
            _steps.Add(new Arrives(1 + random.Next(old), random.Pick(replicas)));
    }

    public override string ToString() => $"{_replicas.Count} replicas, seed {_seed}: {string.Join("; ", _steps)}";

    public override string? TextOf(Func<Views, Views, Views?> merge)
    {
        var known = _replicas.ToDictionary(replica => replica, Views (_) => new Dictionary<string, int>());
        var copies = new Dictionary<int, Views>();
        foreach (var step in _steps)
        {
            switch (step)
            {
                case Counts(var at, var views):
                    known[at] = new Dictionary<string, int>(known[at]) { [at] = known[at].GetValueOrDefault(at) + views };
                    break;
                case Copies(var number, var of):
                    copies[number] = known[of];
                    break;
                case Arrives(var number, var at) when merge(known[at], copies[number]) is { } merged:
                    known[at] = merged;
                    break;
                default:
                    return null;
            }
        }

        return $"final totals: {string.Join(", ", _replicas.Select(replica => $"{replica} has {known[replica].Values.Sum(views => (long)views)} views"))}";
    }

    private abstract record Step;

    private sealed record Counts(string At, int Views) : Step
    {
        public override string ToString() => $"{At} counts {Views}";
    }

    private sealed record Copies(int Number, string Of) : Step
    {
        public override string ToString() => $"{Of} sends snapshot {Number}";
    }

    private sealed record Arrives(int Number, string At) : Step
    {
        public override string ToString() => $"{At} receives snapshot {Number}";
    }
}
