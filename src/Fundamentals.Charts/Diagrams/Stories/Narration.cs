using System.Security;
using Fundamentals.Simulator;

namespace Fundamentals.Charts.Diagrams;

/// <summary>One event that a story quotes, and what the story says about it.</summary>
internal sealed record StoryStep(string Quote, string? Sentence, string? Heading, bool IsHarm);

/// <summary>What a diagram says about a run: the first story that the run bears out, or only its outcome.</summary>
/// <param name="Title">The story's title, or the outcome.</param>
/// <param name="Steps">The steps that have a sentence, each with its event.</param>
/// <param name="Mismatch">Why no story is told although there are some, or null.</param>
internal sealed record Narration(string Title, List<(StoryStep Step, Quote Event)> Steps, string? Mismatch = null)
{
    /// <summary>Gets the IDs of all the events that the story quotes, with or without a sentence.</summary>
    public List<long> Quoted { get; private init; } = [];

    public static Narration Of(Trace trace, string outcome, IReadOnlyList<Story> stories)
    {
        var (mismatch, mostFound) = (stories.Count > 0 ? $"No story has the outcome “{outcome}”." : null, -1);
        foreach (var story in stories.Where(story => Quotes.Matches(story.Outcome, outcome)))
        {
            var found = Find(story.Steps, trace.Whole);
            if (found.Count == story.Steps.Count)
            {
                var told = found.FindAll(pair => pair.Step.Sentence is [_, ..]);
                var quoted = told is [] ? [] : found.ConvertAll(pair => pair.Event.EventId);
                return new(story.Title ?? outcome, told) { Quoted = quoted };
            }

            if (found.Count <= mostFound)
                continue;
            var place = found is [.., var last] ? $" after “{last.Event.Text}”" : "";
            (mismatch, mostFound) = ($"The run has no “{story.Steps[found.Count].Quote}”{place}.", found.Count);
        }

        return new(outcome, [], mismatch);
    }

    /// <summary>Records a mismatch in the image, where <c>verify</c> finds it and a reader doesn't see it.</summary>
    public Diagram Mark(Diagram diagram) => Mismatch is null ? diagram : new(
        diagram.Svg.Insert("<svg".Length, $" data-untold=\"{SecurityElement.Escape(Font.Clean(Mismatch, 400))}\""),
        diagram.AltText);

    private static List<(StoryStep Step, Quote Event)> Find(IReadOnlyList<StoryStep> steps, Trace trace)
    {
        List<(StoryStep, Quote)> found = [];
        foreach (var quote in Quotes.Of(trace).TakeWhile(_ => found.Count < steps.Count))
        {
            if (quote.Matches(steps[found.Count].Quote))
                found.Add((steps[found.Count], quote));
        }

        return found;
    }
}
