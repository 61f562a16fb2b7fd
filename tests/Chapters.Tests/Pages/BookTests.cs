using System.Net;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace Chapters.Tests.Pages;

/// <summary>The README's main command, and what it wrote, as a reader meets it.</summary>
[Collection(WrittenBook.Collection)]
public sealed partial class BookTests(WrittenBook book) : IDisposable
{
    private const string Glossary = "source/docs/glossary.md.html";

    private readonly TemporaryFolder _folder = new();

    [Fact]
    public async Task Run_AllNotebooks_WritesAPageOfEach()
    {
        Assert.SkipWhen(WrittenBook.Given is not null, "The book is the one that FUNDAMENTALS_BOOK names.");
        var (exitCode, output, error) = await book.WriteAsync();

        Assert.True(exitCode == 0, output + error);
        Assert.EndsWith($"Open: {Path.Combine(book.Folder, "index.html")}", output.TrimEnd(), StringComparison.Ordinal);
        Assert.Empty(error);
        var pages = await book.PagesAsync();
        var expected = Book.Notebooks.Concat(Book.Labs).Select(row => row.Data)
            .Concat(["extras/plot-your-own-experiment.ipynb", "extras/rebuild-an-outage.ipynb"])
            .Concat(["extras/state-machines.ipynb", "extras/lock-lost-in-a-failover.ipynb"])
            .Select(name => Path.ChangeExtension(name, ".html"));
        Assert.Equal(
            expected.Concat(["index.html", "review.html", "takeaways.html"]).Order(StringComparer.Ordinal),
            pages.Where(page => page.Split('/')[0] is not ("source" or "api")));
    }

    [Fact]
    public async Task Labs_AreLinkedFromTheFrontPageAndAChapter()
    {
        var pages = await book.PagesAsync();
        var chapters = string.Concat(pages.Where(page => char.IsAsciiDigit(page[0])).Select(Read));
        var labs = pages.Where(page => page.StartsWith("labs/", StringComparison.Ordinal)).ToList();

        Assert.NotEmpty(labs);
        Assert.All(labs, lab => Assert.Contains($"href=\"{lab}\"", Read("index.html"), StringComparison.Ordinal));
        Assert.All(labs, lab => Assert.Contains($"href=\"{lab}\"", chapters, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("Fundamentals.Simulator", "Simulation.RunFor")]
    [InlineData("Fundamentals.Simulator", "Durations.Seconds")]
    [InlineData("Fundamentals.Checkers", "ConsistencyModel")]
    [InlineData("Fundamentals.Consensus", "RaftNode")]
    [InlineData("Fundamentals.Charts", "Lifelines")]
    [InlineData("Fundamentals.Integrations", "HttpCall.Method")]
    [InlineData("Fundamentals.Exercises", "Exercise-1.Check")]
    [InlineData("Fundamentals.Labs", "LabRecording.History")]
    public async Task ApiReference_DocumentsEveryLibrary(string page, string anchor)
    {
        await book.WriteAsync();

        var afterSignature = Read($"api/{page}.html").Split($" id=\"{anchor}\"")[1].Split("</pre>\n")[1];
        Assert.StartsWith("<div class=\"summary\">", afterSignature, StringComparison.Ordinal);
    }

    [Fact]
    public async Task LinksOfTheApiReferenceAndGlossary_LeadToElementsThatExist()
    {
        var pages = await book.PagesAsync();
        var links = pages.Where(page => page.StartsWith("api/", StringComparison.Ordinal) || page == Glossary)
            .SelectMany(page => FragmentLink().Matches(Read(page))
                .Select(link => new Uri(new Uri(book.Address(page)), link.Value)))
            .DistinctBy(link => link.AbsoluteUri, StringComparer.Ordinal).ToList();

        Assert.Contains(
            links, link => link.LocalPath.EndsWith("5-one-cache-server-fewer.html", StringComparison.Ordinal));
        Assert.All(links.GroupBy(link => link.LocalPath, StringComparer.Ordinal), target =>
        {
            var html = File.ReadAllText(target.Key);
            Assert.DoesNotContain(
                target, link => !html.Contains($" id=\"{link.Fragment[1..]}\"", StringComparison.Ordinal));
        });
    }

    // One notebook of each kind is enough here, because VerifyTests compares every output with the committed one.
    [Fact]
    [Trait("Runs", "InFull")]
    public async Task Run_WithoutExecuting_WritesThePagesOfARun()
    {
        string[] notebooks = ["00-start-here", "solutions/00-start-here", "challenges/1-unique-ids"];

        await WriteAsync("executed");
        await WriteAsync("committed", "--no-execute");

        Assert.All(notebooks, notebook => Assert.Equal(
            ByMeaning(_folder.Read($"executed/{notebook}.html")), ByMeaning(_folder.Read($"committed/{notebook}.html"))));

        async Task WriteAsync(string folder, params string[] options)
        {
            var tool = Path.Combine(AppContext.BaseDirectory, "Fundamentals.Cli.dll");
            var files = notebooks.Select(notebook => $"notebooks/{notebook}.ipynb");
            using var run = new ProgramRun("dotnet", [tool, "run", .. files, .. options, "--output", _folder[folder]], Book.Root);
            var (exitCode, output, error) = await run.EndAsync();
            Assert.True(exitCode == 0, output + error);
            Assert.Empty(error);
        }
    }

    public void Dispose() => _folder.Dispose();

    // A saved notebook sorts the members of its figures and controls, and a page's nonce is a hash of its text.
    private static string ByMeaning(string html) =>
        Nonce().Replace(Controls().Replace(Figure().Replace(html, InOrder), InOrder), "");

    private static string InOrder(Match match) =>
        JsonInOrder.Of(JsonNode.Parse(match.Groups["json"].Success
            ? match.Groups["json"].Value
            : WebUtility.HtmlDecode(match.Groups["attribute"].Value)))!.ToJsonString();

    [GeneratedRegex("(?<=<control-panel data-state=\")(?<attribute>[^\"]*)", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 10_000)]
    private static partial Regex Controls();

    [GeneratedRegex("<script type=\"application/json\">(?<json>[^<]*)</script>", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 10_000)]
    private static partial Regex Figure();

    [GeneratedRegex("(?<=nonce-|nonce=\")[0-9a-f]{64}", RegexOptions.None, matchTimeoutMilliseconds: 10_000)]
    private static partial Regex Nonce();

    [GeneratedRegex("(?<=href=\")[^\":#]*#[^\"]+", RegexOptions.None, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex FragmentLink();

    private string Read(string page) => File.ReadAllText(Path.Combine(book.Folder, page));
}
