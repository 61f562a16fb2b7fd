namespace Fundamentals.Faults;

/// <summary>What the faults that are aimed at one message add up to, in whatever order they began.</summary>
public sealed class MessageFate
{
    internal MessageFate(List<Fault> faults)
    {
        // A message that never leaves can't be lost, and one that is lost can't be late, repeated or refused.
        var fatal = faults.Find(fault => fault.Kind is FaultKind.Crash)
            ?? faults.Find(fault => fault.Kind is FaultKind.Loss);
        IsLost = fatal is not null;
        Faults = fatal is null ? faults : faults.FindAll(fault => fault.Kind == fatal.Kind);
    }

    /// <summary>Gets whether it never arrives, in which case no copy does either.</summary>
    public bool IsLost { get; }

    /// <summary>Gets how late it arrives. Delays add up.</summary>
    public TimeSpan Delay => DelaysOf(FaultKind.Delay).Aggregate(TimeSpan.Zero, Forever.Add);

    /// <summary>Gets how long after the message each of its copies arrives.</summary>
    public IEnumerable<TimeSpan> CopyDelays => DelaysOf(FaultKind.Duplicate);

    /// <summary>Gets the faults that have an effect.</summary>
    internal List<Fault> Faults { get; }

    internal bool Has(FaultKind kind) => Faults.Exists(fault => fault.Kind == kind);

    private IEnumerable<TimeSpan> DelaysOf(FaultKind kind) =>
        Faults.Where(fault => fault.Kind == kind).Select(fault => fault.Delay);
}
