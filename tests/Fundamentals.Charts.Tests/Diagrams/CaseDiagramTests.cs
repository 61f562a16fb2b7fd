namespace Fundamentals.Charts.Tests.Diagrams;

public sealed class CaseDiagramTests
{
    private static readonly DiagramCase Fork = new(
        "Union",
        [
            new("Paris", 0, 0, new CaseValue("book", 0) { IsCrossedOut = true }) { Note = "removes book" },
            new("Tokyo", 1, 0, new CaseValue($"<b>{new string('x', 100)}")),
            new("Merged", 0.5, 1) { Result = "empty", IsFaulty = true },
        ],
        [new("Paris", "Merged", new("book", CaseValue.Red)), new("Tokyo", "Merged")])
    {
        Caption = "The book is gone.",
        PartitionedRow = 0,
    };

    [Fact]
    public void Of_OneOrTwoCasesWithALongValue_IsLegible()
    {
        new SvgLayout(CaseDiagram.Of("Carts", "", Fork)).AssertLegible("one case");
        new SvgLayout(CaseDiagram.Of("Carts", "Read down.", Fork, Fork)).AssertLegible("two cases");
    }

    [Theory]
    [InlineData("Paris (removes book) holds “book” (crossed out).")]
    [InlineData("Merged: empty.")]
    [InlineData("Paris → Merged: “book”.")]
    [InlineData("The book is gone.")]
    public void AltText_SaysWhatThePictureShows(string line) =>
        Assert.Contains(line, CaseDiagram.Of("Carts", "", Fork).AltText.Split('\n'));

    [Fact]
    public void Of_TwoGroupsThatShareABox_LabelsBothLoops()
    {
        CaseValue stored = new("stored it", 0), voted = new("voted", 1);
        var diagram = CaseDiagram.Of("Majorities", "", new DiagramCase("",
        [
            new("Tokyo", 0, 0) { Groups = [stored] },
            new("Oslo", 0.5, 0) { Groups = [stored, voted] },
            new("Paris", 1, 0) { Groups = [voted] },
        ], []));

        var layout = new SvgLayout(diagram);
        layout.AssertLegible("two loops");
        Assert.Equal(2, layout.Texts.Count(text => text.Value is "stored it" or "voted"));
        Assert.Contains("Oslo (in “stored it” and “voted”).", diagram.AltText.Split('\n'));
    }

    [Fact]
    public void Of_AnArrowToNowhere_NamesTheMissingBox() => Assert.Contains(
        "'Oslo'",
        Assert.Throws<ArgumentException>(
            () => CaseDiagram.Of("Carts", "", Fork with { Arrows = [new("Paris", "Oslo")] })).Message);

    [Fact]
    public void Of_NoCaseThreeCasesOrAnEmptyOne_Throws()
    {
        Assert.Throws<ArgumentException>(() => CaseDiagram.Of("Carts", ""));
        Assert.Throws<ArgumentException>(() => CaseDiagram.Of("Carts", "", Fork, Fork, Fork));
        Assert.Throws<ArgumentException>(() => CaseDiagram.Of("Carts", "", new DiagramCase("", [], [])));
    }
}
