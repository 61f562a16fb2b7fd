using Fundamentals.Book.Pages;

namespace Fundamentals.Book.Tests.Pages;

public sealed class SafeHtmlTests
{
    [Theory]
    [InlineData("<p>a</p><script>f()</script>", "<p>a</p>")]
    [InlineData("<b onclick=\"f()\" style=\"color:red;background-image:url(https://example.org/a)\">a</b>", "<b style=\"color: rgba(255, 0, 0, 1)\">a</b>")]
    [InlineData("<b style=\"background-image:image-set('https://example.org/a' 1x)\">a</b>", "<b>a</b>")]
    [InlineData("<style>@import 'https://example.org/a';</style><link rel=\"stylesheet\" href=\"https://example.org/a\">a", "a")]
    [InlineData("<iframe src=\"https://example.org\"></iframe><object data=\"a\"></object><meta http-equiv=\"refresh\" content=\"0;url=https://example.org\">a", "a")]
    [InlineData("</div></main><p>a", "<p>a</p>")]
    [InlineData("<a href=\"java&#10;script:f()\">a</a>", "<a>a</a>")]
    [InlineData("<a href=\"data:text/html,a\">a</a><a href=\"//server/folder\">b</a><a href=\"\\\\server\\folder\">c</a><a href=\"file:///etc/hosts\">d</a>", "<a>a</a><a>b</a><a>c</a><a>d</a>")]
    [InlineData("<table background=\"https://example.org/a\"><tbody><tr><td>a</td></tr></tbody></table>", "<table><tbody><tr><td>a</td></tr></tbody></table>")]
    public void Of_WhatRunsOrIsFetched_IsLeftOut(string html, string safe) => Assert.Equal(safe, SafeHtml.Of(html));

    [Theory]
    [InlineData("<details open=\"\"><summary>a</summary><p role=\"status\" aria-label=\"b\" class=\"c\" id=\"d\">e</p></details>")]
    [InlineData("<a href=\"https://example.org/?a=1&amp;b=2#c\">a</a><a href=\"mailto:a@example.org\">b</a><a href=\"../a%20b.html#fn:1\">c</a>")]
    [InlineData("<img src=\"data:image/png;base64,AQID\" alt=\"a\">")]
    [InlineData("<progress max=\"1\" value=\"0.5\"></progress>")]
    public void Of_TextLinksAndPictures_Stay(string html) => Assert.Equal(html, SafeHtml.Of(html));

    [Theory]
    [InlineData("<img src=\"https://example.org/a.png\" alt=\"a\" onerror=\"f()\">", "<a href=\"https://example.org/a.png\">a</a>")]
    [InlineData("<img src=\"https://example.org/a.png\">", "<a href=\"https://example.org/a.png\">https://example.org/a.png</a>")]
    [InlineData("<a href=\"b.html\"><img src=\"https://example.org/a.png\" alt=\"a\"></a>", "<a href=\"b.html\">a</a>")]
    [InlineData("<img src=\"a.png\" alt=\"a\">", "a")]
    [InlineData("<img src=\"data:text/html;base64,AQID\" alt=\"a\">", "a")]
    public void Of_PictureFromElsewhere_IsALinkOrItsText(string html, string safe) => Assert.Equal(safe, SafeHtml.Of(html));

    [Fact]
    public void Of_Svg_IsAPictureThatRunsNothing()
    {
        var html = SafeHtml.Of("<p>a<svg viewBox=\"0 0 1 1\" aria-label=\"b\"><script>f()</script><path d=\"M0 0\"></path></svg></p>");

        Assert.StartsWith("<p>a<img src=\"data:image/svg+xml;base64,", html, StringComparison.Ordinal);
        Assert.EndsWith("\" alt=\"b\"></p>", html, StringComparison.Ordinal);
        var svg = System.Xml.Linq.XElement.Parse(System.Text.Encoding.UTF8.GetString(Convert.FromBase64String(html.Split(',', '"')[2])));
        Assert.Equal("{http://www.w3.org/2000/svg}svg", svg.Name.ToString());
    }
}
