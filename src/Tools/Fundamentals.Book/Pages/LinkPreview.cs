namespace Fundamentals.Book.Pages;

/// <summary>The Open Graph tags from which chat apps and social networks make a link's preview.</summary>
internal static class LinkPreview
{
    /// <summary>The picture that every preview shows, among the book's assets. It's 1200 by 630 pixels.</summary>
    public const string Picture = "preview.png";

    private const string BookDescription =
        "Break a distributed system on purpose, see exactly what went wrong, and learn how to prevent it. "
        + "An interactive course for C# developers.";

    /// <summary>Renders the tags for a page's head.</summary>
    /// <param name="plan">The book.</param>
    /// <param name="title">The page's title as plain text.</param>
    /// <param name="description">What the page is about as plain text, or null or empty to describe the book.</param>
    public static string Render(BookPlan plan, string title, string? description)
    {
        var text = Html.Escape(string.IsNullOrEmpty(description) ? BookDescription : IndexPage.Shortened(description));
        // There is no og:url, because a preview that links to it would lose the fragment with a shared run or cell.
        return $"""
            <meta name="description" content="{text}">
            <meta property="og:type" content="website">
            <meta property="og:site_name" content="{PageFrame.BookTitle}">
            <meta property="og:title" content="{Html.Escape(title)}">
            <meta property="og:description" content="{text}">
            {PictureTags(plan.SiteUrl)}
            """;
    }

    // The picture's address has to be absolute.
    private static string PictureTags(Uri? site) => site is null ? string.Empty : $"""
        <meta property="og:image" content="{Html.Escape($"{site.AbsoluteUri.TrimEnd('/')}/assets/{Picture}")}">
        <meta property="og:image:alt" content="During a partition, Ann writes 2 books and Bob still reads 1 book.">
        <meta name="twitter:card" content="summary_large_image">

        """;
}
