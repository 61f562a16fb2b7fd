using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.RegularExpressions;
using Fundamentals.Book.Lessons;
using Fundamentals.Notebooks.Documents;
using Markdig.Syntax;

namespace Fundamentals.Book.Pages;

/// <summary>Where the reader's work belongs on a notebook's page. See FrontEnd/contract.ts.</summary>
/// <param name="IsSolutions">Whether the page has a chapter's solutions, which don't count as progress.</param>
/// <param name="Exercises">The exercises that the reader can solve here.</param>
/// <param name="Tasks">The open-ended tasks, each of which gets an empty cell.</param>
/// <param name="Progress">The cell that lists the solved exercises, if there is one.</param>
internal sealed partial record WorkData(
    bool IsSolutions, IReadOnlyList<ExerciseSummary> Exercises, IReadOnlyList<TaskData> Tasks, ProgressData? Progress)
{
    /// <summary>The tag of the cell in which the reader writes a challenge's node.</summary>
    public const string NodeTag = "node";

    private const string TaskPrefix = "Build it";

    private static readonly JsonSerializerOptions Json =
        new(JsonSerializerDefaults.Web) { DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull };

    /// <summary>Gets the key of the cell that a challenge's stages check, or null if there is none.</summary>
    public string? Node { get; init; }

    /// <summary>Gets a value indicating whether reading the page leaves the bookmark where it is.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsDetour { get; init; }

    /// <summary>Gets the sets of exercises that earned the page's tick in a release, or null if there are none.</summary>
    public string[][]? EarlierTicks =>
        Fundamentals.Exercises.EarlierTicks.OfChapterWith(Exercises.Select(each => each.Id)) is [_, ..] sets
            ? sets
            : null;

    /// <summary>Finds them in a notebook.</summary>
    /// <param name="role">What the notebook is in the book.</param>
    /// <param name="notebook">The notebook.</param>
    /// <param name="headings">The headings of its rendered page, which have the anchors.</param>
    public static WorkData Of(PageRole role, NotebookDocument notebook, IEnumerable<PageHeading> headings)
    {
        if (role == PageRole.Solution)
            return new WorkData(IsSolutions: true, [], [], Progress: null);
        var sections = SectionsOf(notebook, headings).ToList();
        var cells = notebook.Cells.Index().Where(entry => entry.Item.Kind == CellKind.Code).ToList();
        var optional = GoingDeeper.ExercisesIn(notebook);
        var own = LessonExercise.In(notebook);
        var exercises =
            from section in sections
            let title = ExerciseTitle.Parse(section.Title, own)
            let check = cells.Find(cell => cell.Index > section.CellIndex && cell.Item.HasTag("exercise"))
            where title is not null && check.Item is not null
            let key = CodeCell.KeyOf(check.Item, check.Index)
            select new ExerciseSummary(title.Id, title.Text, section.Anchor, key, optional.Contains(title.Id));
        var progress =
            from cell in cells
            let match = ProgressCode().Match(cell.Item.Source)
            where match.Success
            let title = $"{match.Groups["kind"].Value} {match.Groups["number"].Value}"
            select new ProgressData(CodeCell.KeyOf(cell.Item, cell.Index), title);
        var nodes = from cell in cells where cell.Item.HasTag(NodeTag) select CodeCell.KeyOf(cell.Item, cell.Index);
        return new WorkData(IsSolutions: false, [.. exercises], [.. TasksOf(sections)], progress.LastOrDefault())
        {
            Node = nodes.FirstOrDefault(),
        };
    }

    /// <summary>Renders it as a script element.</summary>
    public string ToHtml()
    {
        var json = Html.EscapeJson(JsonSerializer.Serialize(this, Json));
        return $"<script type=\"application/json\" id=\"work-data\">{json}</script>\n";
    }

    // The key comes from the cell's ID, so saved code stays with its task when the heading is reworded.
    private static IEnumerable<TaskData> TasksOf(IEnumerable<Section> sections) => sections
        .Where(section => section.Title.StartsWith(TaskPrefix, StringComparison.Ordinal))
        .GroupBy(section => section.CellKey, StringComparer.Ordinal)
        .SelectMany(cell => cell.Select((section, index) => new TaskData(
            FormattableString.Invariant($"task-{index + 1}-{cell.Key}"), section.Anchor, cell.Key, section.EndLine)));

    private static IEnumerable<Section> SectionsOf(NotebookDocument notebook, IEnumerable<PageHeading> headings)
    {
        var anchors = headings.GroupBy(heading => heading.Text, heading => heading.Slug, StringComparer.Ordinal)
            .ToDictionary(group => group.Key, group => new Queue<string>(group), StringComparer.Ordinal);
        foreach (var (index, cell) in notebook.Cells.Index().Where(entry => entry.Item.Kind == CellKind.Markdown))
        {
            var blocks = MarkdownHtml.Parse(cell.Source).OfType<HeadingBlock>()
                .Where(block => block.Level <= MarkdownHtml.LowestSection).ToList();
            foreach (var (position, block) in blocks.Index())
            {
                var title = MarkdownHtml.PlainText(block.Inline);
                var endLine = blocks.ElementAtOrDefault(position + 1)?.Line ?? cell.Source.Count('\n') + 1;
                if (anchors.TryGetValue(title, out var unused) && unused.TryDequeue(out var anchor))
                    yield return new Section(title, anchor, index, CodeCell.KeyOf(cell, index), endLine);
            }
        }
    }

    [GeneratedRegex(
        @"\A\s*(?<kind>Chapter|Challenge)(?<number>[0-9]+)\.Progress\s*\z", RegexOptions.ExplicitCapture, 1000)]
    private static partial Regex ProgressCode();

    private sealed record Section(string Title, string Anchor, int CellIndex, string CellKey, int EndLine);
}

/// <summary>An exercise on a page.</summary>
/// <param name="Id">Its number, such as <c>7.1</c>.</param>
/// <param name="Title">Its title.</param>
/// <param name="Anchor">The ID of its heading.</param>
/// <param name="Cell">The key of the cell that checks it.</param>
/// <param name="IsOptional">Whether it's under "Going deeper".</param>
internal sealed record ExerciseSummary(string Id, string Title, string Anchor, string Cell, bool IsOptional = false);

/// <summary>An open-ended task.</summary>
/// <param name="Key">The key of its empty cell.</param>
/// <param name="Anchor">The ID of its heading.</param>
/// <param name="Cell">The key of the Markdown cell that describes it.</param>
/// <param name="EndLine">How many lines of that cell come before the empty cell.</param>
internal sealed record TaskData(string Key, string Anchor, string Cell, int EndLine);

/// <summary>The cell that lists a chapter's solved exercises.</summary>
/// <param name="Cell">Its key.</param>
/// <param name="Title">What its output calls the chapter.</param>
internal sealed record ProgressData(string Cell, string Title);
