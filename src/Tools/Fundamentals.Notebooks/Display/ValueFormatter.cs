using System.Runtime.CompilerServices;
using Microsoft.DotNet.Interactive.Formatting;

namespace Fundamentals.Notebooks.Display;

/// <summary>
/// Chooses the forms in which a value is shown: those registered for its type with <see cref="Formatter"/>; or the text
/// it has of its own; or a table of its items or members. Plain text is always among them.
/// </summary>
public static class ValueFormatter
{
    /// <summary>Formats a value.</summary>
    /// <param name="value">The value; may be null.</param>
    /// <param name="mimeTypes">The forms wanted; by default those the type prefers.</param>
    public static MimeBundle Format(object? value, params string[] mimeTypes)
    {
        ArgumentNullException.ThrowIfNull(mimeTypes);
        if (value is MimeBundle ready)
            return ready;
        // A text for which a form is named is content of that form.
        if (mimeTypes.Length > 0 && value is string content)
            return MimeBundle.From(mimeTypes.Append(MimeBundle.PlainText).Distinct(StringComparer.Ordinal).Select(type => KeyValuePair.Create(type, content)));
        // Not asked of a chart, say, which has all its forms of its own and whose insides are large.
        var usual = new Lazy<MimeBundle>(() => Usual(value));
        var wanted = mimeTypes.Length > 0 ? mimeTypes : Formatter.GetPreferredMimeTypesFor(value?.GetType()).Append(MimeBundle.PlainText);
        return MimeBundle.From(wanted.Distinct(StringComparer.Ordinal)
            .Select(mime => KeyValuePair.Create(mime, Content(value, mime, usual) ?? (mimeTypes.Length > 0 ? ChosenForms.Write(value, mime) : null)))
            .Where(form => form.Value is not null)!);
    }

    // Null where the value is not usually shown in this form.
    private static string? Content(object? value, string mimeType, Lazy<MimeBundle> usual) =>
        mimeType is MimeBundle.Html or MimeBundle.PlainText && (value is null || !ChosenForms.Has(value.GetType(), mimeType))
            ? usual.Value.TextOf(mimeType)
            : ChosenForms.Write(value, mimeType);

    private static MimeBundle Usual(object? value)
    {
        if (OwnText.Of(value) is { } text)
            return MimeBundle.FromText(text);
        var type = value!.GetType();
        var isFewPlainThings = (value is ITuple || Sequence.IsPair(type))
            && ObjectShape.Columns(type, value).TrueForAll(part => OwnText.Of(ObjectShape.Read(part, value)) is not null);
        return isFewPlainThings ? MimeBundle.FromText(ObjectShape.Brief(value)) : ObjectView.Of(value);
    }
}
