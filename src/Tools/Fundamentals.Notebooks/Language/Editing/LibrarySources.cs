using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Fundamentals.Notebooks.Language.Editing;

/// <summary>Finds a compiled library's declarations in a copy of its source.</summary>
/// <remarks>It matches names, because debug symbols have lines only for method bodies.</remarks>
internal static class LibrarySources
{
    /// <summary>Finds a type or member. A member that isn't written out, such as a record's, leads to its type.</summary>
    public static Definition? Find(ISymbol symbol, string folder)
    {
        symbol = (symbol as IMethodSymbol)?.ReducedFrom ?? symbol;
        var type = symbol as INamedTypeSymbol ?? symbol.ContainingType;
        if ((type is { IsExtension: true } ? type.ContainingType : type) is not { } owner)
            return null;
        var parts = PartsOf(owner, folder).ToList();
        var name = symbol is IMethodSymbol { MethodKind: MethodKind.Constructor } ? owner.Name : symbol.Name;
        var members = parts.SelectMany(MembersOf)
            .Where(member => symbol is not ITypeSymbol && NameOf(member).ValueText == name)
            .OrderBy(member => CountDifferences(member, symbol));
        if (members.Concat(parts).FirstOrDefault() is not { } found)
            return null;
        var place = NameOf(found).GetLocation().GetLineSpan();
        return new Definition(Cell: null, place.Path, place.StartLinePosition.Line, place.StartLinePosition.Character);
    }

    private static IEnumerable<SyntaxNode> PartsOf(INamedTypeSymbol type, string folder) =>
        from file in Directory.EnumerateFiles(folder, "*.cs", SearchOption.AllDirectories)
        let text = File.ReadAllText(file)
        where text.Contains($"namespace {type.ContainingNamespace};", StringComparison.Ordinal)
            && text.Contains(type.Name, StringComparison.Ordinal)
        from node in CSharpSyntaxTree.ParseText(text, path: file).GetRoot().DescendantNodes()
        where node is BaseTypeDeclarationSyntax or DelegateDeclarationSyntax && NameOf(node).ValueText == type.Name
        where (node.Parent as TypeDeclarationSyntax)?.Identifier.ValueText == type.ContainingType?.Name
        where node is not TypeDeclarationSyntax declared || declared.Arity == type.Arity
        orderby Path.GetFileNameWithoutExtension(file) != type.Name, file.Length
        select node;

    private static IEnumerable<SyntaxNode> MembersOf(SyntaxNode type) => type.DescendantNodes(node =>
        node == type || node is ExtensionBlockDeclarationSyntax or BaseFieldDeclarationSyntax or VariableDeclarationSyntax);

    private static SyntaxToken NameOf(SyntaxNode node) => node is TypeSyntax
        ? default
        : node.ChildTokens().FirstOrDefault(token => token.IsKind(SyntaxKind.IdentifierToken));

    // Tells overloads apart.
    private static int CountDifferences(SyntaxNode member, ISymbol symbol)
    {
        if (member is not BaseMethodDeclarationSyntax written || symbol.OriginalDefinition is not IMethodSymbol method)
            return 0;
        var differences = written.ParameterList.Parameters.Select(each => $"{each.Type} {each.Identifier}").ToHashSet();
        differences.SymmetricExceptWith(method.Parameters.Select(each =>
            $"{each.Type.ToDisplayString(SymbolDisplayFormat.MinimallyQualifiedFormat)} {each.Name}"));
        return differences.Count;
    }
}
