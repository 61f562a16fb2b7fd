using Markdig.Syntax;

namespace Fundamentals.Book.Pages;

/// <summary>
/// Recognises the heading of an exercise, "Exercise: sequential but not linearizable", or of a challenge's stage,
/// "Stage 4.1: leader election".
/// </summary>
internal static class ExerciseHeading
{
    public static bool Is(HeadingBlock heading)
    {
        var text = MarkdownHtml.PlainText(heading.Inline);
        return text.StartsWith("Exercise ", StringComparison.Ordinal)
            || text.StartsWith(ExerciseTitle.Prefix, StringComparison.Ordinal)
            || ExerciseTitle.Parse(text) is not null;
    }
}
