using Microsoft.CodeAnalysis;

namespace Fundamentals.Book.Reference;

/// <summary>Renders declarations as highlighted C#, with links to the types in them.</summary>
/// <param name="api">Knows which types have a page.</param>
internal sealed class Signatures(ApiSurface api)
{
    // A longer declaration gets one line per parameter.
    private const int MaxLineLength = 90;

    private static readonly SymbolDisplayFormat Format = new(
        typeQualificationStyle: SymbolDisplayTypeQualificationStyle.NameAndContainingTypes,
        genericsOptions: SymbolDisplayGenericsOptions.IncludeTypeParameters
            | SymbolDisplayGenericsOptions.IncludeVariance
            | SymbolDisplayGenericsOptions.IncludeTypeConstraints,
        memberOptions: SymbolDisplayMemberOptions.IncludeType | SymbolDisplayMemberOptions.IncludeParameters
            | SymbolDisplayMemberOptions.IncludeModifiers | SymbolDisplayMemberOptions.IncludeConstantValue
            | SymbolDisplayMemberOptions.IncludeRef,
        delegateStyle: SymbolDisplayDelegateStyle.NameAndSignature,
        extensionMethodStyle: SymbolDisplayExtensionMethodStyle.StaticMethod,
        parameterOptions: SymbolDisplayParameterOptions.IncludeType | SymbolDisplayParameterOptions.IncludeName
            | SymbolDisplayParameterOptions.IncludeDefaultValue | SymbolDisplayParameterOptions.IncludeModifiers
            | SymbolDisplayParameterOptions.IncludeExtensionThis,
        propertyStyle: SymbolDisplayPropertyStyle.ShowReadWriteDescriptor,
        kindOptions: SymbolDisplayKindOptions.IncludeTypeKeyword | SymbolDisplayKindOptions.IncludeMemberKeyword,
        miscellaneousOptions: SymbolDisplayMiscellaneousOptions.UseSpecialTypes
            | SymbolDisplayMiscellaneousOptions.EscapeKeywordIdentifiers
            | SymbolDisplayMiscellaneousOptions.AllowDefaultLiteral
            | SymbolDisplayMiscellaneousOptions.IncludeNullableReferenceTypeModifier);

    private static readonly SymbolDisplayFormat TypeNameFormat = Format
        .WithKindOptions(SymbolDisplayKindOptions.None)
        .WithGenericsOptions(SymbolDisplayGenericsOptions.IncludeTypeParameters);

    /// <summary>Renders the declaration of a type or member.</summary>
    public string Render(ISymbol symbol)
    {
        var declaration = Modifiers(symbol) + RenderParts(symbol, Format, symbol);
        if (symbol is INamedTypeSymbol { TypeKind: not (TypeKind.Enum or TypeKind.Delegate) } type
            && BasesOf(type) is [_, ..] bases)
            declaration += " : "
                + string.Join(", ", bases.Select(parent => RenderParts(parent, TypeNameFormat, symbol)));
        if (symbol.ContainingType is { ExtensionParameter: { } receiver })
            declaration = $"<span class=\"k\">extension</span>({RenderParts(receiver, Format, symbol)}) {declaration}";
        return $"<pre class=\"signature\"><code>{declaration}</code></pre>\n";
    }

    private static string Modifiers(ISymbol symbol) => symbol switch
    {
        INamedTypeSymbol { IsStatic: true } => "<span class=\"k\">static</span> ",
        INamedTypeSymbol { IsAbstract: true, TypeKind: TypeKind.Class } => "<span class=\"k\">abstract</span> ",
        { DeclaredAccessibility: not Accessibility.Public } => "<span class=\"k\">protected</span> ",
        _ => string.Empty,
    };

    // Every record implements IEquatable, so listing it would only add noise.
    private static List<INamedTypeSymbol> BasesOf(INamedTypeSymbol type) =>
    [
        .. type.BaseType is { SpecialType: SpecialType.None } parent ? [parent] : Array.Empty<INamedTypeSymbol>(),
        .. type.Interfaces.Where(contract =>
            contract.Name != "IEquatable" && contract.DeclaredAccessibility != Accessibility.Internal),
    ];

    private static string? ClassOf(SymbolDisplayPart part) => part switch
    {
        { Kind: SymbolDisplayPartKind.Keyword } => "k",
        { Kind: SymbolDisplayPartKind.StringLiteral } => "s",
        { Kind: SymbolDisplayPartKind.NumericLiteral } => "n",
        { Symbol: ITypeSymbol } => "t",
        _ => null,
    };

    private string RenderParts(ISymbol symbol, SymbolDisplayFormat format, ISymbol declared)
    {
        var parts = symbol.ToDisplayParts(format);
        var wraps = parts.Sum(part => part.ToString().Length) > MaxLineLength;
        var html = new List<string>();
        var (depth, inParameters) = (0, false);
        foreach (var part in parts)
        {
            var text = part.ToString();
            var isName = SymbolEqualityComparer.Default.Equals(part.Symbol, declared);
            depth += text is "(" or "<" or "[" ? 1 : text is ")" or ">" or "]" ? -1 : 0;
            inParameters |= isName;
            html.Add(isName ? $"<strong>{Html.Escape(text)}</strong>" : RenderPart(part));
            if (wraps && inParameters && depth == 1 && text is "(" or ",")
                html.Add(text == "(" ? "\n    " : "\n   ");
        }

        return string.Concat(html);
    }

    private string RenderPart(SymbolDisplayPart part)
    {
        var text = Html.Escape(part.ToString());
        if (part.Symbol is INamedTypeSymbol type && api.UrlOf(type) is { } url)
            return $"<a class=\"t\" href=\"{Html.Escape(url)}\">{text}</a>";
        return ClassOf(part) is { } name ? $"<span class=\"{name}\">{text}</span>" : text;
    }
}
