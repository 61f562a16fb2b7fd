using System.Text;
using Fundamentals.Book.Lessons;
using Fundamentals.Book.Pages;
using Fundamentals.Cli.Workspaces;
using Fundamentals.Notebooks.Dependencies;
using Fundamentals.Notebooks.Documents;
using Markdig.Extensions.Tables;
using Markdig.Syntax;
using Markdig.Syntax.Inlines;

namespace Fundamentals.Cli.Editor;

/// <summary>What the extension knows about the course. See <c>Course</c> in FrontEnd/vscode/contract.ts.</summary>
/// <param name="Outline">The top rows of the course view.</param>
/// <param name="Help">Each exercise's hints and solution as HTML, by the start of its check.</param>
/// <param name="Notebooks">The notebooks as they were published.</param>
internal sealed record CourseOutline(
    IReadOnlyList<CourseOutline.Entry> Outline,
    IReadOnlyDictionary<string, string> Help,
    IReadOnlyList<CourseOutline.Original> Notebooks)
{
    /// <summary>Gets the short way in, which isn't part of the <see cref="Route"/>.</summary>
    public Entry Tour => Outline[0];

    /// <summary>Gets the chapters, the shop and the challenges, in reading order.</summary>
    public IReadOnlyList<Entry> Route { get; init; } = [];

    /// <summary>Reads it from a workspace's files, whose links already point within the workspace.</summary>
    public static CourseOutline Of(IReadOnlyList<WorkspaceFile> files)
    {
        var notebooks = files.Where(file => WorkspaceFile.IsNotebook(file.Name))
            .ToDictionary(file => file.Name, file => NotebookDocument.Parse(Encoding.UTF8.GetString(file.Content), file.Name));
        var tickets = files.Where(file => FolderOf(file.Name) == "shop/tickets")
            .Select(file => new Entry(Headings(Encoding.UTF8.GetString(file.Content)).First(), file.Name));
        var shop = new Entry(CoursePart.ShopTitle, "shop/README.md") { Children = [.. tickets] };
        var parts = CoursePart.All.Select(part => Group(part.Title, StopsIn(part))).ToList();
        var challenges = Group("Challenges", In("challenges").Select(EntryOf));
        var tour = new Entry(CoursePart.Tour.Title, WorkspaceContents.Tour);
        return new(
            [
                notebooks.TryGetValue(tour.Path!, out var played) ? WithRounds(tour, played) : tour,
                Group(CoursePart.CourseTitle, parts),
                challenges,
                Group("Labs", In("labs").Select(EntryOf)),
                Group(SymptomRoute.Heading, In("").SelectMany(SymptomsIn)),
                Group("Your own simulations", In("extras").Select(EntryOf)),
            ],
            In("").Concat(In("challenges")).SelectMany(chapter => HelpIn(chapter, notebooks)).DistinctBy(help => help.Check).ToDictionary(),
            [.. notebooks.Values.Select(OriginalOf)])
        {
            Route = [.. parts.Append(challenges).SelectMany(group => group.Children)],
        };

        IEnumerable<Entry> StopsIn(CoursePart part)
        {
            var chapters =
                from chapter in part.Entries
                where notebooks.ContainsKey(chapter.File)
                let notebook = notebooks[chapter.File]
                select WithRounds(EntryOf(notebook), notebook) with { IsOptional = chapter.IsOptional };
            return part.EndsInShop ? chapters.Append(shop) : chapters;
        }

        IEnumerable<NotebookDocument> In(string folder) =>
            notebooks.Where(notebook => FolderOf(notebook.Key) == folder).Select(notebook => notebook.Value);

        Entry EntryOf(NotebookDocument notebook)
        {
            var headings = Texts(notebook).SelectMany(Headings).ToList();
            var optional = GoingDeeper.ExercisesIn(notebook);
            var own = LessonExercise.In(notebook);
            var exercises =
                from heading in headings
                let title = ExerciseTitle.Parse(heading, own)
                where title is not null
                let isOptional = optional.Contains(title.Id)
                let label = heading.StartsWith(ExerciseTitle.Prefix, StringComparison.Ordinal) ? title.Text : heading
                select new Entry(label, notebook.Path, heading)
                {
                    Exercise = title.Id,
                    Check = CheckOf(title.Id, notebook),
                    IsOptional = isOptional,
                };
            var name = headings.FirstOrDefault() ?? notebook.Path;
            var isChapter = FolderOf(notebook.Path) == "";
            return new(isChapter ? $"{notebook.Path[..2]} {Shorten(name)}" : name, notebook.Path)
            {
                Children = [.. exercises],
                EarlierTicks = ChapterSummary.Of(notebook).EarlierTicks,
            };
        }
    }

    private static Entry Group(string title, IEnumerable<Entry> children) => new(title) { Children = [.. children] };

    private static Entry WithRounds(Entry entry, NotebookDocument notebook) =>
        entry with { Rounds = [.. Rounds.In(notebook)], HasEpisode = Rounds.HasEpisode(notebook) };

    // A chapter's whole title would push its progress out of view.
    private static string Shorten(string title) =>
        title.Split([":", " of ", " and "], StringSplitOptions.None)[0];

    private static string? CheckOf(string exerciseId, NotebookDocument notebook) => notebook.Cells
        .Where(cell => cell.HasTag(ChapterHelp.ExerciseTag) && ChapterHelp.CheckedBy(cell)?.Id == exerciseId)
        .Select(ChapterHelp.CheckIn)
        .FirstOrDefault();

    private static string FolderOf(string name) => name[..Math.Max(0, name.LastIndexOf('/'))];

    private static string FirstLine(NotebookDocument notebook) => notebook.Cells.FirstOrDefault()?.Source.Split('\n')[0] ?? "";

    private static IEnumerable<string> Texts(NotebookDocument notebook) =>
        notebook.Cells.Where(cell => cell.Kind == CellKind.Markdown).Select(cell => cell.Source);

    private static IEnumerable<string> Headings(string markdown) =>
        MarkdownHtml.Parse(markdown).OfType<HeadingBlock>().Select(heading => MarkdownHtml.PlainText(heading.Inline));

    private static Original OriginalOf(NotebookDocument notebook)
    {
        var cells = CodeOf(notebook);
        var loadsPackages = cells.Any(cell => cell.Code.Contains("#r \"nuget:", StringComparison.Ordinal));
        var isRepeatable = FolderOf(notebook.Path) != "labs" && !loadsPackages;
        return new(notebook.Path, WorkspaceFile.EditionOf(notebook), FirstLine(notebook), isRepeatable, cells);
    }

    private static PublishedCell[] CodeOf(NotebookDocument notebook)
    {
        var mutations = MutationRecord.Read(notebook);
        return [.. notebook.Cells.Where(cell => cell is { Kind: CellKind.Code, Id: not null })
            .Select(cell => new PublishedCell(
                cell.Id!, cell.Source, mutations?[cell.Id!].ToList(), IsGame: Rounds.TitleOf(cell) is not null))];
    }

    private static IEnumerable<Entry> SymptomsIn(NotebookDocument chapter) =>
        from row in MarkdownHtml.Parse(SymptomRoute.TextIn(chapter)).Descendants<TableRow>()
        from link in row.Descendants<LinkInline>().Take(1)
        let symptom = MarkdownHtml.PlainText(row.Descendants<ParagraphBlock>().First().Inline)
        select new Entry(symptom, link.Url, MarkdownHtml.PlainText(link));

    private static IEnumerable<(string Check, string Html)> HelpIn(
        NotebookDocument chapter, Dictionary<string, NotebookDocument> notebooks)
    {
        var link = $"solutions/{Path.GetFileName(chapter.Path)}";
        if (!notebooks.TryGetValue($"{FolderOf(chapter.Path)}/{link}".TrimStart('/'), out var solutions))
            return [];
        var found = (
            from cell in chapter.Cells
            let exercise = ChapterHelp.CheckedBy(cell)
            where exercise is not null && cell.HasTag(ChapterHelp.ExerciseTag)
            let solution = Solution.Find(solutions, other => ChapterHelp.CheckedBy(other) == exercise)
            where solution is not null
            select (Cell: cell, Help: new ExerciseHelp(exercise), Solution: solution)).ToList();
        var code = StageSolutions.ToPaste(found.Select(each => (each.Solution.Code, each.Help.IsStage ? each.Cell.Source : null)));
        return found.Zip(code, (each, shown) => (ChapterHelp.CheckIn(each.Cell), (each.Help with
        {
            Code = SyntaxColors.ToHtml(shown),
            Explanation = $"<p><a href=\"{Html.Escape($"{link}#{each.Solution.Anchor}")}\">Read the explanation</a></p>",
        }).ToHtml()));
    }

    /// <summary>A row of the course view, which opens a file at a heading.</summary>
    internal sealed record Entry(string Title, string? Path = null, string? Heading = null)
    {
        public string? Exercise { get; init; }

        public string? Check { get; init; }

        public bool IsOptional { get; init; }

        public IReadOnlyList<string[]> EarlierTicks { get; init; } = [];

        public IReadOnlyList<Rounds.Round> Rounds { get; init; } = [];

        public bool HasEpisode { get; init; }

        public IReadOnlyList<Entry> Children { get; init; } = [];
    }

    /// <summary>A notebook of the course. Its cells are repeatable unless they change something outside a simulation.</summary>
    internal sealed record Original(
        string Path, string? Edition, string FirstLine, bool IsRepeatable, IReadOnlyList<PublishedCell> Cells);

    /// <summary>A code cell, and the cells that it mutated in the published run if that was recorded.</summary>
    internal sealed record PublishedCell(string Key, string Code, IReadOnlyList<string>? Mutates, bool IsGame);
}
