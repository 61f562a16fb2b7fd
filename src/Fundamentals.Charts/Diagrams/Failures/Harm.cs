namespace Fundamentals.Charts.Diagrams;

/// <summary>The concrete damage in a failed run, from code that knows what the scenario's messages mean.</summary>
/// <param name="Sentence">What happened, such as "The warehouse got Emma #7 and didn't pack it."</param>
/// <param name="Marks">The one or two events that show it, in order of time, or none if no event does.</param>
internal sealed record Harm(string Sentence, params IReadOnlyList<HarmMark> Marks);

/// <summary>An event that shows the damage.</summary>
/// <remarks>Of two, only the later is red, because the earlier is usually correct, like the first of two charges.</remarks>
/// <param name="EventId">The event's ID in the run's trace.</param>
/// <param name="Text">A short sentence that says what this event shows.</param>
internal sealed record HarmMark(long EventId, string Text);
