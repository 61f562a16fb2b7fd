using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Fundamentals.Notebooks.Rewriting;

/// <summary>Brackets an expression with two calls, so that the probes that run in between can be tied to it.</summary>
internal sealed class ProbeMarks(ProbeSet probes, ProbeCalls calls, Lazy<SemanticModel> model)
{
    /// <summary>Adds the marks to a cell that has all its other probes.</summary>
    public void Write(SyntaxNode root)
    {
        foreach (var value in root.DescendantNodes().Select(PossibleSeed).OfType<ExpressionSyntax>())
            WatchSeed(value);
    }

    // As in `var start = Environment.TickCount`, `seed = …` or `new Shop(…)`.
    private static ExpressionSyntax? PossibleSeed(SyntaxNode node) => node switch
    {
        VariableDeclaratorSyntax variable => variable.Initializer?.Value,
        AssignmentExpressionSyntax { Left: not IdentifierNameSyntax { Identifier.Text: "_" } } assignment =>
            assignment.Right,
        ArgumentSyntax { RefKindKeyword.RawKind: 0, Parent.Parent: BaseObjectCreationExpressionSyntax } argument =>
            argument.Expression,
        _ => null,
    };

    // A mark belongs to one thread, so a seed's can't span an await.
    private void WatchSeed(ExpressionSyntax value)
    {
        if (value is not RefExpressionSyntax && calls.AreInside(value) && !ProbeCalls.IsChainTail(value)
            && !value.DescendantNodesAndSelf().OfType<AwaitExpressionSyntax>().Any()
            && model.Value.GetTypeInfo(value) is var types && IsInteger(types.Type) && IsInteger(types.ConvertedType))
            calls.Around(value, new Probe(probes.Target, "Derived", "", $"{probes.Target}.Mark(),"));
    }

    private static bool IsInteger(ITypeSymbol? type) =>
        type?.SpecialType is >= SpecialType.System_Int32 and <= SpecialType.System_UInt64;
}
