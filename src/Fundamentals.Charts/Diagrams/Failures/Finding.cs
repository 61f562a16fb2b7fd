using Fundamentals.Simulator;
using Fundamentals.Tracing;

namespace Fundamentals.Charts.Diagrams;

/// <summary>One numbered sentence in the picture of a failure. It states only what the trace shows.</summary>
/// <param name="Event">The event that it's placed at.</param>
/// <param name="Text">The sentence.</param>
/// <param name="Evidence">The other messages that it mentions, which must be in the picture too.</param>
internal sealed record Finding(TraceEvent Event, string Text, params IReadOnlyList<Flight?> Evidence)
{
    public const int MaxLetters = 300;

    public bool IsHarm { get; init; }
}
