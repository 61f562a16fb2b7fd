using System.Buffers.Binary;
using System.Text.Json.Nodes;
using Fundamentals.Notebooks.Display;

namespace Chapters.Tests;

/// <summary>The committed charts, as VS Code reads them without any extension.</summary>
public sealed class SavedPictureTests
{
    private const int OffsetOfWidth = 16;

    [Fact]
    public void Pictures_AreOneString_AtTheSizeThatTheyAreShownIn()
    {
        var pictures = (
            from file in Directory.GetFiles(Path.Combine(Book.Root, "notebooks"), "*.ipynb", SearchOption.AllDirectories)
            from cell in JsonNode.Parse(File.ReadAllText(file))!["cells"]!.AsArray()
            from output in cell!["outputs"]?.AsArray() ?? []
            where output!["data"]?[MimeBundle.Png] is not null
            select (Place: $"{Path.GetFileName(file)}, {cell["id"]}", Output: output)).ToList();

        Assert.NotEmpty(pictures);
        Assert.Empty(pictures.Where(picture => !IsDrawnAsSaved(picture.Output)).Select(picture => picture.Place));
    }

    // VS Code can't decode an array, and ignores the width in the metadata.
    private static bool IsDrawnAsSaved(JsonNode output)
    {
        if (output["data"]![MimeBundle.Png] is not JsonValue base64)
            return false;
        var width = BinaryPrimitives.ReadInt32BigEndian(Convert.FromBase64String((string)base64!).AsSpan(OffsetOfWidth));
        return width == (int?)output["metadata"]![MimeBundle.Png]?["width"];
    }
}
