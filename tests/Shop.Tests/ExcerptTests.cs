using System.Text.Json.Nodes;
using Shop.Tests.Proofs;

namespace Shop.Tests;

/// <summary>The C# listings in the chapters' text and in the tickets are the code that the incidents test.</summary>
public sealed class ExcerptTests
{
    private static readonly (string Notebook, string? Cell)[] TestedElsewhere =
    [
        // ContendedRowTests runs this listing on PostgreSQL, because the shop has no seats.
        ("02-cap.ipynb", "race-why"),

        // SynchronousStandbyTests runs this one, for the same reason.
        ("02-cap.ipynb", "sync-standby"),

        // EfCoreSessionTokenTests runs this listing, because the shop also has to run on SQLite.
        ("04-consistency-models.ipynb", "token-listing"),

        // OverloadListingTests runs this listing, because the shop has no rate limiter.
        ("08-failure-modes.ipynb", "server-defaults"),

        // ResilientClientTests runs these listings, because the shop has no retry budget.
        ("08-failure-modes.ipynb", "helper-why"),
        ("13-staying-up.ipynb", "complete-client"),

        // RetriedPostTests runs this listing, which shows a mistake.
        ("13-staying-up.ipynb", "at-work"),

        // RedisVersionTests runs this listing, because the shop has no Redis.
        ("15-caches.ipynb", "redis-version"),

        // RedisOutageTests runs this one, for the same reason.
        ("15-caches.ipynb", "redis-down"),

        // EditFormTests runs this listing, because the shop has no edit form.
        ("16-transactions.ipynb", "edit-form"),

        // EfCoreConcurrencyTests runs this listing, because the shop has no concurrency token.
        ("16-transactions.ipynb", "occ-text"),

        // Each chapter's tests in Advice run these answers to its own experiments.
        ("00-start-here.ipynb", "restart-why"),
        ("01-fallacies.ipynb", "outage-why"),
        ("02-cap.ipynb", "standby-why"),
        ("03-pacelc.ipynb", "strict-attack-why"),
        ("03-pacelc.ipynb", "slow-clock-why"),
        ("10-partitioning.ipynb", "hot-attack-why"),
        ("12-messages.ipynb", "deployment-why"),
        ("tour.ipynb", "retries-why"),
        ("tour.ipynb", "models-why"),
        ("tour.ipynb", "search-why"),
    ];

    [Fact]
    public void Listings_InChapters_AreExcerpts() => AssertAllAreExcerpts(
        from path in Directory.GetFiles(Variant.PathOf("../../notebooks"), "*.ipynb")
        from cell in JsonNode.Parse(File.ReadAllText(path))!["cells"]!.AsArray()
        where (string?)cell["cell_type"] == "markdown" && !TestedElsewhere.Contains((Path.GetFileName(path), (string?)cell["id"]))
        select (path, string.Concat(cell["source"]!.AsArray())));

    [Fact]
    public void Listings_InTickets_AreExcerpts() => AssertAllAreExcerpts(
        Directory.GetFiles(Variant.PathOf("tickets")).Select(path => (path, File.ReadAllText(path))));

    [Theory]
    [InlineData("  b\n\n c", true)]
    [InlineData("a\n// ...\nd", true)]
    [InlineData("a\nc", false)]
    [InlineData("d\n// ...\na", false)]
    [InlineData("a\nb;", false)]
    public void IsExcerpt_IgnoresOnlySpacingAndMarkedGaps(string listing, bool expected) =>
        Assert.Equal(expected, IsExcerpt(listing, "a\nb\nc\nd"));

    private static void AssertAllAreExcerpts(IEnumerable<(string Path, string Markdown)> texts)
    {
        var listings = texts
            .SelectMany(text => text.Markdown.Split("```csharp").Skip(1).Select(rest => (text.Path, Code: rest.Split("```")[0])))
            .ToList();

        Assert.NotEmpty(listings);
        Assert.All(listings, listing => Assert.True(
            Variant.Repaired.Files.Values.Any(source => IsExcerpt(listing.Code, source)),
            $"This listing in {listing.Path} isn't in the repaired shop: {listing.Code}"));
    }

    private static bool IsExcerpt(string listing, string source)
    {
        var rest = LinesOf(source).AsSpan();
        foreach (var part in listing.Split("// ...").Select(LinesOf))
        {
            var index = rest.IndexOf(part);
            if (index < 0)
                return false;
            rest = rest[(index + part.Length)..];
        }

        return true;
    }

    private static string[] LinesOf(string code) =>
        code.Split('\n', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);
}
