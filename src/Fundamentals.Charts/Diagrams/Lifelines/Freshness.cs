using Fundamentals.Simulator;

namespace Fundamentals.Charts.Diagrams;

/// <summary>A stretch of time.</summary>
/// <remarks>It's a class, because compiling LINQ for each struct slows down the first drawing.</remarks>
internal sealed record Period(TimeSpan From, TimeSpan To);

/// <summary>When each replica of a run was out of date, and where replicas differ. It compares data, key by key.</summary>
internal sealed class Freshness
{
    private readonly List<KeyHistory> _keys;

    public Freshness(Trace trace, StoreCalls calls) => _keys =
    [
        .. (trace.StateLog?.Copies ?? []).GroupBy(change => change.Key)
            .Select(changes => new KeyHistory([.. changes], trace.Whole, calls)),
    ];

    /// <summary>Lists the periods in which any of a node's keys was out of date, in order and without overlaps.</summary>
    public List<Period> StalePeriods(string node)
    {
        List<Period> merged = [];
        var periods = _keys.SelectMany(key => key.StalePeriods(node)).ToList();
        periods.Sort((one, other) => one.From.CompareTo(other.From));
        foreach (var period in periods)
        {
            if (merged is [.., var last] && period.From <= last.To)
                merged[^1] = period.To > last.To ? last with { To = period.To } : last;
            else
                merged.Add(period);
        }

        return merged;
    }

    /// <summary>Says whether only one replica ever held a value, and it describes all its data by that value.</summary>
    public bool IsOnlyCopy(string value) => _keys.Find(key => key.Key is null)?.CountHolders(value) == 1;

    /// <summary>Describes the first key on which some nodes differ at a time, or returns null if they agree.</summary>
    /// <returns>The sentence, which counts as harm if the copies conflict, so that neither is just behind.</returns>
    public Explanation? DifferenceAt(TimeSpan time, List<string> nodes)
    {
        var differing = _keys.FindAll(key => key.CopiesAt(time, nodes).DistinctBy(copy => copy.Value).Skip(1).Any());
        if (differing is not [var history, ..])
            return null;
        var copies = history.CopiesAt(time, nodes);
        var groups = copies.GroupBy(copy => copy.Value).Select(same =>
            Words.List([.. same.Select(copy => Words.Name(copy.Node))])
            + $" {(same.Skip(1).Any() ? "hold" : "holds")} {Describe(same.Key)}");
        var more = differing.Count > 1 ? $" They differ on {Numbers.Of(differing.Count - 1, "more key")} too." : "";
        var current = copies.Where(copy => copy.Value is not null && !history.IsStale(copy.Node, time))
            .DistinctBy(copy => copy.Value);
        var text = $"At {Words.Time(time)}, {string.Join(", but ", groups)}.{more}";
        return new(text, IsHarm: history.Key is null && current.Skip(1).Any());

        string Describe(string? value) => (history.Key, value) switch
        {
            (null, null) => "nothing",
            (null, _) => $"“{Words.Text(value, copies.Select(copy => copy.Value))}”",
            (var key, null) => $"no “{Words.Name(key)}”",
            (var key, _) => $"“{Words.Name(key)} = {Words.Text(value, copies.Select(copy => copy.Value))}”",
        };
    }
}
