using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Fundamentals.Analyzers;

/// <summary>Finds calls such as <c>ring.Add("d");</c>, which drop the changed copy of an immutable value.</summary>
/// <remarks>Binding a call is slow in the browser, so its name has to suggest such a method first.</remarks>
internal static class DiscardedCopies
{
    private static readonly string[] Updates =
    [
        "Increment", "Merge", "Receive", "Replace", "Split", "Sync", "Tick", "WithFaults", "WithNotes", "WithSubtitle",
    ];

    // Lists and clients have these too, so they count only once a cell has named a type that makes them suspect.
    private static readonly string[] CommonUpdates = ["Add", "Remove", "Write"];
    private static readonly string[] SuspectTypes = ["Ring", "Partitioner", "ORSet", "Siblings"];

    // These count only as statements, because so many lambdas return a query or a picture.
    private static readonly string[] Filters =
        ["Among", "Between", "Messages", "Of", "Only", "Since", "Until", "Where"];

    public static IEnumerable<Diagnostic> FindWarnings(Compilation cell)
    {
        var units = SourceUnit.ChainOf(cell);
        var hasSuspectType = new Lazy<bool>(() =>
            units.SelectMany(unit => unit.Files).SelectMany(file => file.Words).Any(NamesSuspectType));
        return
            from file in units.Last().Files
            from method in Updates.Concat(CommonUpdates).Concat(Filters)
            from call in file[method].Select(name => name.Parent?.Parent).OfType<InvocationExpressionSyntax>()
            where call.Expression.GetLastToken().ValueText == method
            where !CommonUpdates.Contains(method) || hasSuspectType.Value
            where IsStatement(call) || (!Filters.Contains(method) && IsBodyOfAction(call, file))
            where ReturnsCopy(call, file.Model)
            orderby call.SpanStart
            select Diagnostic.Create(Rules.DiscardedCopy, call.GetLocation(), method);
    }

    private static bool NamesSuspectType(string word) => SuspectTypes.Any(word.Contains);

    // Without a semicolon, the call is the cell's result.
    private static bool IsStatement(SyntaxNode call) =>
        UserOf(call) is ExpressionStatementSyntax { SemicolonToken.Span.IsEmpty: false };

    private static bool IsBodyOfAction(SyntaxNode call, SourceFile file) =>
        UserOf(call) is LambdaExpressionSyntax or ArrowExpressionClauseSyntax
        && file.Model.GetEnclosingSymbol(call.SpanStart) is IMethodSymbol { ReturnsVoid: true };

    private static SyntaxNode? UserOf(SyntaxNode call) =>
        call.Parent is ConditionalAccessExpressionSyntax access && access.WhenNotNull == call
            ? UserOf(access)
            : call.Parent;

    private static bool ReturnsCopy(InvocationExpressionSyntax call, SemanticModel model) =>
        model.GetSymbolInfo(call).Symbol is IMethodSymbol { IsStatic: false, ReceiverType: { } receiver } method
        && Reference.FullName(method.ContainingType).StartsWith("Fundamentals.", StringComparison.Ordinal)
        && (model.Compilation.HasImplicitConversion(receiver, method.ReturnType)
            || model.Compilation.HasImplicitConversion(method.ReturnType, receiver));
}
