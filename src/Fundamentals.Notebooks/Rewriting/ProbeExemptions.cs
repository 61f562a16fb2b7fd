using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Fundamentals.Notebooks.Rewriting;

/// <summary>Recognizes uses of listed members whose value does not reach the program's results.</summary>
internal static class ProbeExemptions
{
    private const string HashMethod = nameof(GetHashCode);

    public static bool Cover(ProbedUse use) =>
        (use.Member.Name == HashMethod || use.Member.ContainingType.Name == "HashCode") && ServesEquality(use);

    private static bool ServesEquality(ProbedUse use)
    {
        if (use.Syntax.Parent is BinaryExpressionSyntax comparison
            && comparison.Kind() is SyntaxKind.EqualsExpression or SyntaxKind.NotEqualsExpression)
            return true;
        var mentioned = use.Syntax.Ancestors().OfType<TypeDeclarationSyntax>()
            .SelectMany(type => type.Members.OfType<MethodDeclarationSyntax>())
            .Where(method => method.Identifier.ValueText == HashMethod)
            .SelectMany(method => method.DescendantTokens())
            .Select(token => token.ValueText)
            .ToHashSet(StringComparer.Ordinal);
        return use.Syntax.Ancestors().Any(node =>
            CreatesComparer(node) || (DefinedName(node) is { } name && mentioned.Contains(name)));
    }

    private static bool CreatesComparer(SyntaxNode node) => node is InvocationExpressionSyntax
    {
        Expression: MemberAccessExpressionSyntax { Name.Identifier.ValueText: "Create", Expression: var type },
    } && type.DescendantTokens().Any(token => token.ValueText == "EqualityComparer");

    // The names that GetHashCode mentions are its own, its helpers', and those of fields that cache the hash.
    private static string? DefinedName(SyntaxNode node) => node switch
    {
        MethodDeclarationSyntax method => method.Identifier.ValueText,
        PropertyDeclarationSyntax property => property.Identifier.ValueText,
        VariableDeclaratorSyntax { Parent.Parent: FieldDeclarationSyntax } field => field.Identifier.ValueText,
        AssignmentExpressionSyntax assignment => assignment.Left.GetLastToken().ValueText,
        _ => null,
    };
}
