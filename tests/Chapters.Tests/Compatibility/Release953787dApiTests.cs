using System.Xml.Linq;

namespace Chapters.Tests.Compatibility;

/// <summary>The API of release 953787d is intact, apart from what docs/upgrading.md and differences.md list.</summary>
[Collection(Releases.Collection)]
public sealed class Release953787dApiTests(Releases releases)
{
    [Fact]
    [Trait("Runs", "InFull")]
    public async Task Libraries_ComparedWithTheRelease_BreakOnlyWhatIsDocumented()
    {
        var documented = UpgradingPage.Pairs("Type").ToList();

        var breaks = await FindBreaksAsync();

        Assert.Empty(breaks.Except(documented));
        Assert.Empty(documented.Select(pair => pair.First).Except(breaks.Select(found => found.Type)));
        Assert.Empty(documented.Select(pair => pair.Second).Except(breaks.Select(found => found.Member)));
    }

    // The snapshot applies these moves, which hides them from ApiCompat.
    [Fact]
    public void Moves_AppliedToTheSnapshot_AreTheDocumentedOnes()
    {
        var moves = File.ReadLines(Release.PathOf("953787d.moves"))
            .Select(line => line.Split(' '))
            .Where(move => move.Length == 2)
            .Select(move => (move[0], move[1]));

        Assert.Equal(moves.Order(), UpgradingPage.Pairs("Former").Order());
    }

    private async Task<List<(string Type, string Member)>> FindBreaksAsync()
    {
        using var folder = new TemporaryFolder();
        var released = Directory.GetFiles(releases[Releases.First].ApiFolder);

        var (exitCode, report) = await ApiCompat.CompareAsync(
            released, ApiCompat.CurrentBuildsOf(released),
            "--generate-suppression-file", "--suppression-output-file", folder["breaks.xml"]);

        Assert.Equal(5, released.Length);
        Assert.True(exitCode == 0, report);
        return [.. XDocument.Load(folder["breaks.xml"]).Descendants("Target").Select(target => Parse(target.Value))];
    }

    // A target looks like M:Fundamentals.Replication.Store.get_Copy, followed by any parameters.
    private static (string Type, string Member) Parse(string target)
    {
        var names = target.Split('(')[0].Split('.');
        return (names[^2], names[^1].Replace("get_", "").Replace("#ctor", "new"));
    }
}
