using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Fundamentals.Analyzers;

/// <summary>Finds code that depends on a hash code without naming the type whose hash differs between processes.</summary>
internal static class HashUses
{
    private const int MaxDepth = 4;

    private static readonly string[] OrderedResults =
        ["First", "FirstOrDefault", "Last", "LastOrDefault", "ElementAt", "Take", "Skip", "Join"];

    private static readonly string[] KeepOrder = ["Keys", "Values", "Where", "Select", "Except", "ToList", "ToArray"];

    /// <summary>Finds <c>GetHashCode</c> on tuples, records and anonymous types, and on type parameters.</summary>
    public static IEnumerable<Reference> FindCodes(SourceFile file) =>
        from name in file["GetHashCode"]
        let access = name.Parent as MemberAccessExpressionSyntax
        where access?.Name == name
        let type = file.Model.GetTypeInfo(access.Expression).Type
        where type is { SpecialType: not SpecialType.System_String } && IsRandomized(type, depth: 0)
        select new Reference(file, name, type);

    /// <summary>Finds the loops and queries that go through a hashed collection in its own order.</summary>
    public static IEnumerable<Reference> FindOrders(SourceFile file, Api api) =>
        from sequence in file[SourceFile.Loops].Select(loop => ((CommonForEachStatementSyntax)loop).Expression)
            .Concat(OrderedResults.SelectMany(word => file[word]).Select(SequenceOf).OfType<ExpressionSyntax>())
        let collection = SourceOf(sequence)
        let type = file.Model.GetTypeInfo(collection).Type as INamedTypeSymbol
        where type is { Arity: > 0 } && Reference.FullName(type) == api.Type
        select new Reference(file, collection, type);

    // A tuple mixes in a random seed, a record class the hash of its Type, and the others that of any string in them.
    private static bool IsRandomized(ITypeSymbol type, int depth) => type switch
    {
        { SpecialType: SpecialType.System_String } or { IsTupleType: true } or ITypeParameterSymbol => true,
        _ when depth == MaxDepth || !(type.IsRecord || type.IsAnonymousType) || HasOwnHashCode(type) => false,
        _ => (type.IsRecord && !type.IsValueType)
            || type.GetMembers().OfType<IPropertySymbol>().Any(part => IsRandomized(part.Type, depth + 1)),
    };

    private static bool HasOwnHashCode(ITypeSymbol type) =>
        type.GetMembers("GetHashCode").Any(member => !member.IsImplicitlyDeclared
            && !member.GetAttributes().Any(attribute => attribute.AttributeClass?.Name == "CompilerGeneratedAttribute"));

    private static ExpressionSyntax? SequenceOf(SyntaxNode name) => name.Parent switch
    {
        MemberAccessExpressionSyntax { Name.Identifier.Text: "Join", Parent: InvocationExpressionSyntax call } =>
            call.ArgumentList.Arguments.ElementAtOrDefault(1)?.Expression,
        MemberAccessExpressionSyntax access when access.Name == name => access.Expression,
        _ => null,
    };

    private static ExpressionSyntax SourceOf(ExpressionSyntax sequence) =>
        ((sequence as InvocationExpressionSyntax)?.Expression ?? sequence) is MemberAccessExpressionSyntax step
        && KeepOrder.Contains(step.Name.Identifier.Text)
            ? SourceOf(step.Expression)
            : sequence;
}
