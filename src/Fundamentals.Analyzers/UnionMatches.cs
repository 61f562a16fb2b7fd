using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Fundamentals.Analyzers;

/// <summary>Finds <c>message.Body is Command</c> and the like, where a union has traveled as its case.</summary>
internal static class UnionMatches
{
    public static IEnumerable<Diagnostic> FindWarnings(Compilation compilation)
    {
        var units = SourceUnit.ChainOf(compilation);
        var unions = units.SelectMany(unit => unit.Files).SelectMany(file => file[SourceFile.Unions]);
        return
            from union in unions.Cast<TypeDeclarationSyntax>().Select(type => type.Identifier.ValueText).Distinct()
            from file in units.Last().Files
            from name in file[union]
            let tested = TestedAgainst(name)
            where tested is not null && IsAlwaysCase(file.Model.GetSymbolInfo(tested).Symbol)
            orderby name.SpanStart
            select Diagnostic.Create(Rules.UnionMatch, name.GetLocation(), union);
    }

    // Climbs from a type's name to the expression that is tested for that type, or cast to it.
    private static ExpressionSyntax? TestedAgainst(SyntaxNode type) => type.Parent switch
    {
        IsPatternExpressionSyntax test => test.Expression,
        BinaryExpressionSyntax { OperatorToken.Text: "is" or "as" } test => test.Left,
        CastExpressionSyntax cast => cast.Expression,
        SwitchLabelSyntax { Parent.Parent: SwitchStatementSyntax statement } => statement.Expression,
        SwitchExpressionArmSyntax { Parent: SwitchExpressionSyntax choice } arm when arm.Pattern == type =>
            choice.GoverningExpression,
        PatternSyntax or NullableTypeSyntax => TestedAgainst(type.Parent),
        _ => null,
    };

    private static bool IsAlwaysCase(ISymbol? tested) => tested switch
    {
        IPropertySymbol { Name: "Body" } body => Reference.FullName(body.ContainingType)
            is "Fundamentals.Simulator.Message" or "Fundamentals.Messaging.Deliver",
        IParameterSymbol { ContainingSymbol.Name: "TimerFired" } => true,
        _ => false,
    };
}
