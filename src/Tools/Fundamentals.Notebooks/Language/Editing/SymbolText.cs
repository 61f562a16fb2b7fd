using System.Net;
using System.Text.RegularExpressions;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Fundamentals.Notebooks.Language.Editing;

/// <summary>Describes a symbol for a tooltip.</summary>
/// <remarks>The browser has no XML library and no XML files, so its worker looks up a library's documentation.</remarks>
internal static partial class SymbolText
{
    private static readonly SymbolDisplayFormat Format = SymbolDisplayFormat.MinimallyQualifiedFormat
        .AddKindOptions(SymbolDisplayKindOptions.IncludeTypeKeyword | SymbolDisplayKindOptions.IncludeNamespaceKeyword)
        .AddMemberOptions(SymbolDisplayMemberOptions.IncludeConstantValue);

    // A cell's variables and functions are members of a class that the reader never wrote.
    private static readonly SymbolDisplayFormat TopLevelFormat =
        Format.RemoveMemberOptions(SymbolDisplayMemberOptions.IncludeContainingType);

    /// <summary>Describes a symbol, and optionally marks one of its parameters.</summary>
    public static SymbolHelp Describe(ISymbol symbol, IParameterSymbol? parameter = null)
    {
        var parts = symbol.ToDisplayParts(symbol.ContainingType is { IsScriptClass: true } ? TopLevelFormat : Format);
        var before = parts.TakeWhile(part =>
            part.Kind != SymbolDisplayPartKind.ParameterName || part.ToString() != parameter?.Name);
        var from = before.Sum(part => part.ToString().Length);
        var signature = string.Concat(parts);
        var marked = parameter is null || from == signature.Length
            ? null
            : new ParameterHelp(parameter.Name, from, from + parameter.Name.Length, ParameterText(symbol, parameter));
        string[] ids = [.. InLibraries(symbol).Select(each => each.GetDocumentationCommentId()).OfType<string>()];
        return new SymbolHelp(signature, ids, SummaryOf(symbol), marked);
    }

    /// <summary>Says whether a name will also work in another notebook. A local name needs no such sentence.</summary>
    public static string? OriginOf(ISymbol symbol) => symbol switch
    {
        not (INamedTypeSymbol or IMethodSymbol or IPropertySymbol or IFieldSymbol) => null,
        { Locations: [{ IsInMetadata: true }, ..] } => $"From the library {symbol.ContainingAssembly.Name}.",
        { DeclaringSyntaxReferences: [_, ..] } => "Defined in this notebook.",
        _ => null,
    };

    // A record documents its properties as parameters.
    private static string? SummaryOf(ISymbol symbol) => CommentOf(symbol)
        ?? LibraryText(symbol, "<summary>", "</summary>")
        ?? (symbol is IPropertySymbol ? ParameterText(symbol.ContainingType, symbol) : null);

    private static string? ParameterText(ISymbol owner, ISymbol parameter) =>
        LibraryText(owner, $"<param name=\"{parameter.Name}\">", "</param>");

    private static IEnumerable<ISymbol> InLibraries(ISymbol symbol) =>
        WithInherited(((symbol as IMethodSymbol)?.ReducedFrom ?? symbol).OriginalDefinition)
            .Where(each => each.Locations is [{ IsInMetadata: true }, ..])
            .Select(each => each.OriginalDefinition);

    private static string? LibraryText(ISymbol symbol, string startTag, string endTag) => InLibraries(symbol)
        .Select(each => each.GetDocumentationCommentXml()?.Split(startTag) is [_, var rest, ..] ? rest.Split(endTag)[0] : null)
        .OfType<string>()
        .Select(xml => Tag().Replace(xml, tag => ShortName(tag.Groups["name"].Value)))
        .Select(text => WebUtility.HtmlDecode(string.Join(' ', text.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries))))
        .FirstOrDefault();

    // "M:System.Console.Write(System.String)" becomes "Write".
    private static string ShortName(string reference) =>
        reference is [_, ':', ..] ? reference.Split('(', '`')[0].Replace(".#ctor", "").Split('.', ':')[^1] : reference;

    private static IEnumerable<ISymbol> WithInherited(ISymbol symbol)
    {
        yield return symbol;
        foreach (var inherited in Overridden(symbol) is { } overridden ? WithInherited(overridden) : [])
            yield return inherited;
        if (symbol is IMethodSymbol { MethodKind: MethodKind.Constructor })
            yield return symbol.ContainingType;
        if (symbol is not (IMethodSymbol or IPropertySymbol) || symbol.ContainingType is not { } type)
            yield break;
        foreach (var member in type.AllInterfaces.SelectMany(contract => contract.GetMembers(symbol.Name)))
        {
            if (SymbolEqualityComparer.Default.Equals(type.FindImplementationForInterfaceMember(member), symbol))
                yield return member;
        }
    }

    private static ISymbol? Overridden(ISymbol symbol) =>
        (ISymbol?)(symbol as IMethodSymbol)?.OverriddenMethod ?? (symbol as IPropertySymbol)?.OverriddenProperty;

    // Cells are parsed without documentation, so a doc comment is ordinary trivia.
    private static string? CommentOf(ISymbol symbol)
    {
        if (symbol is IParameterSymbol || symbol.DeclaringSyntaxReferences is not [var reference, ..])
            return null;
        var node = reference.GetSyntax();
        var trivia = (node is VariableDeclaratorSyntax ? node.Parent!.Parent! : node).GetLeadingTrivia();
        var lines = trivia.ToFullString().Split('\n', StringSplitOptions.TrimEntries)
            .Where(line => line.StartsWith("///", StringComparison.Ordinal)).Select(line => line[3..].Trim());
        var summary = string.Join(' ', lines).Split("</summary>")[0];
        return Tag().Replace(summary, "${name}").Trim() is [_, ..] text ? text : null;
    }

    [GeneratedRegex("""</?\w+(\s+\w+="(?<name>[^"]*)")?\s*/?>""", RegexOptions.ExplicitCapture,
        matchTimeoutMilliseconds: 1000)]
    private static partial Regex Tag();
}
