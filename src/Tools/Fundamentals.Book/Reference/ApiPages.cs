using System.Xml.Linq;
using Fundamentals.Book.Pages;
using Microsoft.CodeAnalysis;

namespace Fundamentals.Book.Reference;

/// <summary>The API reference: an overview, and one page per namespace.</summary>
/// <param name="plan">The book.</param>
/// <param name="api">What to document.</param>
internal sealed class ApiPages(BookPlan plan, ApiSurface api)
{
    private readonly DocComments _docs = new(api);
    private readonly Signatures _signatures = new(api);

    /// <summary>Renders every page, with its path within the book.</summary>
    public IEnumerable<(string File, string Html)> Render()
    {
        var namespaces = api.Namespaces.OrderBy(types => types.Key, StringComparer.Ordinal).ToList();
        yield return (BookPlan.ApiFile, RenderOverview(namespaces));
        foreach (var types in namespaces)
        {
            var file = $"{BookPlan.ApiFolder}/{ApiSurface.PageOf(types.Key)}";
            var headings = TopLevel(types).Select(type => new PageHeading(2, TitleOf(type), ApiSurface.AnchorOf(type)));
            var back = "<nav class=\"back\" aria-label=\"Back\"><a href=\"index.html\">API reference</a></nav>";
            yield return (file, Wrap(file, types.Key, [.. headings], back, string.Concat(types.Select(RenderType))));
        }
    }

    private static IEnumerable<INamedTypeSymbol> TopLevel(IEnumerable<INamedTypeSymbol> types) =>
        types.Where(type => type.ContainingType is null);

    private static string TitleOf(INamedTypeSymbol type) => ApiSurface.NameOf(type)
        + (type.Arity == 0
            ? string.Empty
            : $"<{string.Join(", ", type.TypeParameters.Select(parameter => parameter.Name))}>");

    private static bool HasParameter(ISymbol symbol, string? name) => symbol switch
    {
        IMethodSymbol method => method.Parameters.Any(parameter => parameter.Name == name),
        IPropertySymbol indexer => indexer.Parameters.Any(parameter => parameter.Name == name),
        INamedTypeSymbol { DelegateInvokeMethod: { } invoke } => HasParameter(invoke, name),
        _ => false,
    };

    private string RenderOverview(List<IGrouping<string, INamedTypeSymbol>> namespaces)
    {
        var sections = namespaces.Select(types => $"""
            <h2 id="{types.Key}"><a href="{ApiSurface.PageOf(types.Key)}">{types.Key}</a></h2>
            <ul class="types">{string.Concat(TopLevel(types).Select(TypeLink))}</ul>

            """);
        var introduction = "<p>The libraries that the course's cells call. A chapter's first cell imports all of these "
            + "namespaces except <code>Fundamentals.Labs</code>, which the labs add.</p>\n";
        return Wrap(
            BookPlan.ApiFile,
            "API reference",
            [.. namespaces.Select(types =>
                new PageHeading(2, types.Key.Replace("Fundamentals.", string.Empty), types.Key))],
            new PageNavigation(plan).RenderBack(BookPlan.ApiFile),
            introduction + string.Concat(sections));

        string TypeLink(INamedTypeSymbol type) =>
            $"<li><a href=\"{api.UrlOf(type)}\">{Html.Escape(TitleOf(type))}</a></li>";
    }

    private string Wrap(string file, string title, IReadOnlyList<PageHeading> headings, string back, string content) =>
        PageFrame.Wrap(plan, file, title, $"""
            <div class="layout">
            {Sidebar.Wrap(PageContents.Render(headings))}
            <main id="main">
            {back}
            <article class="api">
            <h1>{Html.Escape(title).Replace(".", ".<wbr>")}</h1>
            {content}</article>
            </main>
            </div>
            """);

    // The search index has an entry for each element with a data-name.
    private string RenderType(INamedTypeSymbol type)
    {
        var members = ApiSurface.MembersOf(type).GroupBy(ApiSurface.AnchorOf, StringComparer.Ordinal)
            .Select(RenderOverloads);
        return $"""
            <section data-name="{Html.Escape(ApiSurface.NameOf(type))}">
            <h2 id="{ApiSurface.AnchorOf(type)}">{Html.Escape(TitleOf(type))}</h2>
            {_signatures.Render(type)}{RenderDocs(type, _docs.Of(type))}{string.Concat(members)}</section>

            """;
    }

    private string RenderOverloads(IGrouping<string, ISymbol> overloads)
    {
        var name = overloads.First() is IMethodSymbol { MethodKind: not MethodKind.Ordinary }
            ? string.Empty
            : $" data-name=\"{Html.Escape(ApiSurface.NameOf(overloads.First()))}\"";
        var content = overloads.Select(member => _signatures.Render(member) + RenderDocs(member, OwnDocs(member)));
        return $"<div class=\"member\" id=\"{Html.Escape(overloads.Key)}\"{name}>\n{string.Concat(content)}</div>\n";
    }

    // A primary constructor repeats its type's comment, and a record's parameters are documented as its properties.
    private IReadOnlyList<XElement> OwnDocs(ISymbol member)
    {
        var sections = _docs.Of(member);
        if (member is not IMethodSymbol { MethodKind: MethodKind.Constructor, ContainingType: var type })
            return sections;
        var ofType = _docs.Of(type).Where(section => type.IsRecord || section.Name != "param").ToList();
        return [.. sections.Where(section => !ofType.Exists(other => XNode.DeepEquals(other, section)))];
    }

    private string RenderDocs(ISymbol symbol, IReadOnlyList<XElement> sections)
    {
        var text = ((string[])["summary", "remarks", "example"])
            .SelectMany(name => sections.Where(section => section.Name == name))
            .Select(section => $"<div class=\"{section.Name}\">{_docs.Render(section)}</div>\n");
        var rows = string.Concat(sections.Select(section => LabelOf(symbol, section) is { } label
            ? $"<dt>{label}</dt><dd>{_docs.Render(section)}</dd>\n"
            : string.Empty));
        return string.Concat(text) + (rows.Length == 0 ? string.Empty : $"<dl>\n{rows}</dl>\n");
    }

    private string? LabelOf(ISymbol symbol, XElement section)
    {
        var name = (string?)section.Attribute("name");
        return section.Name.LocalName switch
        {
            "param" when !HasParameter(symbol, name) => null,
            "param" or "typeparam" => $"<code>{Html.Escape(name ?? string.Empty)}</code>",
            "returns" or "value" => "Returns",
            "exception" => $"Throws {_docs.RenderReference(section)}",
            _ => null,
        };
    }
}
