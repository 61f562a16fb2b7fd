using System.Text.Json;
using System.Text.Json.Serialization;
using Fundamentals.Notebooks.Dependencies;
using Fundamentals.Notebooks.Documents;
using Fundamentals.Notebooks.Language;

namespace Fundamentals.Book.Pages;

/// <summary>What a live page knows about its cells before the engine starts. See FrontEnd/contract.ts.</summary>
/// <param name="Version">The version of the contract.</param>
/// <param name="Page">The page's path within the book.</param>
/// <param name="Cells">Its code cells, from top to bottom.</param>
internal sealed record PageData(int Version, string Page, IReadOnlyList<CellData> Cells)
{
    /// <summary>The same as <c>CONTRACT_VERSION</c> in contract.ts.</summary>
    public const int ContractVersion = 1;

    // Some code keeps Roslyn busy for years.
    private static readonly TimeSpan AnalysisLimit = TimeSpan.FromMinutes(1);

    private static readonly JsonSerializerOptions Json =
        new(JsonSerializerDefaults.Web) { DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull };

    /// <summary>Gets the edition's ID. It's empty until <see cref="Pages.Edition"/> stamps the written page.</summary>
    [JsonPropertyOrder(-1)]
    public string Edition { get; } = string.Empty;

    /// <summary>Gets a value indicating whether the cells are <see cref="CourseCode"/>.</summary>
    public bool IsCourseCode { get; init; }

    /// <summary>Gets the address of each recording of moves, by its cell's key.</summary>
    public IReadOnlyDictionary<string, string>? Recordings { get; init; }

    /// <summary>Analyzes a notebook.</summary>
    public static PageData Of(BookPlan plan, PlannedPage page, NotebookDocument notebook, RenderCache cache)
    {
        var mutations = MutationRecord.Read(notebook);
        var cells =
            from entry in notebook.Cells.Index()
            let code = entry.Item.Source
            where entry.Item.Kind == CellKind.Code && !string.IsNullOrWhiteSpace(code)
            let key = CodeCell.KeyOf(entry.Item, entry.Index)
            let isSetup = CodeCell.IsSetup(code)
            let symbols = cache.GetOrAdd(["symbols", code], () => Analyze(code))
            select new CellData(key, MutationRecord.HashOf(code), symbols, isSetup, mutations?[key].ToList());
        return new PageData(ContractVersion, page.File, [.. cells])
        {
            IsCourseCode = CourseCode.Matches(notebook, plan.CourseNotebooks),
            Recordings = CourseCode.RecordingsOf(notebook, plan.CourseNotebooks)?.Cells
                .ToDictionary(cell => cell, cell => plan.Address(page.File, page.RecordingFile(cell))),
        };
    }

    /// <summary>Renders it as a script element.</summary>
    public string ToHtml() =>
        $"<script type=\"application/json\" id=\"page-data\">{Html.EscapeJson(JsonSerializer.Serialize(this, Json))}</script>\n";

    private static CellAnalysis Analyze(string code)
    {
        using var limit = new CancellationTokenSource(AnalysisLimit);
        try
        {
            return CodeNesting.IsHarmless(code)
                ? Task.Run(() => CellAnalyzer.Analyze(code, limit.Token)).WaitAsync(limit.Token).GetAwaiter().GetResult()
                : CellAnalysis.Unknown;
        }
        catch (Exception e) when (e is OperationCanceledException or InsufficientExecutionStackException)
        {
            return CellAnalysis.Unknown;
        }
    }
}

/// <summary>One code cell of a live page.</summary>
/// <param name="Key">The cell's ID.</param>
/// <param name="Hash">A hash of its code.</param>
/// <param name="Symbols">What it declares and uses.</param>
/// <param name="IsSetup">Whether it only imports setup.csx.</param>
/// <param name="Mutates">The cells whose variables it changed in the published run, or null if that wasn't recorded.</param>
internal sealed record CellData(string Key, string Hash, CellAnalysis Symbols, bool IsSetup, IReadOnlyList<string>? Mutates);
