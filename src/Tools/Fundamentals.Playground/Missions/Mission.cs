namespace Fundamentals.Playground.Missions;

/// <summary>A condition that the player has to bring about.</summary>
/// <param name="Text">What to achieve.</param>
/// <param name="IsReached">Judges the run so far.</param>
/// <param name="Pause">Says why the run pauses, for a condition that doesn't last long.</param>
internal sealed record Goal(string Text, Func<World, bool> IsReached, Func<World, string>? Pause = null);

/// <summary>One step of a mission's walkthrough.</summary>
/// <param name="Text">The label of its button.</param>
/// <param name="Action">Gives the action, or null while the cluster isn't ready for it.</param>
internal sealed record WalkthroughStep(string Text, Func<World, string?> Action)
{
    public WalkthroughStep(string text, string action)
        : this(text, _ => action)
    {
    }
}

/// <summary>A short challenge. Any actions that reach its goals solve it.</summary>
internal sealed record Mission(string Id, string Title, Preset Preset)
{
    public static IReadOnlyList<Mission> All { get; } =
    [
        ReplicationMissions.StaleRead,
        ReplicationMissions.Unavailable,
        ReplicationMissions.LostWrite,
        ReplicationMissions.QuorumAnomaly,
        RaftMissions.TwoLeaders,
        RaftMissions.Majority,
        RingMissions.CacheMiss,
        RingMissions.StaleCache,
    ];

    public required string Brief { get; init; }

    public required string Hint { get; init; }

    /// <summary>Gets the explanation that appears once the mission is solved.</summary>
    public required string Lesson { get; init; }

    /// <summary>Gets the file name of the chapter's notebook, without its extension.</summary>
    public required string Chapter { get; init; }

    public required IReadOnlyList<Goal> Goals { get; init; }

    public required IReadOnlyList<WalkthroughStep> Steps { get; init; }

    /// <exception cref="PlaygroundException">There is no such mission.</exception>
    public static Mission Named(string id) => All.FirstOrDefault(mission => mission.Id == id)
        ?? throw new PlaygroundException("This edition has no mission with that name. Choose one from the menu.");
}
