using Microsoft.CodeAnalysis;

namespace Fundamentals.Notebooks.Language.Editing;

/// <summary>The names that a cell gets from its imports and from the cells above.</summary>
/// <remarks>
/// Roslyn's own lookup visits every imported type and tries every extension method each time, which takes longer than
/// running a cell. These names don't change while the reader types, so they are collected once.
/// </remarks>
internal sealed class OuterScope
{
    private ILookup<string, IMethodSymbol>? _extensions;
    private IPropertySymbol[]? _extensionProperties;

    /// <summary>Collects them from a submission that has only the cell's using directives.</summary>
    public OuterScope(Submission usings)
    {
        Usings = usings.Tree.ToString();
        Symbols = usings.Model.LookupSymbols(usings.Tree.Length);
    }

    public string Usings { get; }

    public IReadOnlyList<ISymbol> Symbols { get; }

    /// <summary>Lists the extension methods whose first parameter might accept a type.</summary>
    public IEnumerable<IMethodSymbol> ExtensionCandidates(ITypeSymbol receiver)
    {
        _extensions ??= Symbols
            .SelectMany(symbol => symbol is INamedTypeSymbol { IsStatic: true, MightContainExtensionMethods: true } type
                ? type.GetMembers()
                : [symbol])
            .OfType<IMethodSymbol>().Where(method => method.IsExtensionMethod)
            .ToLookup(method => KeyOf(method.Parameters[0].Type), StringComparer.Ordinal);
        var keys = Supertypes(receiver).Select(KeyOf).Concat(["", nameof(Object)]);
        if (receiver is IArrayTypeSymbol or { SpecialType: SpecialType.System_String } or { IsRefLikeType: true })
            keys = keys.Concat([nameof(Span<>), nameof(ReadOnlySpan<>)]);
        return keys.Distinct(StringComparer.Ordinal).SelectMany(key => _extensions[key]);
    }

    /// <summary>Lists the extension properties that libraries give a type, as in <c>5.Seconds</c>.</summary>
    public IEnumerable<ISymbol> ExtensionProperties(ITypeSymbol receiver)
    {
        _extensionProperties ??= [.. Symbols.OfType<INamedTypeSymbol>()
            .Where(type => type is { IsStatic: true, MightContainExtensionMethods: true } && !Completer.IsHidden(type))
            .SelectMany(type => type.GetTypeMembers())
            .Where(block => block.IsExtension)
            .SelectMany(block => block.GetMembers().OfType<IPropertySymbol>())
            .Where(property => property.DeclaredAccessibility == Accessibility.Public)];
        return _extensionProperties.Select(property => property.ReduceExtensionMember(receiver)).OfType<ISymbol>();
    }

    // Arrays and type parameters have the empty key, which is always tried.
    private static string KeyOf(ITypeSymbol type) => type is INamedTypeSymbol ? type.Name : "";

    private static IEnumerable<ITypeSymbol> Supertypes(ITypeSymbol type) => type is ITypeParameterSymbol parameter
        ? parameter.ConstraintTypes.SelectMany(Supertypes)
        : [type, .. type.AllInterfaces, .. type.BaseType is { } parent ? Supertypes(parent) : []];
}
