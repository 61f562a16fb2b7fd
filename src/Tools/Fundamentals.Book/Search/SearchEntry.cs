namespace Fundamentals.Book.Search;

/// <summary>One possible search result. FrontEnd/search/entries.ts declares the same shape.</summary>
/// <param name="Kind">"section", "term", "symptom" or "api".</param>
/// <param name="Page">The page's URL, relative to the book's folder.</param>
/// <param name="PageTitle">The page's title.</param>
/// <param name="Title">The heading, term, symptom or API name.</param>
/// <param name="Anchor">The ID of the heading or definition.</param>
internal sealed record SearchEntry(string Kind, string Page, string PageTitle, string Title, string Anchor)
{
    /// <summary>Gets the text, in pieces that a link can point to.</summary>
    public List<Passage> Passages { get; init; } = [];

    /// <summary>Gets the addresses that a term or a symptom links to, whose sections are found by its words.</summary>
    public List<string> Links { get; init; } = [];
}

/// <summary>A paragraph, list, table, cell or output.</summary>
/// <param name="Anchor">The fragment of a link to it.</param>
/// <param name="Text">Its text.</param>
/// <param name="IsCode">Whether it's code or output rather than prose.</param>
internal sealed record Passage(string Anchor, string Text, bool IsCode = false);
