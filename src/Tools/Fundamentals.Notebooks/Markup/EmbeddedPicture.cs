using System.Buffers.Text;

namespace Fundamentals.Notebooks.Markup;

/// <summary>
/// Pictures that stand inside a page, as <c>data:</c> addresses. A browser runs no script in them and fetches nothing for
/// them, not even for an SVG.
/// </summary>
public static class EmbeddedPicture
{
    private static readonly string[] Types = ["image/png", "image/jpeg", "image/gif", "image/svg+xml", "image/webp"];

    /// <summary>Gets the address of a picture, or null where the type is no picture's, or the content is not base64.</summary>
    /// <param name="type">Its MIME type.</param>
    /// <param name="base64">Its content; line breaks may be in it.</param>
    public static string? Address(string type, string base64) =>
        Types.Contains(type, StringComparer.Ordinal) && Base64.IsValid(base64)
            ? $"data:{type};base64,{base64.ReplaceLineEndings(string.Empty)}"
            : null;

    /// <summary>Says whether an address is one that <see cref="Address"/> gives.</summary>
    public static bool IsAddress(string address)
    {
        var parts = address.Split([':', ';', ','], 4);
        return parts is ["data", var type, "base64", var content] && Address(type, content) == address;
    }

    /// <summary>Gets the type of a picture by its file's name, or null where that is no picture's.</summary>
    public static string? TypeOf(string path) => Path.GetExtension(path).ToUpperInvariant() switch
    {
        ".PNG" => "image/png",
        ".JPG" or ".JPEG" => "image/jpeg",
        ".GIF" => "image/gif",
        ".SVG" => "image/svg+xml",
        ".WEBP" => "image/webp",
        _ => null,
    };
}
