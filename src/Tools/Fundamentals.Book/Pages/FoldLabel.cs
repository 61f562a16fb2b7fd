namespace Fundamentals.Book.Pages;

/// <summary>A summary element's text. The stylesheet shows the half that applies.</summary>
internal static class FoldLabel
{
    public static string Of(string closed, string open) =>
        $"<span class=\"if-closed\">{closed}</span><span class=\"if-open\">{open}</span>";
}
