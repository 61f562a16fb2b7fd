using System.Xml;
using System.Xml.Linq;
using Microsoft.CodeAnalysis;

namespace Fundamentals.Book.Reference;

/// <summary>Reads XML doc comments and renders their text as HTML.</summary>
/// <param name="api">Resolves references to other types and members.</param>
internal sealed class DocComments(ApiSurface api)
{
    // Ends a cycle of inheritdoc references.
    private const int MaxInheritanceDepth = 8;

    /// <summary>Gets the sections of a symbol's comment, including the ones that it inherits.</summary>
    public IReadOnlyList<XElement> Of(ISymbol symbol) => Of(symbol, MaxInheritanceDepth);

    /// <summary>Renders the content of a section.</summary>
    public string Render(XElement section) => string.Concat(section.Nodes().Select(RenderNode)).Trim();

    /// <summary>Renders the target of a <c>cref</c> attribute, as a link if the reference lists it.</summary>
    public string RenderReference(XElement element, string? text = null)
    {
        var id = (string?)element.Attribute("cref") ?? string.Empty;
        var symbol = Resolve(id);
        var name = symbol is null ? id.Split('(', '`')[0].Split('.', ':')[^1] : ApiSurface.ShortNameOf(symbol);
        text ??= $"<code>{Html.Escape(name)}</code>";
        return symbol is not null && api.UrlOf(symbol) is { } url ? $"<a href=\"{Html.Escape(url)}\">{text}</a>" : text;
    }

    private static List<XElement> Parse(string? xml)
    {
        try
        {
            var root = XElement.Parse($"<root>{xml}</root>", LoadOptions.PreserveWhitespace);
            return [.. (root.Element("member") ?? root.Element("doc") ?? root).Elements()];
        }
        catch (XmlException)
        {
            return [];
        }
    }

    private static IEnumerable<ISymbol> BasesOf(ISymbol symbol)
    {
        if (symbol is INamedTypeSymbol type)
            return type.BaseType is null ? type.Interfaces : [type.BaseType, .. type.Interfaces];
        var owner = symbol.ContainingType;
        var implemented = owner.AllInterfaces.SelectMany(contract => contract.GetMembers(symbol.Name))
            .Where(member =>
                SymbolEqualityComparer.Default.Equals(owner.FindImplementationForInterfaceMember(member), symbol));
        ISymbol? overridden = symbol switch
        {
            IMethodSymbol method => method.OverriddenMethod,
            IPropertySymbol property => property.OverriddenProperty,
            _ => null,
        };
        return overridden is null ? implemented : implemented.Prepend(overridden);
    }

    // The framework's comments aren't loaded, so its members are named instead.
    private static List<XElement> PointerTo(ISymbol? source) =>
        source is null ? [] : [new XElement("summary", "See ", new XElement("c", ApiSurface.NameOf(source)), ".")];

    private static (XName, string?) KeyOf(XElement section) =>
        (section.Name, (string?)(section.Attribute("name") ?? section.Attribute("cref")));

    // Removes the indentation that the XML file adds to every line.
    private static string Unindented(string code)
    {
        var lines = code.ReplaceLineEndings("\n").TrimStart('\n').TrimEnd().Split('\n');
        var indent = lines.Where(line => line.Trim().Length > 0)
            .Select(line => line.Length - line.TrimStart().Length).DefaultIfEmpty().Min();
        return string.Join('\n', lines.Select(line => line[Math.Min(indent, line.Length)..]));
    }

    private List<XElement> Of(ISymbol symbol, int depth)
    {
        var own = Parse(symbol.OriginalDefinition.GetDocumentationCommentXml());
        if (own.Find(section => section.Name == "inheritdoc") is not { } inherit || depth == 0)
            return own;
        own.Remove(inherit);
        ISymbol?[] sources = inherit.Attribute("cref") is { } cref ? [Resolve(cref.Value)] : [.. BasesOf(symbol)];
        var inherited = sources.OfType<ISymbol>().Select(source => Of(source, depth - 1))
            .FirstOrDefault(sections => sections.Count > 0) ?? PointerTo(sources.FirstOrDefault());
        return [.. own, .. inherited.Where(section => !own.Exists(other => KeyOf(other) == KeyOf(section)))];
    }

    private ISymbol? Resolve(string id) => DocumentationCommentId.GetFirstSymbolForDeclarationId(id, api.Compilation);

    private string RenderNode(XNode node) => node switch
    {
        XText text => Html.Escape(text.Value),
        XElement element => RenderElement(element),
        _ => string.Empty,
    };

    private string RenderElement(XElement element) => element.Name.LocalName switch
    {
        "see" or "seealso" when element.Attribute("cref") is not null =>
            RenderReference(element, element.IsEmpty ? null : Render(element)),
        "see" or "paramref" or "typeparamref" when element.IsEmpty =>
            $"<code>{Html.Escape(element.FirstAttribute?.Value ?? string.Empty)}</code>",
        "c" => $"<code>{Render(element)}</code>",
        "code" => $"<pre><code>{Html.Escape(Unindented(element.Value))}</code></pre>",
        "para" or "item" => $"<p>{Render(element)}</p>",
        "b" or "i" or "em" => $"<em>{Render(element)}</em>",
        "br" => "<br>",
        _ => Render(element),
    };
}
