namespace Fundamentals.Faults;

/// <summary>A fault that a second one can follow, and the time at which it takes effect.</summary>
internal sealed record FirstFault(ScheduledFault Scheduled, TimeSpan At)
{
    public FaultKind Kind => Scheduled.Fault.Kind;

    public string Node => Scheduled.Fault.Nodes[0];
}

/// <summary>
/// Collects the first halves of pairs. Faults that lead to the same order of events are equivalent, so it keeps only
/// one of them. It keeps no runs, because those of a large model would take gigabytes.
/// </summary>
internal sealed class FirstFaults(TimeSpan horizon)
{
    private const ulong FnvPrime = 0x100000001B3;

    private readonly HashSet<ulong> _orders = [];

    public List<FirstFault> All { get; } = [];

    /// <summary>Adds a run's only fault, unless an earlier one led to the same order of events.</summary>
    /// <returns>Whether it was added.</returns>
    public bool AddIfNew(Trial trial, TimeSpan at)
    {
        var isNew = _orders.Add(HashOrderOfEvents(trial.Simulation.Trace));
        if (isNew)
            All.Add(new FirstFault(trial.Schedule.Faults[0], at));
        return isNew;
    }

    private ulong HashOrderOfEvents(Trace trace)
    {
        var hash = 0UL;
        foreach (var happened in trace.Events)
        {
            if (happened.At > horizon)
                break;
            if (happened is { Kind: TraceKind.Deliver, Message: { } message })
                hash = Mix(Mix(Mix(hash, message.From), message.To), Fault.NameOf(message.Body));
            else if (happened.Detail is FaultChange { Begins: true, Fault.Kind: FaultKind.Crash })
                hash = Mix(hash, happened.Node);
        }

        return hash;
    }

    // A string's own hash code differs between processes. A name's length and ends tell it apart well enough.
    private static ulong Mix(ulong hash, string name)
    {
        var summary = name is "" ? 0 : name.Length + (name[0] << 8) + (name[^1] << 16);
        return (hash ^ (uint)summary) * FnvPrime;
    }
}
