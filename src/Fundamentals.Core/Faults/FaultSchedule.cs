namespace Fundamentals.Faults;

/// <summary>A fault with its start time and duration.</summary>
/// <param name="Fault">The fault.</param>
/// <param name="At">When it begins, since the simulation started. Must not be negative.</param>
/// <param name="For">How long it lasts, or null if it never ends. Must not be negative.</param>
public sealed record ScheduledFault(Fault Fault, TimeSpan At, TimeSpan? For = null)
{
    /// <summary>Gets how long it lasts, or how late its message or user is.</summary>
    public TimeSpan Length => For ?? Fault.Delay;

    internal bool NeverEnds => For is null && Fault.IsPeriod;

    /// <summary>Returns a C# expression that creates this entry.</summary>
    public string ToCode() => $"new({Fault.ToCode()}, At: {Code.Of(At)}{(For is { } length ? $", For: {Code.Of(length)}" : "")})";

    internal ScheduledFault WithLength(TimeSpan length) =>
        For is null ? this with { Fault = Fault with { Delay = length } } : this with { For = length };
}

/// <summary>
/// An immutable list of timed faults. Write one yourself, generate one with <see cref="Nemesis"/>, or take one from an
/// earlier run's <see cref="FaultInjector.Schedule"/>.
/// </summary>
public sealed class FaultSchedule
{
    /// <summary>Creates a schedule.</summary>
    /// <param name="faults">The faults. Those with the same start time begin in this order.</param>
    public FaultSchedule(params IEnumerable<ScheduledFault> faults)
    {
        ArgumentNullException.ThrowIfNull(faults);
        Faults = [.. faults];
        foreach (var fault in Faults)
        {
            ArgumentNullException.ThrowIfNull(fault, nameof(faults));
            if (fault.At < TimeSpan.Zero || fault.For < TimeSpan.Zero)
                throw new ArgumentException($"{fault.Fault} is scheduled at {fault.At} for {fault.For}: neither may be negative.", nameof(faults));
        }
    }

    /// <summary>Gets a schedule with no faults.</summary>
    public static FaultSchedule Empty { get; } = new();

    /// <summary>Gets the faults.</summary>
    public IReadOnlyList<ScheduledFault> Faults { get; }

    /// <summary>
    /// Gets the time at which the scenario ends, if late faults should lengthen it. A RunFor or RunUntil that reaches
    /// this time goes on until every fault has been over for half as long, and then for up to as long again while a
    /// goal of <c>Simulation.Eventually</c> is false. Default: null, which never lengthens a run.
    /// </summary>
    /// <remarks>With a run length, the scenario's own Heal, Restart or EndAll can't end an endless fault.</remarks>
    public TimeSpan? RunLength { get; init; }

    /// <summary>
    /// Gets the names of the rules that don't apply under this schedule. A search lists those that rely on an order of
    /// users which the schedule changes, so that they can't hide another rule's failure. Default: none.
    /// </summary>
    public IReadOnlyList<string> IgnoredRules { get; init; } = [];

    /// <summary>
    /// Gets whether its crashes wipe the state machines that aren't <see cref="IDurable"/>, as a search's do. Default:
    /// false, so only a crash with <see cref="Fault.LoseMemory"/> wipes one.
    /// </summary>
    public bool WipesMemory { get; init; }

    /// <summary>Gets the last time at which a fault begins or ends, or zero if the schedule is empty.</summary>
    public TimeSpan End =>
        Faults.Count == 0 ? TimeSpan.Zero : Faults.Max(fault => Forever.Add(fault.At, fault.For ?? default));

    /// <summary>Returns a C# expression that creates this schedule.</summary>
    public string ToCode()
    {
        List<string> settings = [];
        if (RunLength is { } length)
            settings.Add($"RunLength = {Code.Of(length)}");
        if (IgnoredRules.Count > 0)
            settings.Add($"IgnoredRules = {Code.Of(IgnoredRules)}");
        if (WipesMemory)
            settings.Add("WipesMemory = true");
        if (Faults.Count == 0 && settings.Count == 0)
            return "FaultSchedule.Empty";
        var faults = string.Concat(Faults.Select(fault => $"\n    {fault.ToCode()},"));
        var initializer = settings.Count > 0 ? $" {{ {string.Join(", ", settings)} }}" : "";
        return $"new FaultSchedule([{faults}\n]){initializer}";
    }

    /// <summary>Returns the schedule as C# code.</summary>
    public override string ToString() => ToCode();

    internal FaultSchedule WipingMemory() =>
        new(Faults) { RunLength = RunLength, IgnoredRules = IgnoredRules, WipesMemory = true };
}
