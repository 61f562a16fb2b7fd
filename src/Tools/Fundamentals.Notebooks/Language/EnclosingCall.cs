using System.Collections.Immutable;
using System.Xml.Linq;
using Fundamentals.Notebooks.Language.Editing;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Fundamentals.Notebooks.Language;

/// <summary>The call whose arguments are being typed: its overloads, with the parameter that is next.</summary>
/// <remarks>Roslyn's own service for this is not public.</remarks>
internal sealed class EnclosingCall
{
    private const int MaxOverloads = 20;

    private readonly SemanticModel _model;
    private readonly SyntaxNode _list;
    private readonly int _position;

    private EnclosingCall(SemanticModel model, SyntaxNode list, int position)
    {
        _model = model;
        _list = list;
        _position = position;
    }

    /// <summary>Finds the innermost call around a place; null where there is none.</summary>
    public static EnclosingCall? At(SemanticModel model, SyntaxNode root, int position)
    {
        var token = root.FindToken(position);
        for (var node = (token.SpanStart < position ? token : token.GetPreviousToken()).Parent; node is not null and not StatementSyntax; node = node.Parent)
        {
            if (node is BaseArgumentListSyntax or AttributeArgumentListSyntax && node.GetFirstToken().Span.End <= position
                && node.GetLastToken(includeZeroWidth: true) is var close && (close.IsMissing || position <= close.SpanStart))
                return new EnclosingCall(model, node, position);
        }

        return null;
    }

    /// <summary>Tells whether the place is at a name among the arguments, which can be looked at by itself.</summary>
    public bool IsAtName
    {
        get
        {
            var token = _list.SyntaxTree.GetRoot().FindToken(_position);
            return IsName(token) || token.SpanStart == _position && IsName(token.GetPreviousToken());

            bool IsName(SyntaxToken word) => word.RawKind == (int)SyntaxKind.IdentifierToken
                && word.SpanStart > _list.SpanStart && word.SpanStart <= _position && _position <= word.Span.End;
        }
    }

    /// <summary>Gets the position of the opening parenthesis or bracket.</summary>
    public int Start => _list.SpanStart;

    private int ArgumentIndex =>
        _list.ChildTokens().Count(token => token.IsKind(SyntaxKind.CommaToken) && token.Span.End <= _position);

    private string? ArgumentName =>
        (_list.ChildNodes().ElementAtOrDefault(ArgumentIndex) as ArgumentSyntax)?.NameColon?.Name.Identifier.ValueText;

    /// <summary>Lists the overloads, best match first.</summary>
    public IReadOnlyList<ISymbol> RankOverloads()
    {
        var chosen = _model.GetSymbolInfo(_list.Parent!).Symbol;
        return [.. Overloads(_model, _list.Parent!)
            .OrderByDescending(overload => SymbolEqualityComparer.Default.Equals(overload, chosen))
            .ThenBy(overload => Next(overload) is null && (ArgumentIndex > 0 || ArgumentName is not null))
            .ThenBy(overload => Parameters(overload).Length < _list.ChildNodes().Count())
            .ThenBy(Completer.IsHidden)
            .ThenBy(overload => Parameters(overload).Length)];
    }

    /// <summary>Finds the parameter of an overload that the argument being typed is for.</summary>
    public IParameterSymbol? Next(ISymbol overload)
    {
        var parameters = Parameters(overload);
        return ArgumentName is { } name ? parameters.FirstOrDefault(parameter => parameter.Name == name)
            : ArgumentIndex < parameters.Length ? parameters[ArgumentIndex]
            : parameters is [.., { IsParams: true } rest] ? rest : null;
    }

    /// <summary>Describes the overloads, the one that fits best first; null if there are none.</summary>
    public string? Describe()
    {
        var overloads = RankOverloads();
        if (overloads.Count == 0)
            return null;
        List<string> lines = [Signature(overloads[0])];
        if (Next(overloads[0]) is { } next)
        {
            lines.Add(new string(' ', PlaceOf(next, overloads[0])) + new string('^', next.Name.Length));
            var meaning = DocumentationOf(next, overloads[0])
                ?? SymbolText.Describe(overloads[0], next).Parameter?.Summary;
            if (!string.IsNullOrEmpty(meaning))
                lines.Add($"{next.Name}: {meaning}");
        }

        lines.AddRange(overloads.Skip(1).Take(MaxOverloads - 1).Select(Signature));
        if (overloads.Count > MaxOverloads)
            lines.Add($"… and {overloads.Count - MaxOverloads} more");
        return string.Join('\n', lines);
    }

    /// <summary>Finds the overloads that something could mean: a call, or the name of a method.</summary>
    public static IEnumerable<ISymbol> Overloads(SemanticModel model, SyntaxNode node)
    {
        IEnumerable<ISymbol> found = node switch
        {
            InvocationExpressionSyntax call => model.GetMemberGroup(call.Expression),
            BaseObjectCreationExpressionSyntax => (model.GetTypeInfo(node).Type as INamedTypeSymbol)?.InstanceConstructors ?? [],
            ElementAccessExpressionSyntax access => Members(model.GetTypeInfo(access.Expression).Type).OfType<IPropertySymbol>().Where(property => property.IsIndexer),
            _ => model.GetMemberGroup(node),
        };
        if (!found.Any() && node is InvocationExpressionSyntax { Expression: var target } && model.GetTypeInfo(target).Type is INamedTypeSymbol { DelegateInvokeMethod: { } invoke })
            found = [invoke];
        return found.Where(symbol => model.IsAccessible(node.SpanStart, symbol));
    }

    /// <summary>Writes a signature.</summary>
    public static string Signature(ISymbol symbol) => symbol.ToDisplayString(LanguageService.Brief);

    private static IEnumerable<ISymbol> Members(ITypeSymbol? type)
    {
        for (; type is not null; type = type.BaseType)
        {
            foreach (var member in type.GetMembers())
                yield return member;
        }
    }

    private static ImmutableArray<IParameterSymbol> Parameters(ISymbol overload) => overload switch
    {
        IMethodSymbol method => method.Parameters,
        IPropertySymbol property => property.Parameters,
        _ => [],
    };

    private static int PlaceOf(IParameterSymbol parameter, ISymbol overload) => overload.ToDisplayParts(LanguageService.Brief)
        .TakeWhile(part => part.Kind != SymbolDisplayPartKind.ParameterName || part.ToString() != parameter.Name)
        .Sum(part => part.ToString().Length);

    private static string? DocumentationOf(IParameterSymbol parameter, ISymbol overload)
    {
        if (overload.GetDocumentationCommentXml() is not { Length: > 0 } xml)
            return null;
        var about = XElement.Parse($"<doc>{xml}</doc>").Descendants("param").FirstOrDefault(element => element.Attribute("name")?.Value == parameter.Name);
        var words = about?.Nodes().Select(node => node is XElement { HasAttributes: true, IsEmpty: true } reference
            ? reference.FirstAttribute!.Value.Split('(')[0].Split('.', ':')[^1]
            : node is XElement element ? element.Value : node.ToString());
        return words is null ? null : string.Join(' ', string.Concat(words).Split([' ', '\n', '\r', '\t'], StringSplitOptions.RemoveEmptyEntries));
    }
}
