using Markdig.Syntax;

namespace Fundamentals.Book.Pages;

/// <summary>Recognises the heading of an exercise: "Exercise 4.1: sequential, and not linearizable".</summary>
internal static class ExerciseHeading
{
    public static bool Is(HeadingBlock heading) =>
        MarkdownHtml.PlainText(heading.Inline).StartsWith("Exercise ", StringComparison.Ordinal);
}
