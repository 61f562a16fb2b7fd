using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Fundamentals.Notebooks.Language.Editing;

/// <summary>Finds the members to offer after a dot or in an object initializer.</summary>
internal static class MemberLookup
{
    /// <summary>Lists the accessible members of whatever precedes a dot.</summary>
    public static IEnumerable<ISymbol> AfterDot(Caret caret, SyntaxToken dot)
    {
        if (ReceiverOf(dot) is not { } receiver)
            return [];
        var (model, position) = (caret.Model, dot.SpanStart);
        var (symbol, type) = SymbolFinder.Bind(model, receiver);
        if (symbol is INamespaceOrTypeSymbol container)
            return model.LookupStaticMembers(position, container).Where(member => !IsFromObject(member));
        if (dot.Parent is MemberBindingExpressionSyntax
            && type is INamedTypeSymbol { OriginalDefinition.SpecialType: SpecialType.System_Nullable_T } nullable)
            type = nullable.TypeArguments[0];
        if (type is null or { TypeKind: TypeKind.Error } or { SpecialType: SpecialType.System_Void })
            return [];

        var members = receiver is BaseExpressionSyntax
            ? model.LookupBaseMembers(position)
            : model.LookupSymbols(position, type)
                .Concat(Extensions(caret, type, position))
                .Concat(caret.OuterScope.ExtensionProperties(type));
        // With a property such as "Role Role", the name can mean either the value or the type.
        var includesStatic = receiver is IdentifierNameSyntax && symbol?.Name == type.Name;
        return members.Where(member => includesStatic || member is { IsStatic: false } and not ITypeSymbol);
    }

    /// <summary>Lists the members that can still be set, if a token precedes one in an object initializer.</summary>
    public static IReadOnlyList<ISymbol> InInitializer(SemanticModel model, SyntaxToken previous)
    {
        if (previous.Parent is not InitializerExpressionSyntax
            {
                Parent: BaseObjectCreationExpressionSyntax or WithExpressionSyntax,
            } initializer
            || previous == initializer.CloseBraceToken
            || model.GetTypeInfo(initializer.Parent!).Type is not { } type
            || type.AllInterfaces.Any(contract => contract.SpecialType == SpecialType.System_Collections_IEnumerable))
            return [];
        var assigned = initializer.Expressions.OfType<AssignmentExpressionSyntax>()
            .Where(assignment => assignment.GetFirstToken().GetPreviousToken() != previous)
            .Select(assignment => assignment.Left.ToString()).ToHashSet(StringComparer.Ordinal);
        return [.. model.LookupSymbols(previous.SpanStart, type)
            .Where(member => !member.IsStatic && !assigned.Contains(member.Name))
            .Where(member => member is IPropertySymbol { IsReadOnly: false } or IFieldSymbol { IsReadOnly: false })];
    }

    private static IEnumerable<ISymbol> Extensions(Caret caret, ITypeSymbol receiver, int position) =>
        caret.Model.Compilation.ScriptClass!.GetMembers().OfType<IMethodSymbol>()
            .Where(method => method.IsExtensionMethod)
            .Concat(caret.OuterScope.ExtensionCandidates(receiver))
            .GroupBy(method => method.Name, StringComparer.Ordinal)
            .Select(overloads => overloads.Where(method => caret.Model.IsAccessible(position, method))
                .Select(method => method.ReduceExtensionMethod(receiver)).FirstOrDefault(method => method is not null))
            .OfType<ISymbol>();

    private static bool IsFromObject(ISymbol member) => member.ContainingType?.SpecialType == SpecialType.System_Object;

    /// <summary>Finds the expression before a dot, or returns null for any other token.</summary>
    internal static ExpressionSyntax? ReceiverOf(SyntaxToken dot) => dot.Parent switch
    {
        MemberAccessExpressionSyntax access => access.Expression,
        QualifiedNameSyntax name => name.Left,
        MemberBindingExpressionSyntax binding => binding.Ancestors().OfType<ConditionalAccessExpressionSyntax>()
            .FirstOrDefault(access => access.OperatorToken == dot.GetPreviousToken())?.Expression,
        _ => null,
    };
}
