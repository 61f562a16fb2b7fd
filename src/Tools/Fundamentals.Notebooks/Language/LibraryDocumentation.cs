using System.Globalization;
using System.Xml.Linq;
using Microsoft.CodeAnalysis;

namespace Fundamentals.Notebooks.Language;

/// <summary>A library's XML documentation, with each <c>inheritdoc cref</c> replaced by what it refers to.</summary>
/// <remarks>Without a <c>cref</c>, the source is a base member, which <see cref="Editing.SymbolText"/> finds.</remarks>
internal sealed class LibraryDocumentation(string path) : XmlDocumentationProvider
{
    // Comments can inherit from each other in a cycle.
    private const int MaxDepth = 8;

    private readonly string _path = path;

    /// <inheritdoc/>
    public override bool Equals(object? obj) => obj is LibraryDocumentation other && other._path == _path;

    /// <inheritdoc/>
    public override int GetHashCode() => StringComparer.Ordinal.GetHashCode(_path);

    /// <inheritdoc/>
    protected override Stream GetSourceStream(CancellationToken cancellationToken) => File.OpenRead(_path);

    /// <inheritdoc/>
    protected override string GetDocumentationForSymbol(
        string documentationMemberID, CultureInfo preferredCulture, CancellationToken cancellationToken = default)
    {
        return Resolve(documentationMemberID, depth: 0);

        string Resolve(string id, int depth)
        {
            var xml = base.GetDocumentationForSymbol(id, preferredCulture, cancellationToken);
            if (depth == MaxDepth || !xml.Contains("<inheritdoc cref=", StringComparison.Ordinal))
                return xml;
            var member = XElement.Parse(xml, LoadOptions.PreserveWhitespace);
            foreach (var reference in member.Elements("inheritdoc").Where(InheritsWholeComment).ToList())
            {
                var source = Resolve(reference.Attribute("cref")!.Value, depth + 1);
                if (source.Length == 0)
                    continue;
                var sections = XElement.Parse(source, LoadOptions.PreserveWhitespace).Elements();
                reference.ReplaceWith(sections.ExceptBy(member.Elements().Select(KeyOf), KeyOf).ToList());
            }

            return member.ToString(SaveOptions.DisableFormatting);
        }
    }

    private static bool InheritsWholeComment(XElement reference) =>
        reference.Attribute("cref") is not null && reference.Attribute("path") is null;

    // The attribute is a parameter's name or an exception's type.
    private static (XName Tag, string? Subject) KeyOf(XElement section) =>
        (section.Name, section.FirstAttribute?.Value);
}
