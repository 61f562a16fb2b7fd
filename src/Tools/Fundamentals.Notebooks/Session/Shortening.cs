using System.Text.Json;
using System.Text.Json.Nodes;
using Fundamentals.Notebooks.Display;
using static System.FormattableString;

namespace Fundamentals.Notebooks.Session;

/// <summary>Shortens a single text, value or error that is too large to show.</summary>
internal static class Shortening
{
    private const int MaxEnd = 2_000;
    private const int MaxError = 50_000;

    /// <summary>Replaces the middle of a text that is over the limit with a note.</summary>
    public static string Shorten(string text, long limit)
    {
        if (text.Length <= limit)
            return text;
        var (from, to) = (Boundary((int)(limit / 2)), Boundary(text.Length - (int)Math.Min(limit / 4, MaxEnd)));
        return Invariant($"{text[..from]}\n… {to - from:N0} characters left out …\n{text[to..]}");

        int Boundary(int index) => char.IsLowSurrogate(text[index]) ? index - 1 : index;
    }

    public static ErrorOutput Shorten(ErrorOutput error) => error with
    {
        Message = Shorten(error.Message, MaxError),
        Traceback = error.Traceback.Sum(line => line.Length + 1L) <= MaxError
            ? error.Traceback
            : [.. Shorten(string.Join('\n', error.Traceback), MaxError).Split('\n')],
    };

    /// <summary>Shortens a value's plain text. Half a chart or picture is useless, so those are left out.</summary>
    public static (MimeBundle Value, OutputSize Size) Shorten(MimeBundle value, OutputSize limit)
    {
        var (forms, notes, richCharacters) = (value.Data, "", 0L);
        foreach (var (type, form) in value.Data.Remove(MimeBundle.PlainText))
        {
            var length = LengthOf(form);
            if (length <= limit.RichCharacters)
            {
                richCharacters += length;
                continue;
            }

            forms = forms.Remove(type);
            notes += Invariant($"\n… {length:N0} characters of {type} left out …");
        }

        var text = Shorten(value.Text ?? "", limit.Characters) + notes;
        if (text != (value.Text ?? ""))
            value = value with { Data = forms.SetItem(MimeBundle.PlainText, JsonValue.Create(text)) };
        return (value, richCharacters > 0 ? new(0, 0, 1, richCharacters + text.Length) : new(text.Length, 0, 1, 0));
    }

    private static int LengthOf(JsonNode? form) => form?.GetValueKind() == JsonValueKind.String
        ? form.GetValue<string>().Length
        : form?.ToJsonString().Length ?? 0;
}
