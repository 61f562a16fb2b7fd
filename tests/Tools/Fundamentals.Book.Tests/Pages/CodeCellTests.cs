using AngleSharp.Html.Parser;
using Fundamentals.Book.Pages;

namespace Fundamentals.Book.Tests.Pages;

public sealed class CodeCellTests
{
    [Theory]
    [InlineData("// Draws a List<b>.\r\n// A detail.\r\nDraw()", ": Draws a List<b>.")]
    [InlineData("// Spoiler: the disk is full.\nRun()", ": Contains a spoiler.")]
    [InlineData("Draw() // Not an opening comment.", null)]
    public void ToHtml_FoldedCell_SaysWhatItHolds(string source, string? expected)
    {
        var cell = new CodeCell("c", 1, "code", IsHidden: true, Outputs: "") { Purpose = CodeCell.PurposeOf(source) };

        using var page = new HtmlParser().ParseDocument(cell.ToHtml(answersQuestion: false));

        Assert.Equal(expected, page.QuerySelector("summary .purpose")?.TextContent);
    }
}
