using Fundamentals.Charts.Diagrams;
using Fundamentals.Simulator;

namespace Fundamentals.Charts;

/// <summary>
/// Narration for a diagram. It appears only if the run has the story's outcome and every event that the story quotes, in
/// order. Any other run gets generated sentences.
/// </summary>
/// <remarks>
/// A quote has no times, so it survives an edit that changes only the timing. <c>*</c> stands for any text. The forms are
/// <c>Tokyo → Bob: 1 left</c> for a delivery, <c>Paris → Tokyo: Put (cut off)</c> for a loss, <c>Bob gets the ticket</c>
/// for a note or result, <c>Tokyo holds sold out</c>, <c>Bob gives up on Tokyo</c>, <c>Tokyo timer: gossip</c>, a fault's
/// generated sentence such as <c>Tokyo crashes</c>, <c>End of: Tokyo crashes</c>, <c>Start</c> and <c>End</c>.
/// </remarks>
public sealed class Story
{
    /// <summary>Creates a story that quotes no events yet.</summary>
    /// <param name="outcome">The diagram's factual title, which is usually <see cref="Simulation.Outcome"/>.</param>
    /// <param name="title">The title to show instead when the story is told, or null to keep the factual one.</param>
    /// <exception cref="ArgumentException">The outcome is empty.</exception>
    public Story(string outcome, string? title = null)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(outcome);
        (Outcome, Title) = (outcome, title);
    }

    internal string Outcome { get; }

    internal string? Title { get; }

    internal IReadOnlyList<StoryStep> Steps { get; private init; } = [];

    /// <summary>Returns this story with one more event.</summary>
    /// <param name="quote">The event, in one of the forms that <see cref="Story"/> lists.</param>
    /// <param name="sentence">Why it matters, or null if it only has to happen.</param>
    /// <param name="heading">The heading of its panel in a storyboard, or null for the event itself.</param>
    /// <exception cref="ArgumentException">The quote is empty.</exception>
    public Story Then(string quote, string? sentence = null, string? heading = null) =>
        With(quote, sentence, heading, isHarm: false);

    /// <summary>Returns this story with one more event, which does harm and is drawn in red.</summary>
    /// <inheritdoc cref="Then"/>
    public Story Harm(string quote, string sentence, string? heading = null) =>
        With(quote, sentence, heading, isHarm: true);

    private Story With(string quote, string? sentence, string? heading, bool isHarm)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(quote);
        return new(Outcome, Title) { Steps = [.. Steps, new(quote, sentence, heading, isHarm)] };
    }
}
