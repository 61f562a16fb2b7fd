using Fundamentals.Notebooks.Rewriting;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Formatting;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Formatting;
using Microsoft.CodeAnalysis.Host.Mef;
using Microsoft.CodeAnalysis.Text;

namespace Fundamentals.Notebooks.Language.Editing;

/// <summary>Fixes a cell's indentation and spacing with Roslyn's formatter.</summary>
/// <remarks>It needs Roslyn's Workspaces, so nothing that runs in the browser may refer to it.</remarks>
internal static class CellFormatter
{
    // The default host would also load and scan Roslyn's Features.
    private static readonly Lazy<AdhocWorkspace> Workspace = new(() => new AdhocWorkspace(
        MefHostServices.Create([typeof(Formatter).Assembly, typeof(CSharpFormattingOptions).Assembly])));

    /// <summary>Lists the edits that format the code, in order of position.</summary>
    public static IReadOnlyList<CellEdit> Format(string code)
    {
        if (CodeNesting.TooDeepAt(code) is not null)
            return [];
        var newLine = code.Contains("\r\n", StringComparison.Ordinal) ? "\r\n" : "\n";
        var options = Workspace.Value.Options
            .WithChangedOption(FormattingOptions.NewLine, LanguageNames.CSharp, newLine);
        var text = SourceText.From(code);
        var root = CSharpSyntaxTree.ParseText(text, CellSyntax.Script).GetRoot();
        return [.. Formatter.GetFormattedTextChanges(root, Workspace.Value, options)
            .Where(change => !TouchesDirective(change, text.Lines) && !ChangesWrapping(change, root))
            .Select(change => new CellEdit(change.Span.Start, change.Span.End, change.NewText ?? ""))];
    }

    // Roslyn doesn't know a notebook's directives, and would turn #!import into # !import.
    private static bool TouchesDirective(TextChange change, TextLineCollection lines)
    {
        var first = lines.IndexOf(change.Span.Start);
        var last = lines.IndexOf(change.Span.End);
        return Enumerable.Range(first, last - first + 1).Any(index => lines[index].ToString().StartsWith('#'));
    }

    // Cells wrap long expressions compactly to fit a screen. Roslyn would put each item of an initializer or a switch
    // on its own line, unindent a wrapped initializer and push a query to the right.
    private static bool ChangesWrapping(TextChange change, SyntaxNode root)
    {
        var next = root.FindToken(change.Span.End);
        var previous = next.GetPreviousToken();
        var isShortInitializer = next.Parent is InitializerExpressionSyntax initializer
            && !initializer.ToString().Contains('\n');
        var startsLine = previous.TrailingTrivia.Any(SyntaxKind.EndOfLineTrivia);
        if (startsLine)
            return isShortInitializer || next.Parent?.FirstAncestorOrSelf<QueryBodySyntax>() is not null;
        var breaksLine = change.NewText?.Contains('\n') == true;
        return breaksLine && (isShortInitializer || previous.IsKind(SyntaxKind.CommaToken));
    }
}
