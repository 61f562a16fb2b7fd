using Fundamentals.Notebooks.Display;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Fundamentals.Notebooks.Rewriting;

/// <summary>
/// Displays results that a semicolon would hide. A library opts in by marking a method with an attribute named
/// <c>DisplayWhenDiscardedAttribute</c>, which it declares itself, so it needs no reference to the host.
/// </summary>
/// <remarks>Only top-level statements count. A call in a loop, block or function stays silent.</remarks>
internal static class DiscardedResults
{
    private const string AttributeName = "DisplayWhenDiscardedAttribute";

    /// <summary>Wraps each such call in <see cref="CellDisplay.display"/>. Returns null if there are none.</summary>
    /// <param name="root">The cell.</param>
    /// <param name="model">Its meaning, which is slow to ask for.</param>
    /// <param name="members">The names of all marked members, or null if they aren't known.</param>
    public static TextEdits? Display(CompilationUnitSyntax root, Lazy<SemanticModel> model, string[]? members = null)
    {
        var edits = new TextEdits();
        foreach (var global in root.Members.OfType<GlobalStatementSyntax>())
        {
            if (global.Statement is ExpressionStatementSyntax { SemicolonToken.IsMissing: false } statement
                && IsMarked(statement.Expression, model, members))
            {
                var display = $"global::{typeof(CellDisplay).FullName}.{nameof(CellDisplay.display)}";
                edits.Insert(statement.Expression.SpanStart, $"{display}(");
                edits.Insert(statement.Expression.Span.End, ")");
            }
        }

        return edits.IsEmpty ? null : edits;
    }

    private static bool IsMarked(ExpressionSyntax expression, Lazy<SemanticModel> model, string[]? members) =>
        expression is InvocationExpressionSyntax call
        && (call.Expression is not MemberAccessExpressionSyntax access
            || members?.Contains(access.Name.Identifier.ValueText) != false)
        && model.Value.GetSymbolInfo(expression).Symbol is IMethodSymbol { ReturnsVoid: false } method
        && method.GetAttributes().Any(attribute => attribute.AttributeClass?.Name == AttributeName);
}
