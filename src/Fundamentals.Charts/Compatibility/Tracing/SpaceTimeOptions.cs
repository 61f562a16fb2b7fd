using System.ComponentModel;
using Fundamentals.Simulator;

namespace Fundamentals.Charts;

/// <summary>What a <see cref="SpaceTimeChart"/> shows.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record SpaceTimeOptions
{
    /// <summary>
    /// Gets which nodes and clients have a line, from top to bottom. Default: null, those that the trace mentions, clients
    /// first and then nodes, each in the order they were added.
    /// </summary>
    public IReadOnlyList<string>? Lines { get; init; }

    /// <summary>Gets how many messages to draw at most, the first ones; the picture says if there are more. At least 1. Default: 200.</summary>
    public int MaxMessages { get; init; } = 200;

    /// <summary>Gets how many lines to draw at most, the first ones; the picture says if there are more. At least 1. Default: 16.</summary>
    public int MaxLines { get; init; } = 16;

    /// <summary>
    /// Gets how a message's body is written beside its arrow. Default: null, a record as <c>Write(x, 1)</c> and anything
    /// else as its ToString. The hover text has the whole message in any case.
    /// </summary>
    public Func<object, string>? Label { get; init; }

    /// <summary>
    /// Gets what is written at an event itself, where a message is sent or arrives or something happens on a line: the time on
    /// a clock, for example. It is asked of each event that is drawn; null writes nothing. Default: null, nothing at any.
    /// </summary>
    public Func<TraceEvent, string?>? Stamp { get; init; }
}
