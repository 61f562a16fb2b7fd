using System.Text.RegularExpressions;
using Fundamentals.Book.Pages;
using Fundamentals.Cli.Running;

namespace Chapters.Tests;

/// <summary>The README, the chapters and the book agree on one order. WorkspaceTests checks the Course view.</summary>
public sealed partial class RecommendedRouteTests
{
    private const string Shop = "../src/Shop/README.md";

    private static IReadOnlyList<string> Stops { get; } = [.. Route(Shop)];

    private static IEnumerable<CourseChapter> Entries => CoursePart.All.SelectMany(part => part.Entries);

    private static IEnumerable<string> OptionalChapters => Stops.Where(IsOptional);

    [Fact]
    public void Parts_AreInTheReadmesTable_AndHaveEveryChapterByNumber()
    {
        var readme = File.ReadAllText(Path.Combine(Book.Root, "README.md"));

        var parts = readme.Split("| **Part ").Skip(1).Select(rows => LinksIn(rows, ChapterRow()));
        var marked = readme.Split('\n').Where(row => row.Contains(", optional |"));

        Assert.Equal(CoursePart.All.Select(part => part.Chapters), parts);
        Assert.Equal(OptionalChapters, marked.SelectMany(row => LinksIn(row, ChapterRow())));
        Assert.All(CoursePart.All, part => Assert.Contains(part.Title, readme));
        Assert.Equal(Book.Chapters.Select(row => row.Data), Entries.Select(entry => entry.File));
    }

    [Fact]
    public void FirstChapter_ListsEveryStop_AndMarksTheOptionalOnes()
    {
        var routes = Book.Load(Stops[0]).Cells.Single(cell => cell.Source.Contains($"# {SymptomRoute.Heading}")).Source;

        Assert.Equal(Stops, LinksIn(routes, MarkdownLink()).Take(Stops.Count));
        Assert.Equal(OptionalChapters, Stops.Where(stop => routes.Contains($"]({stop}) (optional)")));
    }

    [Theory]
    [MemberData(nameof(Book.Chapters), MemberType = typeof(Book))]
    public void Chapter_AfterItsCorePath_SaysWhichStopIsNext(string chapter)
    {
        var cells = Book.Load(chapter).Cells.Select(cell => cell.Source).ToList();
        var introduction = cells.Single(cell => cell.Split('\n').Contains("## Going deeper"));

        // The last chapter leads a reader who took it early back to where they left off.
        var from = Entries.SingleOrDefault(entry => entry.AlsoLeadsTo == chapter)?.File ?? chapter;
        var next = Stops.SkipWhile(stop => stop != from).Skip(1).First(stop => IsOptional(from) || !IsOptional(stop));

        Assert.Equal([next], LinksIn(introduction, NextSentence()));
        Assert.Single(cells, NextSentence().IsMatch);
        if (CoursePart.Find(chapter)!.AlsoLeadsTo is { } offer)
            Assert.Contains(offer, LinksIn(introduction, MarkdownLink()));
    }

    [Fact]
    [Trait("Runs", "InCi")]
    public void FrontPageSidebarAndArrows_FollowTheParts_AndSetOtherNotebooksApart()
    {
        using var folder = new TemporaryFolder();
        var chapters = Book.ChaptersAndTour.Select(row => Book.PathOf(row.Data)).ToList();
        var selection = NotebookSelection.Read(chapters, Book.Root, willRun: false);
        var plan = BookPlanner.Plan(selection, folder.Path, isWholeBook: false);
        var own = new PlannedPage(folder["00-mine.ipynb"], "00-mine.html", PageRole.Chapter, "Mine");
        plan = plan with { Pages = [own, .. plan.Pages] };
        var summaries = plan.Pages.ToDictionary(page => page, page => new ChapterSummary(page.Title, "", 1, 0));
        var files = Route(plan.Shop!.Value.File).Prepend(Book.Tour)
            .Select(stop => stop.Replace(".ipynb", ".html")).ToList();

        var front = new IndexPage(plan, summaries, new HashSet<PlannedPage>()).Render();
        var sidebar = Sidebar.Render(plan, files[0], sections: "");

        foreach (var html in new[] { front.Split("<section class=\"more\">")[0], sidebar })
        {
            Assert.Equal(files.Append(own.File), LinksIn(html, ListedPage()));
            Assert.All(CoursePart.All, part => Assert.Contains(part.Title, html));
        }

        Assert.Equal([own], plan.Pages.Where(page => ReadingOrder.IsDetour(page, plan)));
        var navigation = new PageNavigation(plan);
        foreach (var page in plan.Chapters.Remove(own))
        {
            var way = files.FindAll(file => page.IsOptional || !IsOptional(Path.ChangeExtension(file, "ipynb")));
            var index = way.IndexOf(page.File);
            var neighbors = way.Append(own.File).Where((_, other) => Math.Abs(other - index) == 1).ToList();
            Assert.Equal(neighbors, LinksIn(navigation.Render(page), Neighbor()));
            Assert.Equal(neighbors, LinksIn(navigation.RenderShort(page.File), Neighbor()));
        }

        var afterTen = navigation.RenderWayOn(plan.Chapters.Single(page => page.Number == "10"));
        Assert.Equal(["12", "18", "11"], afterTen.Split("href=\"").Skip(1).Select(link => link[..2]));
    }

    /// <summary>Lists every chapter in reading order, with the shop under the given name.</summary>
    internal static IEnumerable<string> Route(string shop) =>
        CoursePart.All.SelectMany(part => part.EndsInShop ? part.Chapters.Append(shop) : part.Chapters);

    private static bool IsOptional(string stop) => CoursePart.Find(stop)?.IsOptional == true;

    private static IReadOnlyList<string> LinksIn(string text, Regex pattern) =>
        [.. pattern.Matches(text).Select(match => match.Groups["link"].Value)];

    [GeneratedRegex(@"\| \d\d \| \[[^]]+\]\(notebooks/(?<link>[^)]+)\)", RegexOptions.NonBacktracking)]
    private static partial Regex ChapterRow();

    [GeneratedRegex(@"\]\((?<link>[^)]+)\)", RegexOptions.NonBacktracking)]
    private static partial Regex MarkdownLink();

    [GeneratedRegex("<(?:h3|li)><a href=\"(?<link>[^\"]+)", RegexOptions.NonBacktracking)]
    private static partial Regex ListedPage();

    [GeneratedRegex("\"(?:prev|previous|next)\" href=\"(?<link>[^\"]+)", RegexOptions.NonBacktracking)]
    private static partial Regex Neighbor();

    [GeneratedRegex(@"\]\((?<link>[^)]+)\) is next", RegexOptions.NonBacktracking)]
    private static partial Regex NextSentence();
}
