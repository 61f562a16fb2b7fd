using Fundamentals.Simulator;

namespace Fundamentals.Charts;

/// <summary>Options for <see cref="Lifelines"/>. Whatever you choose, the sentences still come from the run.</summary>
public sealed record LifelineOptions
{
    /// <summary>Gets whether distance means duration. Default: false, so time is spaced by events.</summary>
    public bool ToScale { get; init; }

    /// <summary>
    /// Gets which messages are bold and numbered, up to six moments including faults. Default: those that matter most
    /// by their effect, such as a stale response or a new value.
    /// </summary>
    public Func<Message, bool>? Emphasize { get; init; }

    /// <summary>
    /// Gets which messages are faint and unlabeled. Default: frequent messages between nodes that change nothing.
    /// </summary>
    public Func<Message, bool>? Routine { get; init; }

    /// <summary>
    /// Gets a value's color: 0 is amber, 1 blue, 2 green, 3 purple and 4 olive. Use it to keep a color's meaning from
    /// one diagram to the next. Default: values get those colors in the order in which they appear.
    /// </summary>
    public Func<string, int>? ColorOf { get; init; }

    /// <summary>
    /// Gets the names of the lines to put at the top, in order. A node named here gets a line even if it's idle in this
    /// part of the trace. Default: none, so each client is next to the node that it calls first.
    /// </summary>
    public IReadOnlyList<string> Order { get; init; } = [];

    /// <summary>Gets the periods to mark on the lines, such as leases. Default: none.</summary>
    public IReadOnlyList<LifelinePeriod> Periods { get; init; } = [];
}

/// <summary>A lease, a wait or any other period, drawn as a bracket along one line.</summary>
/// <param name="Line">The name of the node or client.</param>
/// <param name="From">When it begins, since the simulation's start.</param>
/// <param name="To">When it ends.</param>
/// <param name="Label">What it is, such as "lease".</param>
public sealed record LifelinePeriod(string Line, TimeSpan From, TimeSpan To, string Label);
