global using CellLine = (string Cell, string? Function, int Line, string Code, int Scope);

using System.Text;
using Fundamentals.Notebooks.Rewriting;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Text;

namespace Fundamentals.Notebooks.Session;

/// <summary>Quotes a cell as it was written, without its comments. It parses the cell only when it's first asked.</summary>
internal sealed class CellSource(Origin origin)
{
    private SyntaxNode Root => field ??= ScriptChain.Parse(origin.Part.Code, origin.Part.Path).GetRoot();

    /// <summary>Quotes a statement on one line, up to the first statement inside it.</summary>
    /// <param name="rewritten">Its place in the text that the checks were written into.</param>
    public CellLine StatementAt(TextSpan rewritten)
    {
        var start = origin.Back(rewritten.Start);
        return QuoteHead(TextSpan.FromBounds(start, Math.Max(start, origin.Back(rewritten.End))));
    }

    /// <summary>Returns a function that quotes the code at a place in the compiled text, which has the checks.</summary>
    public Func<LinePosition, CellLine> QuoterFor(SourceText compiled, TextEdits checks) => place =>
    {
        var line = compiled.Lines[Math.Min(place.Line, compiled.Lines.Count - 1)]; // #line can name any number.
        return CodeAt(origin.Back(checks.Back(line.Start + place.Character)));
    };

    // The innermost statement or function of one expression. A block has no code of its own.
    private CellLine CodeAt(int position)
    {
        var code = Root.FindToken(position).Parent!.AncestorsAndSelf().Select(node => node switch
        {
            LambdaExpressionSyntax { ExpressionBody: { } body } when body.SpanStart <= position => node,
            ArrowExpressionClauseSyntax arrow when arrow.Expression.SpanStart <= position => arrow.Expression,
            _ => node as StatementSyntax,
        });
        return code.OfType<SyntaxNode>().FirstOrDefault() is { } found and not (BlockSyntax or LocalFunctionStatementSyntax)
            ? QuoteHead(found.Span)
            : Quote(new TextSpan(position, length: 0));
    }

    private static string? NameOf(SyntaxNode node) => node switch
    {
        MethodDeclarationSyntax method => method.Identifier.Text,
        LocalFunctionStatementSyntax function => function.Identifier.Text,
        TypeDeclarationSyntax type => type.Identifier.Text,
        _ => null,
    };

    private CellLine QuoteHead(TextSpan span)
    {
        var inner = Root.DescendantNodes(span)
            .FirstOrDefault(node => node is StatementSyntax or SwitchSectionSyntax && node.SpanStart > span.Start);
        return Quote(TextSpan.FromBounds(span.Start, Math.Min(span.End, inner?.SpanStart ?? span.End)));
    }

    private CellLine Quote(TextSpan span)
    {
        var code = new StringBuilder();
        var end = span.Start;
        foreach (var token in Root.DescendantTokens(span).Where(token => span.Contains(token.SpanStart)))
        {
            if (token.SpanStart > end && token.Text != "." && code is not [.., '('])
                code.Append(' ');
            code.Append(token.Text);
            end = token.Span.End;
        }

        var around = Root.FindToken(span.Start).Parent!.AncestorsAndSelf().ToList();
        var function = around.Select(NameOf).OfType<string>().FirstOrDefault();
        var scope = around.Find(LineProbes.IsFunction)?.SpanStart ?? -1;
        var line = Root.SyntaxTree.GetText().Lines.IndexOf(span.Start) + 1;
        return (origin.Part.Path, function, line, code.ToString().TrimEnd('{').Trim(), scope);
    }
}
