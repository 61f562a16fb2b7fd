namespace Fundamentals.Simulator;

/// <summary>What happens to a crashed node during an exploration.</summary>
public enum AfterCrash
{
    /// <summary>It restarts at any later step and keeps its fields, as if they were on disk.</summary>
    Restart,

    /// <summary>It restarts at any later step with a new state machine.</summary>
    RestartWithoutMemory,

    /// <summary>It never restarts.</summary>
    StayDown,
}

/// <summary>The faults that one schedule may contain, and the limits of the search.</summary>
public sealed record ExplorationOptions
{
    /// <summary>Gets how many messages between nodes may be lost. Default: 0.</summary>
    public int MaxLosses { get; init => field = Require.NotNegative(value, nameof(MaxLosses)); }

    /// <summary>Gets how many extra copies of messages between nodes may be delivered. Default: 0.</summary>
    public int MaxDuplicates { get; init => field = Require.NotNegative(value, nameof(MaxDuplicates)); }

    /// <summary>
    /// Gets how many timers may fire while a message between nodes is in flight or a restart is pending. At any other
    /// time, timers fire without limit. Default: 0.
    /// </summary>
    public int MaxEarlyTimeouts { get; init => field = Require.NotNegative(value, nameof(MaxEarlyTimeouts)); }

    /// <summary>Gets how many crashes there may be. Default: 0.</summary>
    public int MaxCrashes { get; init => field = Require.NotNegative(value, nameof(MaxCrashes)); }

    /// <summary>Gets the names of the nodes that may crash. Default: null, which means all nodes.</summary>
    public IReadOnlyList<string>? CrashableNodes { get; init; }

    /// <summary>Gets what happens to a crashed node. Default: <see cref="AfterCrash.Restart"/>.</summary>
    public AfterCrash AfterCrash
    {
        get;
        init => field = Enum.IsDefined(value)
            ? value
            : throw new ArgumentOutOfRangeException(nameof(value), value, "AfterCrash must be one of the named values.");
    }

    /// <summary>Gets whether each link delivers in the order of sending, duplicates aside. Default: false.</summary>
    public bool InOrder { get; init; }

    /// <summary>
    /// Gets whether to continue only one of the prefixes in which every node has seen the same events in the same
    /// order. Schedules are still counted in full. This requires that nodes share no mutable state. Default: false.
    /// </summary>
    public bool MergeEquivalentPrefixes { get; init; }

    /// <summary>Gets whether to stop at the first failure instead of counting all failures. Default: false.</summary>
    public bool StopAtFirstFailure { get; init; }

    /// <summary>Gets the number of steps after which a schedule is cut off, at least 1. Default: 100.</summary>
    public int MaxSteps { get; init => field = Require.AtLeastOne(value, nameof(MaxSteps)); } = 100;

    /// <summary>Gets the number of prefixes after which the search stops, at least 1. Default: 200,000.</summary>
    public int MaxStates { get; init => field = Require.AtLeastOne(value, nameof(MaxStates)); } = 200_000;
}
