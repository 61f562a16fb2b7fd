using Fundamentals.Notebooks.Rewriting;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Fundamentals.Notebooks.Session;

/// <summary>Lets a cell use the former name of a library's namespace, which C# itself can't forward.</summary>
/// <remarks>
/// The library leaves a class <c>NamespaceMoved</c> in the former namespace, whose constant <c>To</c> names the
/// current one. Copies of the types wouldn't do, because they'd be ambiguous wherever both namespaces are imported.
/// </remarks>
internal static class MovedNamespaces
{
    /// <summary>Imports the current namespace next to each former one, and updates qualified type names.</summary>
    /// <returns>The edits, or null if the code needs none, which is also the case once they are applied.</returns>
    public static TextEdits? Follow(CompilationUnitSyntax code, INamespaceSymbol global)
    {
        var edits = new TextEdits();
        AddImports(code, global, edits);
        UpdateQualifiedNames(code, global, edits);
        return edits.IsEmpty ? null : edits;
    }

    private static void AddImports(CompilationUnitSyntax code, INamespaceSymbol global, TextEdits edits)
    {
        var imports = code.Usings.Where(directive => directive.Alias is null)
            .Select(directive => (directive.Span.End, Namespace: Resolve(directive.NamespaceOrType, global)))
            .ToList();
        var imported = imports.Select(import => import.Namespace).ToHashSet(SymbolEqualityComparer.Default);
        foreach (var (end, former) in imports)
        {
            if (TargetOf(former, global) is { } current && imported.Add(current))
                edits.Insert(end, $" using {current.ToDisplayString()};");
        }
    }

    private static void UpdateQualifiedNames(CompilationUnitSyntax code, INamespaceSymbol global, TextEdits edits)
    {
        foreach (var node in code.DescendantNodes())
        {
            if (Split(node) is (var qualifier, var name)
                && Resolve(qualifier, global) is { } former
                && TargetOf(former, global) is { } current
                && !former.GetMembers(name).Any()
                && current.GetMembers(name).Any())
                edits.Replace(qualifier.SpanStart, qualifier.Span.Length, current.ToDisplayString());
        }
    }

    private static INamespaceSymbol? TargetOf(INamespaceSymbol? former, INamespaceSymbol global) =>
        former?.GetTypeMembers("NamespaceMoved") is [var marker, ..]
        && marker.GetMembers("To") is [IFieldSymbol { ConstantValue: string target }]
            ? Resolve(SyntaxFactory.ParseName(target), global)
            : null;

    // Looks the name up without a semantic model, which would bind the whole cell a second time.
    private static INamespaceSymbol? Resolve(SyntaxNode name, INamespaceSymbol global)
    {
        var members = name switch
        {
            IdentifierNameSyntax root => global.GetMembers(root.Identifier.ValueText),
            AliasQualifiedNameSyntax root => global.GetMembers(root.Name.Identifier.ValueText),
            _ => Split(name) is (var qualifier, var last) ? Resolve(qualifier, global)?.GetMembers(last) : null,
        };
        return members?.OfType<INamespaceSymbol>().FirstOrDefault();
    }

    private static (SyntaxNode Qualifier, string Name)? Split(SyntaxNode node) => node switch
    {
        QualifiedNameSyntax name => (name.Left, name.Right.Identifier.ValueText),
        MemberAccessExpressionSyntax access => (access.Expression, access.Name.Identifier.ValueText),
        _ => null,
    };
}
