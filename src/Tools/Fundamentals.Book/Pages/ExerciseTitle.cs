using System.Text.RegularExpressions;
using Fundamentals.Book.Lessons;
using Fundamentals.Exercises;

namespace Fundamentals.Book.Pages;

/// <summary>
/// What a heading says about an exercise: "Exercise: the voting rule", "Stage 4.1: leader election", or
/// "Exercise 7.1: the voting rule" in a chapter that a workspace has kept because of the reader's work.
/// </summary>
/// <param name="Id">The ID under which progress is saved: <c>7.1</c>, or <c>C4.1</c> for stage 4.1.</param>
/// <param name="Text">The rest of the heading, capitalized.</param>
internal sealed partial record ExerciseTitle(string Id, string Text)
{
    /// <summary>What sets the ID of a challenge's stage apart from that of a chapter's exercise.</summary>
    public const string StagePrefix = "C";

    /// <summary>How the heading of an exercise starts.</summary>
    public const string Prefix = "Exercise: ";

    /// <summary>Splits a heading, or returns null if it has neither a number nor the title of an exercise.</summary>
    public static ExerciseTitle? Parse(string heading)
    {
        if (heading.StartsWith(Prefix, StringComparison.Ordinal))
            return ExerciseNames.WithTitle(heading[Prefix.Length..]) is { } found ? new(found.Id, found.Title) : null;
        if (Pattern().Match(heading) is not { Success: true } match)
            return null;
        var text = match.Groups["text"].Value;
        var capitalized = text is "" ? text : char.ToUpperInvariant(text[0]) + text[1..];
        var prefix = match.Groups["stage"].Success ? StagePrefix : string.Empty;
        return new ExerciseTitle(prefix + match.Groups["id"].Value, capitalized);
    }

    /// <summary>Splits a heading. A notebook's own exercises outrank the course's.</summary>
    public static ExerciseTitle? Parse(string heading, IReadOnlyList<LessonExercise> own) =>
        own.FirstOrDefault(exercise => exercise.Heading == heading) is { } found
            ? new(found.Id, found.Title)
            : Parse(heading);

    /// <summary>Gets the anchor that a named exercise or solution has with its number, or null for other headings.</summary>
    public static string? NumberedAnchor(PageRole role, string heading)
    {
        if (role == PageRole.Solution)
            return ExerciseNames.WithTitle(heading) is { } found ? MarkdownHtml.SlugOf($"{found.Id} {heading}") : null;
        return heading.StartsWith(Prefix, StringComparison.Ordinal) && Parse(heading) is { } title
            ? MarkdownHtml.SlugOf($"Exercise {title.Id} {title.Text}")
            : null;
    }

    [GeneratedRegex(
        @"^(Exercise|(?<stage>Stage))\s(?<id>[0-9]+\.[0-9]+)[:\s]*(?<text>.*)", RegexOptions.ExplicitCapture, 1000)]
    private static partial Regex Pattern();
}
