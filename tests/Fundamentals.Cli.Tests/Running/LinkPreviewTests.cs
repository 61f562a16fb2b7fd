using AngleSharp.Html.Parser;

namespace Fundamentals.Cli.Tests.Running;

[Collection(CliInProcess.Collection)]
public sealed class LinkPreviewTests : IDisposable
{
    private const string Lead = "Ann's \"cart\" has > 1 book & no <b> tag.";

    private readonly TemporaryFolder _folder = new();

    public LinkPreviewTests()
    {
        var text = NotebookText.Markdown($"# The \"cart\"\n\n{Lead.Replace("<b>", "`<b>`")}\n\nMore.");
        _folder.Write("notebooks/01-cart.ipynb", NotebookText.Of(text));
    }

    [Fact]
    public async Task Run_WithoutASiteUrl_DescribesEachPageAndHasNoPicture()
    {
        await CliInProcess.RunAsync(_folder.Path, "run", "--no-execute");

        Assert.Equal("01 · The \"cart\"", Tag("01-cart.html", "og:title"));
        Assert.Equal(Lead, Tag("01-cart.html", "og:description"));
        Assert.Contains("distributed system", Tag("index.html", "og:description"));
        Assert.Null(Tag("index.html", "og:image"));
    }

    [Theory]
    [InlineData("https://example.com/book")]
    [InlineData("https://example.com/book/")]
    public async Task Run_WithASiteUrl_NamesAPictureThatItWrote(string url)
    {
        await CliInProcess.RunAsync(_folder.Path, "run", "--no-execute", "--site-url", url);

        Assert.Equal("https://example.com/book/assets/preview.png", Tag("01-cart.html", "og:image"));
        Assert.Equal("PNG"u8, File.ReadAllBytes(_folder["book/assets/preview.png"]).AsSpan(1, 3));
    }

    [Theory]
    [InlineData("example.com/book")]
    [InlineData("/var/www/book")]
    [InlineData("https://example.com/book/#top")]
    public async Task Run_SiteUrlThatIsNoFoldersWebAddress_IsRefused(string url)
    {
        var (exitCode, _, error) = await CliInProcess.RunAsync(_folder.Path, "run", "--no-execute", "--site-url", url);

        Assert.NotEqual(0, exitCode);
        Assert.Contains($"--site-url {url}", error);
        Assert.False(Directory.Exists(_folder["book"]));
    }

    public void Dispose() => _folder.Dispose();

    private string? Tag(string page, string property) => new HtmlParser().ParseDocument(_folder.Read($"book/{page}"))
        .QuerySelector($"meta[property='{property}']")?.GetAttribute("content");
}
