namespace Fundamentals.Book.Pages;

/// <summary>Arranges a book's pages for the front page, the sidebar and the links between chapters.</summary>
internal static class ReadingOrder
{
    /// <summary>Lists the tour, the parts, the challenges and any other notebooks, without empty groups.</summary>
    public static IReadOnlyList<PageGroup> GroupsOf(BookPlan plan)
    {
        var parts = CoursePart.All.Prepend(CoursePart.Tour).Select(part => GroupOf(part, plan)).Where(HasPages).ToList();
        var others = plan.Pages.Where(page => IsListed(page, plan))
            .Except(parts.SelectMany(part => part.Pages))
            .ToList();
        var notebooks = others.FindAll(page => !page.BelongsToChallenge);
        var challenges = new PageGroup("Challenges", others.FindAll(page => page.BelongsToChallenge))
        {
            Introduction = "Write a whole node, one stage at a time, "
                + "while a tester attacks it with crashes and partitions.",
        };
        PageGroup[] groups = parts.Count == 0
            ? [new("Chapters", notebooks), challenges]
            : [.. parts, challenges, new("Other notebooks", notebooks) { IsDetour = true }];
        return Array.FindAll(groups, HasPages);
    }

    /// <summary>Lists the pages of all groups.</summary>
    public static IEnumerable<PlannedPage> PagesOf(BookPlan plan) => GroupsOf(plan).SelectMany(group => group.Pages);

    /// <summary>Says whether Continue ignores a page, as it does a lab or the reader's own notebook.</summary>
    public static bool IsDetour(PlannedPage page, BookPlan plan) =>
        !GroupsOf(plan).Any(group => !group.IsDetour && group.Pages.Any(listed => listed.File == page.File));

    private static PageGroup GroupOf(CoursePart part, BookPlan plan)
    {
        var chapters = plan.Pages.Where(page => page.Role == PageRole.Chapter)
            .ToLookup(page => Path.GetFileName(page.Notebook));
        var pages = part.Chapters.SelectMany(name => chapters[name]).ToList();
        if (part.EndsInShop && pages.Count > 0 && plan.Shop is { } shop)
            pages.Add(new PlannedPage(shop.Source, shop.File, PageRole.Shop, CoursePart.ShopTitle));
        return new PageGroup(part.Title, pages);
    }

    private static bool HasPages(PageGroup group) => group.Pages.Count > 0;

    // Solutions are reached from their chapters, so that readers don't see them by accident.
    private static bool IsListed(PlannedPage page, BookPlan plan) =>
        page.Role is PageRole.Chapter or PageRole.Challenge
        || (page.Role == PageRole.Solution && plan.Counterpart(page) is null);
}

/// <summary>Pages that are listed under one heading.</summary>
/// <param name="Title">The heading.</param>
/// <param name="Pages">The pages in reading order.</param>
internal sealed record PageGroup(string Title, IReadOnlyList<PlannedPage> Pages)
{
    /// <summary>Gets what the front page says below the heading, if anything.</summary>
    public string? Introduction { get; init; }

    /// <summary>Gets a value indicating whether these pages are outside the course.</summary>
    public bool IsDetour { get; init; }
}
