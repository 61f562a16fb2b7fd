using System.Text.RegularExpressions;

namespace Fundamentals.Book.Pages;

/// <summary>The parts of an exercise's heading, such as "Exercise 7.1: grant a vote".</summary>
/// <param name="Id">The number under which progress is saved.</param>
/// <param name="Text">The rest of the heading, capitalized.</param>
internal sealed partial record ExerciseTitle(string Id, string Text)
{
    /// <summary>Splits a heading, or returns null if it isn't a numbered exercise's.</summary>
    public static ExerciseTitle? Parse(string heading)
    {
        if (Pattern().Match(heading) is not { Success: true } match)
            return null;
        var text = match.Groups["text"].Value;
        var capitalized = text is "" ? text : char.ToUpperInvariant(text[0]) + text[1..];
        return new ExerciseTitle(match.Groups["id"].Value, capitalized);
    }

    [GeneratedRegex(@"^Exercise\s(?<id>[0-9]+\.[0-9]+)[:\s]*(?<text>.*)", RegexOptions.ExplicitCapture, 1000)]
    private static partial Regex Pattern();
}
