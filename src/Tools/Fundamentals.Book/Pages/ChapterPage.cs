using System.Collections.Immutable;
using System.Globalization;
using Fundamentals.Book.Episodes;
using Fundamentals.Book.Lessons;
using Fundamentals.Notebooks.Display;
using Fundamentals.Notebooks.Documents;

namespace Fundamentals.Book.Pages;

/// <summary>A written page and what was noticed on the way.</summary>
/// <param name="Html">The page.</param>
/// <param name="Sources">Source files and documents that the page links to, and the pages of the book that show them.</param>
/// <param name="Problems">What is wrong with the text, to be read after its name: "links to a.md, which is not there".</param>
internal sealed record RenderedPage(string Html, IReadOnlyDictionary<string, string> Sources, ImmutableArray<string> Problems);

/// <summary>Renders a notebook that has run as a page.</summary>
/// <param name="plan">The book.</param>
/// <param name="page">The page to write.</param>
/// <param name="run">The notebook with its outputs, and how its run ended.</param>
internal sealed class ChapterPage(BookPlan plan, PlannedPage page, NotebookRun run)
{
    private readonly NotebookDocument _document =
        WorkspaceFolds.RemoveFromQuestions(PreviewNote.RemoveFrom(run.Document));

    private readonly PageNavigation _navigation = new(plan);

    public async Task<RenderedPage> RenderAsync(CodeHighlighter highlighter, RenderCache cache)
    {
        var code = await HighlightAsync(highlighter);
        var links = new LinkResolver(plan, page.File, page.Notebook);
        var markdown = new MarkdownHtml(links, code)
        {
            AnchorsCells = true,
            Sanitize = Sanitize,
            AliasOf = heading => ExerciseTitle.NumberedAnchor(page.Role, heading),
        };
        var outputs = new OutputHtml(Sanitize, text => markdown.Render(text));
        var chapterHelp = new ChapterHelp(plan, page);
        var help = await chapterHelp.FindAsync(_document, highlighter);
        var own = LessonExercise.In(_document);
        List<string> problems = [.. chapterHelp.Problems];
        foreach (var (source, file) in chapterHelp.Sources)
            links.Sources[source] = file;
        // Nobody is to look for the cell that failed.
        var cells = new ChapterCells(foldsAnswers: run.Failure is null) { WayOn = _navigation.RenderWayOn(page) };
        foreach (var (index, cell) in _document.Cells.Index())
        {
            var host = HostData.Of(cell, problems);
            if (cell.HasTag(Prompts.AfterAnswerTag))
                cells.EndAnswers();
            cells.Explain(Explanation.At(_document, index));
            if (cell.Kind == CellKind.Markdown)
                cells.AddText(markdown.RenderParts(TextOf(cell, index), cell), host);
            else if (cell.Kind == CellKind.Code && !string.IsNullOrWhiteSpace(cell.Source))
                cells.AddCode(Rendered(cell, index) with { Host = host }, endsExercise: cell.HasTag(ChapterHelp.ExerciseTag));
        }

        var work = WorkData.Of(page.Role, _document, markdown.Headings) with
        {
            IsDetour = ReadingOrder.IsDetour(page, plan),
        };

        var episode = RenderEpisode(markdown, problems);

        var body = $"""
            {RenderLayout(markdown, cells)}
            {work.ToHtml()}{episode}
            {(plan.Engine is not null ? Notebook() + PageData.Of(plan, page, _document, cache).ToHtml() : "")}
            """;
        var lead = ChapterSummary.Of(_document).Lead;
        var framed = PageFrame.Wrap(plan, page.File, page.NumberedTitle, body, AbilitiesWith(outputs, episode), lead);
        return new RenderedPage(framed, links.Sources, [.. markdown.Problems, .. problems]);

        string Sanitize(string html) => cache.GetOrAdd(["sanitize", html], () => SafeHtml.Of(html));

        string TextOf(Cell cell, int index) =>
            own.Any(exercise => exercise.TextIndex == index) ? LessonExercise.WithoutHelp(cell.Source) : cell.Source;

        CodeCell Rendered(Cell cell, int index) => new(
            CodeCell.KeyOf(cell, index),
            cell.ExecutionCount,
            code[cell.Source],
            IsHidden: cell.HasTag(CodeCell.HideInputTag) || CodeCell.IsSetup(cell.Source),
            string.Concat(cell.Outputs.Select(outputs.Render)))
        {
            IsOutputFirst = cell.HasTag(CodeCell.OutputFirstTag),
            Guesses = CodeCell.GuessesOf(cell),
            Answer = AnswerOf(cell, problems),
            Purpose = CodeCell.PurposeOf(cell.Source),
            HasFailed = cell.Outputs.Any(output => output is ErrorOutput),
            Help = own.FirstOrDefault(exercise => exercise.CheckIndex == index) is { } exercise
                ? ExerciseHelp.HtmlOf(exercise, text => markdown.Render(text))
                : help.GetValueOrDefault(index)?.ToHtml(),
        };
    }

    private string RenderLayout(MarkdownHtml markdown, ChapterCells cells)
    {
        // With :has() instead of this class, Chromium restyles the whole chapter after each move of a control.
        var opensWithGame = _document.Cells.Any(cell => cell.HasTag(CodeCell.OutputFirstTag));
        return $"""
            <div class="layout">
            {Sidebar.Render(plan, page.File, PageContents.Render(markdown.Headings))}
            <main id="main">
            <article{(opensWithGame ? " class=\"opens-with-game\"" : "")}>
            {Number()}{FailureNotice()}{cells.ToHtml()}</article>
            {_navigation.Render(page)}
            </main>
            </div>
            """;
    }

    private string? RenderEpisode(MarkdownHtml markdown, List<string> problems) =>
        plan.Engine is not null && run.Failure is null && Episode.Of(_document, problems) is { } episode
            ? new EpisodeData(plan, page, markdown).ToHtml(episode)
            : null;

    private PredictionAnswer? AnswerOf(Cell cell, List<string> problems)
    {
        var answer = PredictionAnswer.Of(cell, out var problem);
        // A cell that failed or didn't run asks for no prediction.
        if (problem is not null && run.Failure is null && !cell.Outputs.IsEmpty)
            problems.Add(problem);
        return answer;
    }

    // A cell that runs on the page may draw where none did before.
    private PageAbilities AbilitiesWith(OutputHtml outputs, string? episode) =>
        (plan.Engine is not null ? PageAbilities.Live | PageAbilities.Charts : PageAbilities.None)
        | (outputs.ChartCount > 0 ? PageAbilities.Charts : PageAbilities.None)
        | (outputs.HasCompiledCharts ? PageAbilities.CompiledCharts : PageAbilities.None)
        | (episode is not null ? PageAbilities.Episode : PageAbilities.None)
        | (page.Role == PageRole.Chapter ? PageAbilities.Present : PageAbilities.None);

    // What a reader may change, run and take home: the notebook without what it put out.
    private string Notebook()
    {
        var cells = _document.Cells
            .Select(cell => cell.Kind == CellKind.Code ? cell.WithOutputs([], executionCount: null) : cell);
        var json = Html.EscapeJson(_document.WithCells(cells).ToJson());
        return $"<script type=\"application/json\" id=\"notebook\">{json}</script>\n";
    }

    private async Task<Dictionary<string, string>> HighlightAsync(CodeHighlighter highlighter)
    {
        var folder = Path.GetDirectoryName(page.Notebook)!;
        var cells = _document.Cells.Where(cell => cell.Kind == CellKind.Code).Select(cell => cell.Source).ToArray();
        var blocks = _document.Cells.Where(cell => cell.Kind == CellKind.Markdown)
            .SelectMany(cell => MarkdownHtml.CodeBlocks(cell.Source));
        string[] all = [.. cells.Concat(blocks)];
        var coloured = await highlighter.HighlightAllAsync(all, NotebookDirectives.ReadImports(cells, folder), folder);
        var byText = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (var (text, html) in all.Zip(coloured))
            byText.TryAdd(text, html);
        return byText;
    }

    private string Number() => page.Number is null ? string.Empty : $"<p class=\"chapter-number\">Chapter {page.Number}</p>\n";

    private string FailureNotice()
    {
        if (run.Failure is not { } failure)
            return string.Empty;
        var place = failure.Error.Line is { } line
            ? string.Create(CultureInfo.InvariantCulture, $"cell {failure.CellNumber}, line {line}")
            : string.Create(CultureInfo.InvariantCulture, $"cell {failure.CellNumber}");
        return $"""
            <p class="failure" role="alert">This notebook stopped at <a href="#cell-{failure.CellNumber}">{place}</a>: {Html.Escape(failure.Error.Name)}. Later cells were not run.</p>

            """;
    }
}
