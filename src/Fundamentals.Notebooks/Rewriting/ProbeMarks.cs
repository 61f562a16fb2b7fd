using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace Fundamentals.Notebooks.Rewriting;

/// <summary>Brackets an expression with two calls, so that the probes that run in between can be tied to it.</summary>
internal sealed class ProbeMarks(ProbeSet probes, ProbeCalls calls, Lazy<SemanticModel> model, ProbeHistory history)
{
    /// <summary>Adds the marks to a cell that has all its other probes.</summary>
    public void Write(SyntaxNode root)
    {
        foreach (var value in root.DescendantNodes().Select(PossibleSeed).OfType<ExpressionSyntax>())
            WatchSeed(value);
        if (calls.IsEmpty && !history.HasProbes && !probes.NeedsAllNames)
            return;
        foreach (var creation in root.DescendantNodes().OfType<BaseObjectCreationExpressionSyntax>())
            WatchConstruction(creation);
        foreach (var call in root.DescendantNodes().OfType<InvocationExpressionSyntax>())
            WatchActivation(call);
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
        if (value is not RefExpressionSyntax && calls.AreInside(value)
            && !value.DescendantNodesAndSelf().OfType<AwaitExpressionSyntax>().Any()
            && model.Value.GetTypeInfo(value) is var types && IsInteger(types.Type) && IsInteger(types.ConvertedType))
            Watch(value, "Mark", "Derived");
    }

    private static bool IsInteger(ITypeSymbol? type) =>
        type?.SpecialType is >= SpecialType.System_Int32 and <= SpecialType.System_UInt64;

    // The constructor may call helpers, whose probes can't tell from their own position that it's running.
    private void WatchConstruction(BaseObjectCreationExpressionSyntax creation)
    {
        var mayBeDerived = creation is ObjectCreationExpressionSyntax { Type: var name }
            ? name.DescendantTokens().Any(token => history.DerivedTypes.Contains(token.ValueText))
            : !history.DerivedTypes.IsEmpty;
        if (!(mayBeDerived || probes.NeedsAllNames)
            || model.Value.GetOperation(creation) is not { Type: { IsRefLikeType: false } type } operation
            || probes.Class.KnownAssemblies.Contains(type.ContainingAssembly?.Name ?? "")
            || !(type is ITypeParameterSymbol || type.AllInterfaces.Any(IsWatched))
            || ProbeWriter.DataAround(operation) is not null)
            return;
        Watch(creation, "Constructing", "Constructed");
        if (creation is ImplicitObjectCreationExpressionSyntax unnamed)
            calls.NameType(unnamed, type);
    }

    private void WatchActivation(InvocationExpressionSyntax call)
    {
        if (call.Expression is MemberAccessExpressionSyntax { Name.Identifier.ValueText: "CreateInstance" }
            && model.Value.GetOperation(call) is IInvocationOperation { TargetMethod.ReturnsVoid: false } operation
            && ProbeWriter.DataAround(operation) is null)
            Watch(call, "Constructing", "Constructed");
    }

    private bool IsWatched(INamedTypeSymbol contract) => contract.Name == probes.Class.WatchedInterface;

    private void Watch(ExpressionSyntax value, string begin, string end)
    {
        if (!ProbeCalls.IsChainTail(value))
            calls.Around(value, new Probe(probes.Target, end, "", $"{probes.Target}.{begin}(),"));
    }
}
