using Fundamentals.Notebooks.Rewriting;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Fundamentals.Notebooks.Language.Editing;

/// <summary>Finds what a name refers to, even in code that is still being typed.</summary>
internal static class SymbolFinder
{
    /// <summary>Describes the name at the caret, or returns null if there is none or it is unknown.</summary>
    public static HoverHelp? Hover(Caret caret)
    {
        if (NameAt(caret) is not var (word, symbol))
            return null;
        var from = caret.ToCell(word.SpanStart);
        return new HoverHelp(from, from + word.Span.Length, SymbolText.Describe(symbol), SymbolText.OriginOf(symbol));
    }

    /// <summary>Finds the name at the caret and what it refers to.</summary>
    public static (SyntaxToken Word, ISymbol Symbol)? NameAt(Caret caret) =>
        (caret.WordAt(caret.Position) ?? caret.WordAt(caret.Position - 1)) is { } word
        && SymbolOf(caret.Model, word) is { } symbol and not ITypeSymbol { TypeKind: TypeKind.Error or TypeKind.Submission }
            ? (word, symbol)
            : null;

    /// <summary>Binds an expression, and returns the symbol that it names and the type of its value.</summary>
    public static (ISymbol? Symbol, ITypeSymbol? Type) Bind(SemanticModel model, ExpressionSyntax expression)
    {
        var (symbol, type) = (Best(model.GetSymbolInfo(expression)), model.GetTypeInfo(expression).Type);
        if (expression is not NameSyntax || !SyntaxFacts.IsInTypeOnlyContext(expression) && !IsQualifier(expression)
            || symbol is INamespaceOrTypeSymbol and not IErrorTypeSymbol)
            return (symbol, type);

        // An unfinished "order.Total" followed by another statement parses as the type of a declaration.
        const SpeculativeBindingOption AsExpression = SpeculativeBindingOption.BindAsExpression;
        var reparsed = SyntaxFactory.ParseExpression(expression.ToString(), options: CellSyntax.Script);
        return (Best(model.GetSpeculativeSymbolInfo(expression.SpanStart, reparsed, AsExpression)),
            model.GetSpeculativeTypeInfo(expression.SpanStart, reparsed, AsExpression).Type);
    }

    private static bool IsQualifier(ExpressionSyntax name) => name.Parent is QualifiedNameSyntax;

    private static ISymbol? Best(SymbolInfo info) => info.Symbol ?? info.CandidateSymbols.FirstOrDefault();

    private static ISymbol? SymbolOf(SemanticModel model, SyntaxToken word)
    {
        if (word.Parent is ImplicitObjectCreationExpressionSyntax creation)
            return Best(model.GetSymbolInfo(creation));
        if (word.Parent is not TypeSyntax name)
            return word.IsKind(SyntaxKind.IdentifierToken) ? model.GetDeclaredSymbol(word.Parent!) : null;
        if (name.Parent is QualifiedNameSyntax qualified && qualified.Right == name)
            name = qualified;
        return name.Parent is ObjectCreationExpressionSyntax call && model.GetSymbolInfo(call).Symbol is { } constructor
            ? constructor
            : Bind(model, name).Symbol;
    }
}
