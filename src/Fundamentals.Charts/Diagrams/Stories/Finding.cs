using Fundamentals.Simulator;
using Fundamentals.Tracing;

namespace Fundamentals.Charts.Diagrams;

/// <summary>A sentence about one event, from a story, an author's function, a note or a failure.</summary>
/// <param name="Event">The event that it's placed at.</param>
/// <param name="Text">The sentence.</param>
/// <param name="Evidence">The other messages that it mentions, which must be in the picture too.</param>
internal sealed record Finding(TraceEvent Event, string Text, params IReadOnlyList<Flight?> Evidence)
{
    public const int MaxLetters = 300;

    public bool IsHarm { get; init; }
}
