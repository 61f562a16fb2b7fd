using System.Collections.Concurrent;
using Microsoft.AspNetCore.Html;
using Microsoft.DotNet.Interactive.Formatting;

namespace Fundamentals.Notebooks.Display;

/// <summary>
/// The forms that somebody chose for a type: a cell or a package with <see cref="Formatter"/>, or the type's author with
/// an attribute. They come before all others.
/// </summary>
internal static class ChosenForms
{
    // Kept, since reading attributes for each cell made a table take four times as long.
    private static readonly ConcurrentDictionary<Type, bool> ByAuthors = new();

    /// <summary>Tells whether there is one for a type, or for what it derives from.</summary>
    public static bool Has(Type type, string mimeType)
    {
        var chosen = Formatter.GetPreferredFormatterFor(type, mimeType).Type;
        return Formatter.RegisteredFormatters(includeDefaults: false).Any(formatter => formatter.MimeType == mimeType && formatter.Type == chosen)
            || ByAuthors.GetOrAdd(chosen, IsByAuthor);
    }

    /// <summary>Tells whether a type has chosen HTML, and doesn't rank its plain text above that.</summary>
    public static bool HasHtmlForTables(Type type) => Has(type, MimeBundle.Html)
        && !Formatter.GetPreferredMimeTypesFor(type).SequenceEqual([MimeBundle.PlainText, MimeBundle.Html]);

    /// <summary>Writes a value as the formatting library does, in the form that was chosen or the library's own.</summary>
    public static string Write(object? value, string mimeType)
    {
        var content = value is string text && mimeType != MimeBundle.Html ? text : value.ToDisplayString(mimeType);
        return mimeType == MimeBundle.Html ? WithoutStyle(content) : content;
    }

    private static bool IsByAuthor(Type type) => typeof(IHtmlContent).IsAssignableFrom(type)
        || type.CustomAttributes.Any(attribute => attribute.AttributeType.Name == nameof(TypeFormatterSourceAttribute));

    // The library ends every HTML value with the same 600 bytes of style; the pages that show it have their own.
    private static string WithoutStyle(string html)
    {
        const string Close = "</style>";
        var start = html.LastIndexOf("<style>", StringComparison.Ordinal);
        return start >= 0 && html.EndsWith(Close, StringComparison.Ordinal) ? html[..start] : html;
    }
}
