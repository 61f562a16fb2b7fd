using System.Text.Encodings.Web;
using System.Text.Json;

namespace Fundamentals.Book.Pages;

/// <summary>Data that pages load as a script, because a page opened from disk can't fetch files.</summary>
internal static class DataScript
{
    // The relaxed encoder is safe because the script is a file of its own, never part of a page.
    private static readonly JsonSerializerOptions Options =
        new(JsonSerializerDefaults.Web) { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    /// <summary>Creates a script that assigns the data to a global variable.</summary>
    public static string Of<T>(string variable, T data) =>
        $"// {OwnFile.Mark}\nwindow.{variable} = {JsonSerializer.Serialize(data, Options)};\n";
}
