namespace Fundamentals.Faults;

// The faults that strike a single message or user.
internal sealed partial class SimulatedFaults
{
    internal const string SenderCrashed = "the sender crashed first";

    /// <summary>Gets when the installed faults are over. It moves on whenever an aimed fault strikes.</summary>
    internal TimeSpan CalmSince { get; private set; }

    /// <summary>Returns how long a user or job waits before it starts, and lengthens the run if that's late.</summary>
    internal TimeSpan PlanStart(string name, TimeSpan after)
    {
        foreach (var begun in History)
        {
            if (!begun.Matches(FaultKind.LateStart, name))
                continue;
            after = Forever.Add(after, begun.Fault.Delay);

            // A late user gets as much time as one who is on time.
            PostponeCalm(Forever.Add(begun.Fault.Delay, _simulation.Recovery?.Length ?? TimeSpan.Zero));
        }

        return after;
    }

    /// <summary>Decides what the aimed faults do to a message that is being sent. Returns null if none strikes it.</summary>
    internal MessageFate? Strike(Link link, Message message, long sent)
    {
        if (message.Body is Refusal { InjectedBy: not null })
            return null;

        // A node that crashed before an earlier message of this step never got as far as this one.
        if (Strike(message) is not { } fate || link.Source.Node is { IsCrashing: true })
            return null;

        // An error comes first, because a picture that has room for only one fault tells the first.
        foreach (var fault in fate.Faults.OrderBy(fault => fault.Kind is not FaultKind.Error))
        {
            Apply(fault, link, message, sent);
            var length = fault.Kind is FaultKind.Delay ? fate.Delay : Forever.Add(fate.Delay, fault.Delay);
            PostponeCalm(Forever.Add(_simulation.Now, length));
        }

        return fate;
    }

    internal override bool CanStrike(Fault fault, Message message) => fault.Kind is not FaultKind.Error
        || CallErrors.CanStrike(fault, _simulation.Network.Link(message.From, message.To), message);

    /// <summary>Says whether a fault has begun, and has met its message if it's aimed at one.</summary>
    internal bool HasStruck(Fault fault) =>
        History.Exists(begun => begun.Fault.Equals(fault) && (fault.Aim is null || begun.HasStruck));

    /// <summary>Notes when a fault will be over, unless that is never.</summary>
    internal void PostponeCalm(TimeSpan end)
    {
        if (end < TimeSpan.MaxValue)
            CalmSince = TimeScale.Max(CalmSince, end);
    }

    internal TimeSpan LargestSkew()
    {
        var largest = TimeSpan.Zero;
        foreach (var begun in History)
            largest = TimeScale.Max(largest, begun.Fault.Offset.Duration());
        return largest;
    }

    private void Apply(Fault fault, Link link, Message message, long sent)
    {
        if (sent > 0)
            _simulation.Trace.Strikes.Add((_simulation.Trace.Events[(int)sent - 1], fault));
        if (fault.Kind is FaultKind.Crash)
            link.Source.Node!.CrashAfterStep(() => CrashFor(link.From, fault));
        if (fault.Kind is FaultKind.Error)
            Errors!.Strike(message, fault);
    }

    private void RequireCall(Fault fault)
    {
        var link = _simulation.Network.Link(fault.Nodes[0], fault.Others[0]);
        var (caller, callee) = fault.IsAfterEffect ? (link.Target, link.Source) : (link.Source, link.Target);
        if (callee.Node is null || caller.Node is { Service: null })
        {
            throw new ArgumentException($"{fault.ToCode()} can't strike, because {caller.Name} can't call "
                + $"{callee.Name}. A request goes from a user or service to a node, and its response the other way.",
                nameof(fault));
        }
    }

    private void CrashFor(string node, Fault aimed)
    {
        var crash = (ActiveFault)Crash(node);
        crash.IsConsequence = true;
        if (MemoryLoss?.Contains(aimed) is true)
            MemoryLoss.Add(crash.Fault);
        _simulation.At(Forever.Add(_simulation.Now, aimed.Delay), crash.Dispose);
    }
}
