using System.Text.RegularExpressions;
using Chapters.Tests.Controls;
using Fundamentals.Book.Pages;
using Fundamentals.Notebooks.Display;
using Fundamentals.Notebooks.Documents;
using Fundamentals.Notebooks.Session;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;

namespace Chapters.Tests;

/// <summary>A reader who changes a number in a visible cell gets a result, or an error that says what's wrong.</summary>
[Trait("Runs", "InFull")]
public sealed partial class TinkeringTests
{
    private static readonly string[] MainTopics =
    [
        "00-start-here.ipynb", "01-fallacies.ipynb", "02-cap.ipynb", "03-pacelc.ipynb", "04-consistency-models.ipynb",
        "08-failure-modes.ipynb", "10-partitioning.ipynb", Book.Tour,
    ];

    public static TheoryData<string> Chapters => [.. Sweep.RowsOf(MainTopics)];

    [Theory, MemberData(nameof(Chapters))]
    public async Task EveryVisibleNumber_AtZeroAndTenfold_GivesAResultOrAClearError(string chapter)
    {
        var cells = Book.Load(chapter).Cells
            .TakeWhile(cell => !cell.Source.Split('\n').Contains("## Going deeper"))
            .Where(cell => cell.Kind == CellKind.Code && !cell.HasTag("exercise"))
            .ToList();
        using var session = new CSharpSession(new SessionOptions { WorkingDirectory = Book.FolderOf(chapter) });
        List<string> obscure = [];

        foreach (var (index, cell) in cells.Index())
        {
            var untilPicture = cells[index..(Math.Max(index, cells.FindIndex(index, HasResult)) + 1)];
            foreach (var (line, code) in cell.HasTag(CodeCell.HideInputTag) ? [] : EditsOf(cell.Source))
            {
                var error = await FindErrorAsync(session, [code, .. untilPicture.Skip(1).Select(next => next.Source)]);
                if (error is not null)
                    TestContext.Current.TestOutputHelper!.WriteLine($"{cell.Id}: {line}\n    {error}");
                if (error is not null && ObscureError().IsMatch(error))
                    obscure.Add($"{cell.Id}: {line}\n    {error}");
            }

            Assert.Null(await FindErrorAsync(session, [cell.Source]));
        }

        Assert.True(obscure.Count == 0, string.Join('\n', obscure));
    }

    private static bool HasResult(Cell cell) => !cell.Outputs.IsEmpty;

    private static IEnumerable<(string Line, string Code)> EditsOf(string source) =>
        from token in SyntaxFactory.ParseTokens(source)
        where token.IsKind(SyntaxKind.NumericLiteralToken)
        from number in new[] { "0", $"{token.Text}0" }.Except([token.Text])
        let code = source[..token.SpanStart] + number + source[token.Span.End..]
        select (code.Split('\n')[source.AsSpan(0, token.SpanStart).Count('\n')].Trim(), code);

    private static async Task<string?> FindErrorAsync(CSharpSession session, string[] cells)
    {
        foreach (var code in cells)
        {
            List<CellOutput> outputs = [];
            using var interrupt = new CancellationTokenSource(Patience.Limit);
            var result = await session.RunAsync(code, 1, outputs.Add, interrupt.Token);
            if (result.Error is { } error)
                return $"{error.Name}: {error.Message}";
            if (ShownControls.In(session, outputs).FirstOrDefault(controls => controls.HasFailed) is { } failed)
                return failed.Text;
        }

        return null;
    }

    // Dividing by zero and averaging no samples aren't here, because their errors point at the edit.
    [GeneratedRegex(
        "NullReference|IndexOutOfRange|Index was out of range|KeyNotFound|Overflow|InvalidCast|Interrupt|Canceled",
        RegexOptions.NonBacktracking)]
    private static partial Regex ObscureError();
}
