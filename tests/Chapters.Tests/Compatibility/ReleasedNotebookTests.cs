using Fundamentals.Notebooks.Documents;

namespace Chapters.Tests.Compatibility;

/// <summary>Notebooks written against a release give the same results, except as differences.md lists.</summary>
[Collection(Releases.Collection)]
[Trait("Runs", "InCi")]
public sealed class ReleasedNotebookTests(Releases releases)
{
    // The first sample needs a former name from the current setup.csx.
    public static TheoryData<string, string> Chapters => Releases.NotebooksIn(
        Releases.All, "", (Releases.First, "04-consistency-models"), (Releases.Newest, "00-start-here"));

    public static TheoryData<string, string> Solutions => Releases.NotebooksIn(
        Releases.All, "solutions/", ("4e19bcd", "solutions/02-cap"), ("a566b0b", "solutions/17-design"));

    public static TheoryData<string, string> Challenges =>
        Releases.NotebooksIn(Releases.All, "challenges/", (Releases.Newest, "challenges/1-unique-ids"));

    [Theory]
    [MemberData(nameof(Chapters))]
    [MemberData(nameof(Solutions))]
    public async Task Notebook_OnCurrentLibraries_GivesTheSameResults(string commit, string name)
    {
        var executed = await releases.Outputs.OfAsync(releases[commit], name);

        AssertSameResults(commit, name, releases[commit].Load(name), executed);
    }

    // A tester may gain scenarios, which changes everything that it prints except the verdict.
    [Theory]
    [MemberData(nameof(Challenges))]
    public async Task ChallengeAndSolutions_OnCurrentTesters_GetTheSameVerdicts(string commit, string challenge)
    {
        foreach (var name in new[] { challenge, Book.SolutionsOf(challenge) })
        {
            var executed = await releases.Outputs.OfAsync(releases[commit], name);

            var expected = CellResults.VerdictsOf(releases[commit].Load(name).Cells).ToList();
            Assert.NotEmpty(expected);
            Assert.Equal(expected, CellResults.VerdictsOf(executed.Cells));
        }
    }

    [Fact]
    public async Task Solutions_ToTheFormerChapter17_FailOnlyTheDocumentedExercises()
    {
        var documented = UpgradingPage.Pairs("Released solution").Select(row => $"Not right yet: {row.First}");

        var executed = await releases.Outputs.OfAsync(releases["a566b0b"], "solutions/17-design");

        Assert.Equal(["Solved: 17.1", "Solved: 17.2", .. documented], CellResults.VerdictsOf(executed.Cells));
    }

    internal static void AssertSameResults(string commit, string name, NotebookDocument released, NotebookDocument executed)
    {
        var table = $"Notebook of {Releases.DateOf(commit)}";
        var documented = UpgradingPage.Pairs(table).Where(row => row.First == name).Select(row => row.Second);

        var differences = CellResults.Differences(released, executed);

        Assert.True(
            differences.Keys.ToHashSet().SetEquals(documented),
            $"The table '{table}' in differences.md lists [{string.Join(", ", documented)}], but these cells differ:\n"
            + string.Join('\n', differences.Values));
    }
}
