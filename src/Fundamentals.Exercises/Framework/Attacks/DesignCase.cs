namespace Fundamentals.Exercises;

/// <summary>How a design fares in one situation, for a round that is about load or data instead of messages.</summary>
/// <param name="Situation">The start of a sentence that names it, such as "When cedar crashes".</param>
/// <param name="Harm">The rest of that sentence, such as "birch is overloaded", or null if the rules hold.</param>
/// <param name="Draw">Returns the picture for "Show me".</param>
public sealed record DesignCase(string Situation, string? Harm, Func<object> Draw);
