using System.Text;
using System.Text.RegularExpressions;
using AngleSharp;
using AngleSharp.Dom;
using AngleSharp.Xhtml;
using Ganss.Xss;

namespace Fundamentals.Book.Pages;

/// <summary>
/// HTML that came with a notebook, as it may stand on a page: text, tables, links and pictures, but no scripts or style
/// sheets, and nothing that a browser would fetch by itself. One rule holds for all notebooks, those that have run here and
/// those that were only read; what needs a script, as charts do, is data that our own scripts draw.
/// </summary>
internal static partial class SafeHtml
{
    private static readonly HtmlSanitizer Sanitizer = NewSanitizer();

    /// <summary>Takes out of HTML what may not stand on a page.</summary>
    public static string Of(string html) => Sanitizer.Sanitize(html);

    private static HtmlSanitizer NewSanitizer()
    {
        var sanitizer = new HtmlSanitizer { DisallowCssPropertyValue = MarkupOrAddress() };
        sanitizer.AllowedTags.Remove("form");
        sanitizer.AllowedSchemes.Add("mailto");
        sanitizer.AllowedAttributes.UnionWith(["class", "id", "role", "aria-label", "aria-labelledby", "aria-describedby", "aria-hidden"]);

        // A challenge's failing run, which the page's debugger reads.
        sanitizer.AllowedTags.Add("failure-replay");
        sanitizer.AllowedAttributes.Add("data-replay");
        sanitizer.AllowedTags.Add("diagram-view");
        sanitizer.FilterUrl += (_, url) => url.SanitizedUrl = url.Tag.LocalName switch
        {
            "a" when !IsOfThisMachine(url.OriginalUrl) => url.SanitizedUrl,
            "img" when EmbeddedPicture.IsAddress(url.OriginalUrl) => url.OriginalUrl,
            "img" => url.SanitizedUrl,
            _ => null,
        };
        sanitizer.RemovingTag += (_, removing) =>
        {
            if (removing.Tag.LocalName == "svg")
                removing.Tag.Replace(Picture(removing.Tag));
        };
        sanitizer.PostProcessDom += (_, processing) =>
        {
            foreach (var picture in processing.Document.QuerySelectorAll("img").ToList())
                Settle(picture);
        };
        return sanitizer;
    }

    // "/etc/hosts", and "//server/folder", which Windows would sign in to.
    private static bool IsOfThisMachine(string url) => url.TrimStart().StartsWith('/') || url.Contains('\\');

    // Inside a page, an SVG could run scripts.
    private static IElement Picture(IElement svg)
    {
        svg.SetAttribute("xmlns", NamespaceNames.SvgUri);
        var picture = svg.Owner!.CreateElement("img");
        picture.SetAttribute("src", EmbeddedPicture.Address("image/svg+xml", Convert.ToBase64String(Encoding.UTF8.GetBytes(svg.ToHtml(new XhtmlMarkupFormatter())))));
        picture.SetAttribute("alt", svg.GetAttribute("aria-label") ?? svg.QuerySelector("title")?.TextContent ?? string.Empty);
        return picture;
    }

    // A picture that would have to be fetched becomes a link to it, or its text where it is in a link or nowhere to be had.
    private static void Settle(IElement picture)
    {
        // By its name, a picture could take the place of what scripts find in the document.
        picture.RemoveAttribute("name");
        var address = picture.GetAttribute("src") ?? string.Empty;
        if (EmbeddedPicture.IsAddress(address))
            return;
        var text = picture.GetAttribute("alt") is { Length: > 0 } alt ? alt : address;
        if (!Uri.TryCreate(address, UriKind.Absolute, out _) || picture.Closest("a") is not null)
        {
            picture.Replace(picture.Owner!.CreateTextNode(text));
            return;
        }

        var link = picture.Owner!.CreateElement("a");
        link.SetAttribute("href", address);
        link.TextContent = text;
        picture.Replace(link);
    }

    // Besides url(), which the sanitizer knows, there are others by which a style fetches something.
    [GeneratedRegex(@"[<>]|(url|src|image|image-set)\s*\(", RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture, 1000)]
    private static partial Regex MarkupOrAddress();
}
