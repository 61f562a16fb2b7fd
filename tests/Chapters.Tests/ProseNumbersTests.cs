using System.Text.Json.Nodes;
using Fundamentals.Notebooks.Display;
using Fundamentals.Notebooks.Documents;
using static Chapters.Tests.SampleCells;

namespace Chapters.Tests;

public sealed class ProseNumbersTests(ITestOutputHelper output)
{
    private const string Diagram = """
        <svg xmlns="http://www.w3.org/2000/svg" width="11" aria-label="12"><style>a { top: 13px }</style>
        <rect id="14"/><text x="15">lost 21</text></svg>
        """;

    private const string Chart = """
        { "data": [{ "name": "21 nodes", "x": ["22 keys"], "y": [11], "hovertext": ["12"], "text": ["23"] },
                   { "name": "13", "showlegend": false }],
          "layout": { "width": 14, "title": { "text": "<span style='top: 15px'>24</span>" } } }
        """;

    [Theory]
    [MemberData(nameof(Book.ChaptersAndSolutions), MemberType = typeof(Book))]
    public void Unfounded_InTheCourse_FindsNothing(string notebook) =>
        Assert.All(ProseNumbers.Unfounded(CommittedNotebook.Of(notebook)), Assert.Fail);

    [Theory]
    [InlineData("79.8%", "80%", true)]
    [InlineData("79.8%", "79%", false)]
    [InlineData("79.84", "79.9", false)]
    [InlineData("1,936 keys", "2,000 keys", true)]
    [InlineData("Range(0, 10_000)", "10,000 keys", true)]
    [InlineData("1,600 keys", "2,000 keys", false)]
    [InlineData("2.2 ms", "2 replicas", false)]
    [InlineData("3,002 ms", "3 s", true)]
    [InlineData("30 ms", "30 s", false)]
    [InlineData("30 ms", "30%", false)]
    [InlineData("LatencyMs 30", "30 ms", true)]
    public void Unfounded_ANumber_NeedsARoundingInItsUnit(string shown, string stated, bool isAccepted) =>
        Assert.Equal(isAccepted, !ProseNumbers.Unfounded(Notebook(Run(shown), Prose(stated))).Any());

    [Fact]
    public void Unfounded_ADiagram_AcceptsOnlyItsLettering() => Assert.Equal(
        ["21"], Accepted(Run("16", picture: ("image/svg+xml", Diagram)), Prose("11 12 13 14 15 16 21")));

    [Fact]
    public void Unfounded_AChart_AcceptsOnlyItsLabelsAndQuotedPoints()
    {
        const string quoted = """{ "key_result": { "evidence": ["25"] } }""";
        var chart = Run("16 25", quoted, (MimeBundle.Plotly, JsonNode.Parse(Chart)!));

        Assert.Equal(["21", "22", "23", "24", "25"], Accepted(chart, Prose("11 12 13 14 15 16 21 22 23 24 25")));
    }

    [Fact]
    public void Unfounded_ALaterSection_IsNoEvidence() => Assert.Equal(
        ["21", "21", "22"], Accepted(Run("21"), Prose("21 22\n### Next\n21 22"), Run("22")));

    [Theory]
    [InlineData("An order takes about 200 ms.", true)]
    [InlineData("208 customers get an error.", true)]
    [InlineData("The chapter takes about 36 minutes, plus 20 for the exercises.", true)]
    [InlineData("Ann buys a 900 euro laptop.", true)]
    [InlineData("Ann buys a 36 euro laptop.", false)]
    [InlineData("An order takes about 36 ms.", false)]
    public void Unfounded_AnOpeningStory_NeedsItsPictureOrAKeyResult(string story, bool isAccepted)
    {
        var opening = Prose(story);
        opening["id"] = OpeningStory.CellId;
        var experiment = Run("208 errors in 36 ms", """{ "key_result": { "evidence": ["208 errors"] } }""");

        var notebook = Notebook(opening, Run("typically 200 ms"), Prose("## Next"), experiment);

        Assert.Equal(isAccepted, !ProseNumbers.Unfounded(notebook).Any());
    }

    [Fact]
    public void InventedDetails_AreEachInOneOpeningStory() => Assert.All(
        OpeningStory.InventedDetails,
        detail => Assert.Single(
            CommittedNotebook.Chapters, chapter => chapter.Cells[0].Source.Contains(detail, StringComparison.Ordinal)));

    [Fact]
    public void Unfounded_ACalculation_SupportsOnlyItsResult() =>
        Assert.Equal(["28"], Accepted(Prose("`8 × 7 / 2 = 28` pairs and `limit = 30`: 7, 28 or 30")));

    [Fact]
    public void Unfounded_AWrongNumber_IsReportedWithItsPlace() => Assert.StartsWith(
        "sample.ipynb, cell 'why': no cell up to the end of this section shows 98 ms.",
        Assert.Single(ProseNumbers.Unfounded(Notebook(Run("49 ms"), Prose("In chapter 03 it takes 98 ms.")))),
        StringComparison.Ordinal);

    // The floor is below the figure in the docs, so that editing a chapter doesn't fail this test.
    [Fact]
    [Trait("Runs", "InCi")]
    public void Checks_DoublingEachNumberInTheChapters_CatchAThirdAndEveryKeyResult()
    {
        var trials = CommittedNotebook.Chapters.SelectMany(DoubleEachNumber).ToList();
        var unfounded = trials.Count(trial => trial.IsUnfounded);
        var caught = trials.Count(trial => trial.IsUnfounded || trial.BreaksTie);
        var claimed = trials.Where(trial => trial.IsClaimed).ToList();

        output.WriteLine($"Of {trials.Count} doubled numbers, ProseNumbers catches {unfounded}, and {caught} with the "
            + $"key results. Of {claimed.Count} in claims, {claimed.Count(trial => trial.BreaksTie)} are caught.");
        Assert.InRange(3 * unfounded, trials.Count, 3 * trials.Count);
        Assert.NotEmpty(claimed);
        Assert.All(claimed, trial => Assert.True(trial.BreaksTie));
    }

    private static IEnumerable<(bool IsUnfounded, bool IsClaimed, bool BreaksTie)> DoubleEachNumber(
        NotebookDocument chapter)
    {
        var experiments = Experiment.AllIn(chapter).Where(experiment => experiment.Claim is not null).ToList();
        foreach (var (cell, number, shown) in ProseNumbers.Stated(chapter))
        {
            var (text, doubled) = (cell.Source, number.Doubled());
            var wrong = text.Remove(number.Index, number.Digits.Length).Insert(number.Index, doubled.Digits);
            var nearby = experiments.FindAll(experiment => experiment.Prose.Contains(text, StringComparison.Ordinal));
            var changed = nearby.Select(experiment =>
                experiment with { Prose = experiment.Prose.Replace(text, wrong, StringComparison.Ordinal) });
            yield return (
                !shown.Any(doubled.Matches),
                nearby.Exists(experiment => Covers(experiment.Claim!, text, number.Index)),
                changed.Any(experiment => experiment.FindProblem() is not null));
        }
    }

    private static bool Covers(string claim, string text, int index) =>
        text.IndexOf(claim, StringComparison.Ordinal) is >= 0 and var start
        && index >= start && index < start + claim.Length;

    private static IEnumerable<string> Accepted(params JsonObject[] cells) =>
        from stated in ProseNumbers.Stated(Notebook(cells))
        where stated.Shown.Any(stated.Number.Matches)
        select stated.Number.Digits;
}
