using Fundamentals.Histories;
using Fundamentals.Simulator;

namespace Fundamentals.Charts.Diagrams;

/// <summary>Follows the copies of one key through a run, and finds when each was out of date.</summary>
/// <remarks>
/// A value is out of date once an owner has replaced it with one that appeared later. Values carry no versions, so
/// whenever a value's age is unclear, as for one that is written twice or that swaps places in a race, it has no age.
/// </remarks>
internal sealed class KeyHistory
{
    private readonly List<CopyChange> _changes;
    private readonly Trace _trace;
    private readonly StoreCalls _calls;
    private readonly Dictionary<string, NodeClass> _classes;
    private readonly Dictionary<string, CopyChange> _held = new(StringComparer.Ordinal);
    private readonly Dictionary<string, List<Period>> _stale = new(StringComparer.Ordinal);
    private readonly Dictionary<string, Age> _ages = new(StringComparer.Ordinal);
    private readonly HashSet<Replacement> _replacements = [];

    // An empty cache isn't behind its database, so being empty counts only among equals that all started empty.
    private readonly bool _isEmptyAValue;
    private bool _hasDelete;

    public KeyHistory(List<CopyChange> changes, Trace trace, StoreCalls calls)
    {
        (_changes, _trace, _calls, _classes) = (changes, trace, calls, trace.StateLog!.Classes);
        var byNode = changes.GroupBy(change => change.Node).ToList();
        _isEmptyAValue = byNode.TrueForAll(node =>
            node.First().Value is null && _classes[node.Key] == _classes[byNode[0].Key]);
        foreach (var node in byNode)
        {
            _stale[node.Key] = [];
            _replacements.UnionWith(node.Zip(node.Skip(1), (old, next) => new Replacement(old.Value, next.Value)));
        }

        foreach (var change in changes)
            Apply(change);
    }

    public string? Key => _changes[0].Key;

    /// <summary>Gets the time from which an empty copy might be the newest one.</summary>
    private TimeSpan FirstDelete => _calls.FirstDelete(Key);

    public IEnumerable<Period> StalePeriods(string node) =>
        _stale.GetValueOrDefault(node)?.Where(period => period.To > period.From) ?? [];

    public int CountHolders(string value) => _ages.GetValueOrDefault(value)?.Holders.Count ?? 0;

    /// <summary>Lists the copies that can be compared at a time.</summary>
    public List<CopyChange> CopiesAt(TimeSpan time, List<string> nodes) =>
    [
        .. nodes.Select(node => _changes.FindLast(change => change.Node == node && change.At <= time)).OfType<CopyChange>()
            .Where(copy => copy.IsOwner && (copy.Value is not null || _isEmptyAValue)),
    ];

    public bool IsStale(string node, TimeSpan time) =>
        StalePeriods(node).Any(period => period.From <= time && time < period.To);

    private void Apply(CopyChange change)
    {
        var isChange = _held.TryGetValue(change.Node, out var before) && before.Value != change.Value;
        if (isChange && change.IsOwner)
            Learn(before is { IsOwner: true, Value: { } old } ? _ages[old] : null, change);
        if (change.Value is { } value)
            AgeOf(value).Holders.Add(change.Node);
        _held[change.Node] = change;
        foreach (var copy in _held.Values)
            Mark(_stale[copy.Node], change.At, copy);
    }

    private void Mark(List<Period> periods, TimeSpan now, CopyChange copy)
    {
        var isStale = copy.IsOwner && (copy.Value is { } value
            ? _ages[value].IsReplaced
            : _isEmptyAValue && _ages.Count > 0 && !_hasDelete && now < FirstDelete);
        var until = copy.Value is null ? FirstDelete : TimeSpan.MaxValue;
        if (periods is [.., var last] && last.To > now)
            periods[^1] = last with { To = isStale ? until : now };
        else if (isStale)
            periods.Add(new(now, until));
    }

    private void Learn(Age? old, CopyChange change)
    {
        var cause = change.Cause == 0 ? (TraceEvent?)null : _trace.Events[(int)change.Cause - 1];
        if (change.Value is null)
        {
            // A restart or an expiry empties a copy without making the others wrong.
            _hasDelete |= cause is not null;
            if (_isEmptyAValue && cause?.Message is not null && (Key is null || change.At >= FirstDelete))
                old?.Replace(_classes[change.Node]);
            return;
        }

        if (cause is { } step && IsGuess(change, step))
            return;

        // A replica can skip a value, which only the clients' calls then show to be older.
        foreach (var held in _held.Values
            .Where(held => held.Value is not null && _calls.Precedes(Key, held.Value, change.Value)))
            _ages[held.Value!].Replace(_classes[change.Node]);
        var age = AgeOf(change.Value);
        var isForward = !age.Holders.Contains(change.Node) && (old is null || old.Rank < age.Rank);
        if (age.IsReplaced && !IsOldCopy(age, change, cause, isForward))
            age.Forget();
        else if (old is not null && isForward
            && (age.Holders.Count == 0 || !_replacements.Contains(new(change.Value, old.Value))))
            old.Replace(_classes[change.Node]);
    }

    // A value that a node makes up because a call failed, such as "sold out" in a catch, isn't newer than the others.
    private bool IsGuess(CopyChange change, TraceEvent step)
    {
        var isFailedCall = step is { Kind: TraceKind.Timeout } or { Message.Body: Refusal };
        return isFailedCall && Key is null && !_trace.Events.Take((int)step.Id).Any(Mentions);

        bool Mentions(TraceEvent earlier) =>
            earlier.Kind is TraceKind.Deliver && earlier.Node == change.Node
            && MessageText.Label(earlier.Message!.Body).Contains(change.Value!, StringComparison.Ordinal);
    }

    // A replaced value that turns up is either an old copy or a new write of the same value.
    private bool IsOldCopy(Age age, CopyChange change, TraceEvent? cause, bool isForward)
    {
        if (cause is not { Message: { } message } delivery)
            return cause is null;
        if (!_held.TryGetValue(message.From, out var sender))
            return age.ReplacedBy != _classes[change.Node] || (Key is not null && isForward);
        var sent = CauseOf(delivery);
        var wasOvertaken = CopiesAt(sent.At, [message.From]) is [var then] && then.Value == change.Value;
        var isResent = age.Holders.Contains(message.From)
            && CauseOf(sent).Kind is TraceKind.Timer or TraceKind.Timeout;
        return isForward || sender.Value == change.Value || wasOvertaken || isResent;
    }

    private TraceEvent CauseOf(TraceEvent effect) => effect.Cause > 0 ? _trace.Events[(int)effect.Cause - 1] : effect;

    private Age AgeOf(string value)
    {
        if (_ages.TryGetValue(value, out var age))
            return age;
        _ages[value] = age = new Age(value, _ages.Count);
        if (_calls.IsWrittenTwice(Key, value))
            age.Forget();
        return age;
    }

    private sealed record Replacement(string? Old, string? New);

    /// <summary>What is known about one value. Its rank is its place in the order in which values first appeared.</summary>
    private sealed record Age(string Value, int Rank)
    {
        private bool _isUnknown;

        public HashSet<string> Holders { get; } = new(StringComparer.Ordinal);

        /// <summary>Gets the class of the node that replaced it first.</summary>
        public NodeClass? ReplacedBy { get; private set; }

        public bool IsReplaced => ReplacedBy is not null && !_isUnknown;

        public void Replace(NodeClass by) => ReplacedBy ??= by;

        public void Forget() => _isUnknown = true;
    }
}
