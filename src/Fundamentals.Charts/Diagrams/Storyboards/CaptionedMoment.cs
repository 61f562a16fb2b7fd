namespace Fundamentals.Charts;

/// <summary>One panel of a <see cref="Storyboard"/> with your own caption.</summary>
/// <param name="At">The time since the start. The panel includes what happened at that time.</param>
/// <param name="Heading">A few words that name the moment.</param>
/// <param name="Caption">The text below the nodes. If it's empty, the panel says what has changed.</param>
/// <param name="IsFault">Whether the panel is outlined in red, as the moment at which something goes wrong.</param>
public sealed record CaptionedMoment(TimeSpan At, string Heading, string Caption, bool IsFault = false)
{
    /// <summary>Gets the nodes that have lost their data for good, which a crash alone doesn't do. Default: none.</summary>
    public IReadOnlyList<string> Destroyed { get; init; } = [];

    /// <summary>
    /// Gets roles to show instead of the recorded ones, by node, such as for a leader that doesn't know that it has been
    /// replaced. Default: none.
    /// </summary>
    public IReadOnlyDictionary<string, string> Roles { get; init; } = new Dictionary<string, string>();
}
