using System.Collections.Immutable;
using Fundamentals.Book.Episodes;
using Fundamentals.Book.Review;

namespace Fundamentals.Book.Pages;

/// <summary>What a page is in the book.</summary>
internal enum PageRole
{
    /// <summary>A chapter, listed in the table of contents.</summary>
    Chapter,

    /// <summary>A challenge, in which the reader builds one node in stages. It's listed after the chapters.</summary>
    Challenge,

    /// <summary>The solutions to a chapter's exercises or a challenge's stages, reached from that page.</summary>
    Solution,

    /// <summary>A lab, shown with its saved outputs and never run.</summary>
    Lab,

    /// <summary>A template for the reader's own simulation. Its page starts from its saved outputs.</summary>
    Extra,

    /// <summary>The shop's introduction, which is listed among the chapters but isn't a notebook.</summary>
    Shop,
}

/// <summary>A notebook and the page it becomes.</summary>
/// <param name="Notebook">The notebook's full path.</param>
/// <param name="File">The page's path within the book, with slashes: <c>solutions/10-partitioning.html</c>.</param>
/// <param name="Role">What it is in the book.</param>
/// <param name="Title">Its first heading as plain text.</param>
internal sealed record PlannedPage(string Notebook, string File, PageRole Role, string Title)
{
    private const string ChallengesFolder = "challenges/";

    /// <summary>Gets the headings below its title, as plain text.</summary>
    public IReadOnlyList<string> Sections { get; init; } = [];

    /// <summary>Gets its questions, takeaways and code review checks.</summary>
    public ChapterRecap Recap { get; init; } = ChapterRecap.None;

    /// <summary>Gets its games as an episode, or null.</summary>
    public Episode? Episode { get; init; }

    /// <summary>Gets a value indicating whether it's a challenge or a challenge's solutions.</summary>
    public bool BelongsToChallenge => File.StartsWith(ChallengesFolder, StringComparison.Ordinal);

    /// <summary>Gets a value indicating whether it's the tour, which works like a chapter without a number.</summary>
    public bool IsTour => Role == PageRole.Chapter && CoursePart.Tour.Chapters.Contains(Path.GetFileName(Notebook));

    /// <summary>Gets its place in the course, or null if it's neither the tour nor one of the chapters.</summary>
    public CourseChapter? InCourse => Role == PageRole.Chapter ? CoursePart.Find(Path.GetFileName(Notebook)) : null;

    /// <inheritdoc cref="CourseChapter.IsOptional"/>
    public bool IsOptional => InCourse?.IsOptional == true;

    /// <summary>Gets the number of the chapter that it is, or belongs to, as the file's name has it: "02"; null where that begins with none, or the title says it: "Lab 2".</summary>
    public string? Number =>
        !BelongsToChallenge && Path.GetFileName(Notebook).Split('-') is [{ Length: > 0 } number, _, ..]
        && number.All(char.IsAsciiDigit) && !Title.Contains(number, StringComparison.Ordinal) ? number : null;

    /// <summary>Gets the title with the number before it, since texts speak of "chapter 02".</summary>
    public string NumberedTitle => Number is null ? Title : $"{Number} · {Title}";

    /// <summary>Gets the script with one of its cells' <see cref="Recordings"/>, as a path within the book.</summary>
    public string RecordingFile(string cell) => $"assets/recordings/{Path.ChangeExtension(File, null)}/{cell}.js";
}

/// <summary>Which notebooks become which pages, and where.</summary>
/// <param name="OutputFolder">The folder of the book, as a full path.</param>
/// <param name="RepositoryRoot">The folder whose source files pages may show, or null where there is none.</param>
/// <param name="Pages">Every page of the book, by role and name, including those written earlier.</param>
internal sealed record BookPlan(string OutputFolder, string? RepositoryRoot, ImmutableArray<PlannedPage> Pages)
{
    /// <summary>The file name of the table of contents.</summary>
    public const string IndexFile = "index.html";

    /// <summary>The folder of the API reference within the book.</summary>
    public const string ApiFolder = "api";

    /// <summary>The first page of the API reference.</summary>
    public const string ApiFile = $"{ApiFolder}/index.html";

    /// <summary>The script with the glossary's definitions, as a path within the book.</summary>
    public const string DefinitionsFile = "assets/definitions.js";

    /// <summary>Gets a value indicating whether this run or an earlier one writes the API reference.</summary>
    public bool HasApiReference { get; init; }

    /// <summary>Gets the folder of the engine with which readers run the cells on the pages, or null where they only read.</summary>
    public string? Engine { get; init; }

    /// <summary>Gets the folder of the chapters that came with this program, or null if it has none.</summary>
    public string? CourseNotebooks { get; init; }

    /// <summary>Gets the address at which the book's folder will be hosted, or null if that isn't known.</summary>
    public Uri? SiteUrl { get; init; }

    /// <summary>Gets a value indicating whether the engine includes the playground's simulator.</summary>
    public bool HasPlayground =>
        Engine is not null && (IsEngineBuilding || Directory.Exists(Path.Combine(Engine, "playground")));

    /// <summary>Gets a value indicating whether the engine is still being built, with its playground.</summary>
    public bool IsEngineBuilding { get; init; }

    /// <summary>Gets the glossary's full path and its page in the book, or null if the repository has no glossary.</summary>
    public (string Source, string File)? Glossary => Document("docs", "glossary.md");

    /// <summary>Gets the same for the shop's introduction, which links to its tickets.</summary>
    public (string Source, string File)? Shop => Document("src", "Shop", "README.md");

    /// <summary>Gets the chapters in reading order.</summary>
    public ImmutableArray<PlannedPage> Chapters =>
        [.. ReadingOrder.PagesOf(this).Where(page => page.Role == PageRole.Chapter)];

    /// <summary>Gets the labs in reading order.</summary>
    public ImmutableArray<PlannedPage> Labs => [.. Pages.Where(page => page.Role == PageRole.Lab)];

    /// <summary>Gets the extra notebooks in reading order.</summary>
    public ImmutableArray<PlannedPage> Extras => [.. Pages.Where(page => page.Role == PageRole.Extra)];

    /// <summary>Finds the page of a notebook, or null.</summary>
    /// <param name="notebook">The notebook's full path.</param>
    public PlannedPage? PageOf(string notebook) => Pages.FirstOrDefault(page => page.Notebook == notebook);

    /// <summary>Says whether a page can be played as an episode, which takes a live book.</summary>
    public bool HasEpisode(PlannedPage page) => Engine is not null && page.Episode is not null;

    /// <summary>Says whether a notebook becomes this page, also on a file system that ignores case.</summary>
    public bool HasNotebookAt(string file) =>
        Pages.Any(page => page.File.Equals(file, StringComparison.OrdinalIgnoreCase));

    /// <summary>Finds the solutions of a chapter or challenge, or the reverse. Their files have the same name.</summary>
    public PlannedPage? Counterpart(PlannedPage page) => Pages.FirstOrDefault(other =>
        (page.Role, other.Role) is (PageRole.Chapter or PageRole.Challenge, PageRole.Solution)
            or (PageRole.Solution, PageRole.Chapter or PageRole.Challenge)
        && other.BelongsToChallenge == page.BelongsToChallenge
        && Path.GetFileName(other.Notebook) == Path.GetFileName(page.Notebook));

    /// <summary>Gets the name of a file that pages may show: its path within the repository, with slashes.</summary>
    public string NameOf(string path) =>
        Path.GetRelativePath(RepositoryRoot ?? Path.GetDirectoryName(path)!, path).Replace(Path.DirectorySeparatorChar, '/');

    /// <summary>Gets the page that shows a source file or document, as a path within the book.</summary>
    public string SourcePageOf(string path) => $"source/{NameOf(path)}.html";

    /// <summary>Gets the full path of a file of the book.</summary>
    public string FullPath(string file) => Path.Combine(OutputFolder, file.Replace('/', Path.DirectorySeparatorChar));

    /// <summary>Gets the address of one file of the book as seen from another.</summary>
    public string Address(string fromFile, string toFile)
    {
        var relative = Path.GetRelativePath(Path.GetDirectoryName(FullPath(fromFile))!, FullPath(toFile));
        return string.Join('/', relative.Split(Path.DirectorySeparatorChar).Select(Uri.EscapeDataString));
    }

    private (string Source, string File)? Document(params string[] names) =>
        RepositoryRoot is not null && Path.Combine([RepositoryRoot, .. names]) is var path && File.Exists(path)
        && RepositoryFiles.Find(RepositoryRoot, path) is { } source
            ? (source, SourcePageOf(source))
            : null;
}
