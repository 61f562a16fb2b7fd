using Fundamentals.Book.Glossary;
using Fundamentals.Book.Reference;
using Fundamentals.Book.Review;
using Fundamentals.Book.Search;
using Fundamentals.Notebooks.Documents;

namespace Fundamentals.Book.Pages;

/// <summary>Writes the pages of a book, each as a whole or not at all.</summary>
/// <param name="plan">The book.</param>
/// <param name="cache">The results of an earlier build's slow steps.</param>
internal sealed class BookWriter(BookPlan plan, RenderCache cache) : IDisposable
{
    private readonly CodeHighlighter _highlighter = new(cache);
    private readonly HashSet<string> _written = new(StringComparer.Ordinal);
    private readonly HashSet<string> _writtenSources = new(StringComparer.Ordinal);
    private readonly List<KeyValuePair<string, string>> _postponedSources = [];

    /// <summary>Gets what to call with each file's path within the book, as soon as a reader can load it.</summary>
    public Action<string>? OnWritten { get; init; }

    /// <summary>Gets the pages written so far, as paths within the book.</summary>
    public IReadOnlySet<string> Written => _written;

    /// <summary>Writes what all pages share.</summary>
    public void WriteAssets()
    {
        foreach (var file in BookAssets.Write(plan))
            OnWritten?.Invoke(file);
    }

    /// <summary>Writes the glossary's definitions, which chapters show on hover and focus.</summary>
    public void WriteDefinitions()
    {
        if (plan.Glossary is not { } glossary)
            return;
        var entries = GlossaryEntry.ReadAll(InputFile.ReadText(glossary.Source));
        Write(BookPlan.DefinitionsFile, DataScript.Of("bookGlossary", new { Version = 1, Entries = entries }));
    }

    /// <summary>Writes the page of a notebook that has run, and those of the source files and documents it links to.</summary>
    /// <returns>What is wrong with the notebook's texts, as <see cref="RenderedPage.Problems"/> has it.</returns>
    public async Task<IReadOnlyList<string>> WriteAsync(PlannedPage page, NotebookRun run)
    {
        var chapter = SavedRunNote.AddTo(run.Document, page) is { } saved
            ? new ChapterPage(plan with { Engine = null }, page, run with { Document = saved })
            : new ChapterPage(plan, page, run);
        var rendered = await chapter.RenderAsync(_highlighter, cache);
        if (plan.Engine is not null && CourseCode.RecordingsOf(run.Document, plan.CourseNotebooks) is { } recordings)
        {
            foreach (var cell in recordings.Cells)
                Write(page.RecordingFile(cell), recordings.ToScript(cell));
        }

        // Readers are waiting for the chapters, and source files are slow to highlight.
        if (plan.IsEngineBuilding)
            _postponedSources.AddRange(rendered.Sources);
        else
            await WriteSourcesAsync(rendered.Sources);
        Write(page.File, rendered.Html);
        return rendered.Problems;
    }

    /// <summary>
    /// Writes the glossary and the shop's pages, which the header and the front page link to, and then the source files
    /// and documents that <see cref="WriteAsync"/> postponed while the engine was building.
    /// </summary>
    public Task WriteDocumentsAsync() => WriteSourcesAsync(
        new[] { plan.Glossary, plan.Shop }.OfType<(string, string)>().ToDictionary().Concat(_postponedSources));

    /// <summary>Writes the API reference for the libraries in the repository.</summary>
    public void WriteApiReference()
    {
        // Apart from the libraries, these pages depend only on the frame around them.
        var frame = PageFrame.Wrap(plan, BookPlan.ApiFile, string.Empty, string.Empty, PageAbilities.None);
        var pages = cache.GetOrAdd(["api", frame], () =>
            new ApiPages(plan, CourseLibraries.Load(plan.RepositoryRoot!)).Render().ToDictionary());
        foreach (var (file, html) in pages)
            Write(file, html);
    }

    /// <summary>Writes the playground's page, if the book has its simulator.</summary>
    public void WritePlayground()
    {
        if (plan.HasPlayground)
            Write(PlaygroundPage.File, PlaygroundPage.Render(plan));
    }

    /// <summary>Writes the review and the takeaways, if any chapter has something for them.</summary>
    public void WriteReview()
    {
        if (ReviewPage.IsIn(plan))
            Write(ReviewPage.File, ReviewPage.Render(plan));
        if (TakeawaysPage.IsIn(plan))
            Write(TakeawaysPage.File, TakeawaysPage.Render(plan));
    }

    /// <summary>Writes the redirects from addresses that readers may have kept.</summary>
    public void WriteRedirects()
    {
        foreach (var (file, html) in DatedPageRedirects.Render(plan))
            Write(file, html);
    }

    /// <summary>Writes the search index. Call it after the pages that it should cover have been written.</summary>
    public void WriteSearchIndex() => Write(SearchIndex.ScriptFile, SearchIndex.Render(plan, cache));

    /// <summary>Writes the table of contents.</summary>
    public void WriteIndex(IReadOnlyDictionary<PlannedPage, ChapterSummary> summaries, IReadOnlySet<PlannedPage> failed) =>
        Write(BookPlan.IndexFile, new IndexPage(plan, summaries, failed).Render());

    public void Dispose() => _highlighter.Dispose();

    // Documents link to further files, and to each other.
    private async Task WriteSourcesAsync(IEnumerable<KeyValuePair<string, string>> sources)
    {
        var waiting = new Queue<KeyValuePair<string, string>>(sources);
        while (waiting.TryDequeue(out var next))
        {
            var (source, file) = next;
            if (!_writtenSources.Add(file))
                continue;
            if (!DocumentPage.IsOf(source))
            {
                Write(file, await SourcePage.RenderAsync(plan, file, source, _highlighter));
                continue;
            }

            var document = await DocumentPage.RenderAsync(plan, file, source, _highlighter);
            Write(file, document.Html);
            foreach (var linked in document.Sources)
                waiting.Enqueue(linked);
        }
    }

    private void Write(string file, string html)
    {
        OwnFile.Write("--output", plan.FullPath(file), html);
        _written.Add(file);
        OnWritten?.Invoke(file);
    }
}
