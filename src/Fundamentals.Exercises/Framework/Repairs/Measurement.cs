using Fundamentals.Charts;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises.Repairs;

/// <summary>How a design did in staged runs that measure it, such as under load.</summary>
internal sealed record Measurement
{
    /// <summary>Gets the requirement that the design misses, or null if it meets them all.</summary>
    public Shortfall? Shortfall { get; init; }

    /// <summary>Gets an exception that the design threw while nothing was failing, or null.</summary>
    public ThrownError? CalmError { get; init; }

    /// <summary>Gets rows for the table of costs: the situation, the repair's figure and the original's.</summary>
    public IReadOnlyList<string[]> Costs { get; init; } = [];

    /// <summary>Gets a picture of the run that falls short, or null.</summary>
    public Diagram? Diagram { get; init; }

    /// <summary>Gets that run once more with its log, or null if no single request shows the shortfall.</summary>
    public LoggedRun? Replay { get; init; }

    /// <summary>Gets a chart of the design before and after the repair, or null.</summary>
    public Picture? Chart { get; init; }
}

/// <summary>A missed requirement, in the parts of a <see cref="CheckResult"/>.</summary>
internal sealed record Shortfall(string Message, string Tried, string Expected, string Got);
