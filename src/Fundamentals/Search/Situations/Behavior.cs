using System.Runtime.InteropServices;

namespace Fundamentals.Faults;

/// <summary>
/// What the latest run did, without its times and values: which inputs followed each other at each node. An input is a
/// message, a timeout or a crash.
/// </summary>
/// <remarks>A search reads thousands of runs, so they all share one instance and its collections.</remarks>
internal sealed class Behavior(FaultMenu menu)
{
    private const long Multiplier = 0x2545F4914F6CDD1D;

    private readonly EventLabels _labels = new();
    private readonly List<(int Label, int InputBefore)> _events = [];
    private readonly Dictionary<long, Message> _requests = [];
    private readonly Dictionary<string, int> _latestInputs = [];
    private readonly HashSet<long> _pairs = [];

    /// <summary>Gets a hash of the set of pairs of inputs, which ignores how often and when each occurred.</summary>
    public long Hash { get; private set; }

    /// <summary>Forgets the previous run, and reads another.</summary>
    public void Read(Trace trace)
    {
        _events.Clear();
        _requests.Clear();
        _latestInputs.Clear();
        _pairs.Clear();
        Hash = 0;
        foreach (var happened in trace.Events)
            _events.Add(Read(happened));
    }

    /// <summary>Returns the label of an input, a send or a timer, and 0 for any other ID.</summary>
    public int LabelOf(long eventId) => eventId > 0 && eventId <= _events.Count ? _events[(int)eventId - 1].Label : 0;

    /// <summary>Returns the label of the last input that an event's node had before it.</summary>
    public int InputBefore(long eventId) => _events[(int)eventId - 1].InputBefore;

    private (int Label, int InputBefore) Read(in TraceEvent happened)
    {
        var isInput = IsInput(happened);
        if (!isInput && happened.Kind is not (TraceKind.Send or TraceKind.Timer))
            return default;

        var label = FindLabel(happened);
        ref var latestInput = ref CollectionsMarshal.GetValueRefOrAddDefault(_latestInputs, happened.Node, out _);
        var inputBefore = latestInput;
        if (isInput)
        {
            AddPair(inputBefore, label);
            latestInput = label;
        }

        return (label, inputBefore);
    }

    private bool IsInput(in TraceEvent happened) =>
        happened.Detail is FaultChange { Begins: true, Fault.Kind: FaultKind.Crash }
            ? menu.HasWork(happened.Node)
            : happened.Kind is TraceKind.Deliver or TraceKind.Timeout;

    private int FindLabel(in TraceEvent happened)
    {
        // Looking a label up is slow, so a delivery takes the negative of its send's.
        if (happened.Kind is TraceKind.Deliver && LabelOf(happened.Cause) is > 0 and var sent)
            return -sent;
        if (happened.Message is not { } message)
            return _labels.Of(happened.Kind, happened.Node);

        var isNewRequest = message.Request == 0 || _requests.TryAdd(message.Request, message);
        return _labels.Of(happened.Kind, message, isNewRequest ? message : _requests[message.Request]);
    }

    private void AddPair(int first, int second)
    {
        var pair = (((long)first << 32) + second) * Multiplier;
        if (_pairs.Add(pair))
            Hash += (pair ^ (pair >>> 29)) * Multiplier;
    }
}
