using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;
using Fundamentals.Notebooks.Display;
using Fundamentals.Notebooks.Documents;
using Fundamentals.Notebooks.Language;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.Classification;
using Microsoft.CodeAnalysis.Text;

namespace Fundamentals.Book.Pages;

/// <summary>
/// Colours C# the way an editor does, by Roslyn's own classifier: it knows types and methods by what they are, not by
/// how they look, because it sees what the code refers to. Code on which Roslyn would not end, or end the process, stays
/// without colours.
/// </summary>
/// <param name="cache">The results of an earlier build, or null to compute everything.</param>
internal sealed class CodeHighlighter(RenderCache? cache = null) : IDisposable
{
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(1);

    private static readonly string[] Framework =
    [
        .. ((string)AppContext.GetData("TRUSTED_PLATFORM_ASSEMBLIES")!)
            .Split(Path.PathSeparator)
            .Where(path => Path.GetFileName(path).StartsWith("System.", StringComparison.Ordinal))
            .Distinct(StringComparer.Ordinal),
        typeof(MimeBundle).Assembly.Location,
    ];

    private readonly RenderCache _cache = cache ?? new();
    private readonly ReadableReferences _references = new();

    // Creating it takes over a second, which a build from the cache doesn't need to spend.
    private readonly Lazy<AdhocWorkspace> _workspace = new(() => new AdhocWorkspace());
    private readonly Dictionary<string, Project> _projects = new(StringComparer.Ordinal);

    /// <summary>Gets how much processor time the colours of one text may take: some code has Roslyn compute for years.</summary>
    public TimeSpan Limit { get; init; } = TimeSpan.FromMinutes(1);

    /// <summary>Colours a source file, in the light of the other files of its project.</summary>
    /// <param name="code">The file's text.</param>
    /// <param name="path">The file's full path.</param>
    public async Task<string> HighlightFileAsync(string code, string path)
    {
        ArgumentNullException.ThrowIfNull(code);
        var folder = Path.GetDirectoryName(path)!;
        if (Path.GetExtension(path) == ".csx")
            return (await HighlightAllAsync([code], NotebookDirectives.ReadImports([code], folder), folder))[0];
        return await _cache.GetOrAddAsync(["file", path, code], () => RenderFileAsync(code, path));
    }

    /// <summary>Colours the cells of a notebook, each in the light of the ones before it.</summary>
    /// <param name="cells">The cells' code.</param>
    /// <param name="prelude">Code that runs before them, such as what they import.</param>
    /// <param name="folder">The folder that <c>#r</c> starts from.</param>
    /// <returns>HTML for each cell, to stand inside a <c>code</c> element.</returns>
    public async Task<IReadOnlyList<string>> HighlightAllAsync(IReadOnlyList<string> cells, string prelude, string folder)
    {
        ArgumentNullException.ThrowIfNull(cells);
        return cells.Count == 0
            ? []
            : await _cache.GetOrAddAsync(
                ["cells", folder, prelude, .. cells], () => RenderCellsAsync(cells, prelude, folder));
    }

    public void Dispose()
    {
        if (_workspace.IsValueCreated)
            _workspace.Value.Dispose();
    }

    private async Task<string> RenderFileAsync(string code, string path)
    {
        var project = ProjectOf(path);
        var document = project.Documents.FirstOrDefault(each => each.FilePath == path)
            ?? project.AddDocument("page.cs", code);
        if (!string.Equals((await document.GetTextAsync()).ToString(), code, StringComparison.Ordinal))
            document = document.WithText(SourceText.From(code));
        var coloured = await ClassifyAsync(document, new TextSpan(0, code.Length));
        return Render(code, new TextSpan(0, code.Length), coloured);
    }

    private async Task<string[]> RenderCellsAsync(IReadOnlyList<string> cells, string prelude, string folder)
    {
        var (text, starts) = Join(cells, prelude);
        var document = NewDocument(Mask(text), folder, SourceCodeKind.Script);
        var coloured = await ClassifyAsync(document, TextSpan.FromBounds(prelude.Length, text.Length));
        return [.. cells.Select((cell, i) => Render(text, TextSpan.FromBounds(starts[i], starts[i] + cell.Length), coloured))];
    }

    private async Task<(TextSpan Span, string? Class)[]> ClassifyAsync(Document document, TextSpan part)
    {
        if (!CodeNesting.IsHarmless((await document.GetTextAsync()).ToString()))
            return [];
        return [.. (await SpansAsync(document, part))
            .Where(span => !ClassificationTypeNames.AdditiveTypeNames.Contains(span.ClassificationType))
            .Select(span => (span.TextSpan, Class: CodeClasses.Of(span.ClassificationType)))
            .Where(span => span.Class is not null)
            .OrderBy(span => span.TextSpan.Start)];
    }

    private async Task<IEnumerable<ClassifiedSpan>> SpansAsync(Document document, TextSpan part)
    {
        using var stop = new CancellationTokenSource();
        var start = Environment.CpuUsage.TotalTime;
        var work = Task.Run(() => Classifier.GetClassifiedSpansAsync(document, part, stop.Token));
        while (!work.IsCompleted)
        {
            await ((Task)work).WaitAsync(Pause).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (work.IsCompleted || Environment.CpuUsage.TotalTime - start <= Limit)
                continue;
            // Not waited for: where it does not look at the token, it goes on until the program ends.
            await stop.CancelAsync();
            return [];
        }

        try
        {
            return await work;
        }
        catch (InsufficientExecutionStackException)
        {
            return [];
        }
    }

    private static (string Text, int[] Starts) Join(IReadOnlyList<string> cells, string prelude)
    {
        var text = new StringBuilder(prelude);
        var starts = new int[cells.Count];
        for (var i = 0; i < cells.Count; i++)
        {
            starts[i] = text.Append('\n').Length;
            text.Append(cells[i]);
        }

        return (text.Append('\n').ToString(), starts);
    }

    // The session's own directives are not C#; as comments of the same length they keep every position.
    private static string Mask(string text) =>
        NotebookDirectives.Load().Replace(NotebookDirectives.Import().Replace(text, AsComment), AsComment);

    private static string AsComment(Match directive) => "//" + directive.Value[2..];

    private static string Render(string text, TextSpan cell, (TextSpan Span, string? Class)[] coloured)
    {
        var html = new StringBuilder(cell.Length * 2);
        var at = cell.Start;
        foreach (var (span, name) in coloured)
        {
            if (span.End <= at || span.Start >= cell.End)
                continue;
            var start = Math.Max(span.Start, at);
            var end = Math.Min(span.End, cell.End);
            html.Append(Html.Escape(text[at..start]));
            html.Append(CultureInfo.InvariantCulture, $"<span class=\"{name}\">{Html.Escape(text[start..end])}</span>");
            at = end;
        }

        return html.Append(Html.Escape(text[at..cell.End])).ToString();
    }

    // Parsing and binding a project costs far more than coloring one file, so its files share that work.
    private Project ProjectOf(string path)
    {
        var root = ProjectFiles.FolderOf(path);
        var folder = root ?? Path.GetDirectoryName(path)!;
        if (_projects.TryGetValue(folder, out var project))
            return project;
        project = NewDocument(SessionUsings.AsGlobalUsings, folder, SourceCodeKind.Regular).Project;
        foreach (var file in root is null ? [] : ProjectFiles.In(root).Where(InputFile.HasContent))
        {
            // Only the colors depend on this text, so an invalid byte is no reason to stop.
            if (File.ReadAllText(file) is var text && CodeNesting.IsHarmless(text))
                project = project.AddDocument(Path.GetFileName(file), SourceText.From(text), filePath: file).Project;
        }

        return _projects[folder] = project;
    }

    private Document NewDocument(string text, string folder, SourceCodeKind kind)
    {
        var options = new CSharpCompilationOptions(
            OutputKind.DynamicallyLinkedLibrary,
            metadataReferenceResolver: _references,
            usings: SessionUsings.Names);
        var project = ProjectInfo.Create(
            ProjectId.CreateNewId(), VersionStamp.Default, "page", "page", LanguageNames.CSharp,
            compilationOptions: options,
            parseOptions: new CSharpParseOptions(LanguageVersion.Latest, DocumentationMode.None, kind),
            metadataReferences: Framework.Select(_references.FromFile));
        var document = DocumentInfo.Create(
            DocumentId.CreateNewId(project.Id), "page.cs", sourceCodeKind: kind, filePath: Path.Combine(folder, "(page)"),
            loader: TextLoader.From(TextAndVersion.Create(SourceText.From(text), VersionStamp.Default)));
        var solution = _workspace.Value.CurrentSolution.AddProject(project).AddDocument(document);
        return solution.GetDocument(document.Id)!;
    }
}
