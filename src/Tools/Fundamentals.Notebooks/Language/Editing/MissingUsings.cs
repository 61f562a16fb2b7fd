using Fundamentals.Notebooks.Rewriting;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Fundamentals.Notebooks.Language.Editing;

/// <summary>Finds the using directives that would make an unknown type or extension method known.</summary>
/// <remarks>Roslyn's own fix needs the cells in a workspace, which would compile them all a second time.</remarks>
internal static class MissingUsings
{
    /// <summary>Lists a fix for each namespace that has the name at the caret, with .NET's own first.</summary>
    public static IReadOnlyList<UsingFix> Find(Caret caret)
    {
        if (caret.WordAt(caret.Position)?.Parent is not SimpleNameSyntax name)
            return [];
        if (caret.Model.GetSymbolInfo(name).Symbol is not null)
            return [];
        var types = PublicTypesIn(caret.Model.Compilation.GlobalNamespace);
        var matches = MemberLookup.ReceiverOf(name.Identifier.GetPreviousToken()) is { } receiver
            ? ExtensionsNamed(name, caret.Model.GetTypeInfo(receiver).Type, types)
            : TypesNamed(name, types);
        var line = LineForUsing(caret.Submission.Origin.Part.Code);
        return [.. matches.Where(symbol => !Completer.IsHidden(symbol))
            .Select(symbol => symbol.ContainingNamespace.ToDisplayString())
            .Distinct(StringComparer.Ordinal)
            .OrderByDescending(space => space.StartsWith("System.", StringComparison.Ordinal))
            .ThenBy(space => space, StringComparer.Ordinal)
            .Select(space => new UsingFix($"using {space};", line))];
    }

    private static IEnumerable<INamedTypeSymbol> PublicTypesIn(INamespaceSymbol parent) =>
        parent.GetNamespaceMembers().SelectMany(space => space.GetTypeMembers()
            .Where(type => type.DeclaredAccessibility == Accessibility.Public)
            .Concat(PublicTypesIn(space)));

    private static List<INamedTypeSymbol> TypesNamed(SimpleNameSyntax name, IEnumerable<INamedTypeSymbol> types)
    {
        var written = name.Identifier.ValueText;
        var lacksSuffix = name.Parent is AttributeSyntax
            && !written.EndsWith(nameof(Attribute), StringComparison.Ordinal);
        var wanted = lacksSuffix ? written + nameof(Attribute) : written;
        var named = types.Where(type => type.Name == wanted).ToList();
        var exact = named.FindAll(type => type.Arity == name.Arity);
        // The reader may not have typed the type arguments yet.
        return exact.Count > 0 || name.Arity > 0 ? exact : named;
    }

    private static IEnumerable<ISymbol> ExtensionsNamed(
        SimpleNameSyntax name, ITypeSymbol? receiver, IEnumerable<INamedTypeSymbol> types)
    {
        if (receiver is null)
            return [];
        return types.Where(type => type is { IsStatic: true, MightContainExtensionMethods: true })
            .SelectMany(type => type.GetMembers(name.Identifier.ValueText))
            .OfType<IMethodSymbol>()
            .Where(method => method.DeclaredAccessibility == Accessibility.Public)
            .Where(method => method.ReduceExtensionMethod(receiver) is not null);
    }

    // It must follow any #r, and shouldn't separate a comment from its code. In a part, the lines up to the last
    // directive such as #!import are blank.
    private static int LineForUsing(string part)
    {
        var root = SyntaxFactory.ParseCompilationUnit(part, options: CellSyntax.Script);
        var start = root.GetReferenceDirectives().LastOrDefault()?.FullSpan.End ?? 0;
        var firstText = part.Length - part.AsSpan(start).TrimStart().Length;
        return part.AsSpan(0, firstText).Count('\n');
    }
}
