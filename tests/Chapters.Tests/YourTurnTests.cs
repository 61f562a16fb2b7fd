using Chapters.Tests.Advice;
using Fundamentals.Book.Pages;

namespace Chapters.Tests;

/// <summary>Each main topic has a cell that runs the core library and Plotly.NET, with no scaffolding.</summary>
[Trait("Runs", "InCi")]
public sealed class YourTurnTests(YourTurnTests.NewNotebook notebook) : IClassFixture<YourTurnTests.NewNotebook>
{
    private const string Fallacies = "01-fallacies.ipynb";
    private const string Partitioning = "10-partitioning.ipynb";

    [Theory]
    [InlineData(Fallacies, "your-turn")]
    [InlineData("02-cap.ipynb", "your-turn")]
    [InlineData("03-pacelc.ipynb", "your-turn")]
    [InlineData("04-consistency-models.ipynb", "your-turn")]
    [InlineData(Partitioning, "trade-off")]
    public async Task Cell_InANewNotebook_ShowsTheChaptersChart(string chapter, string id)
    {
        var cell = Book.Load(chapter).Cells.Single(cell => cell.Id == id);
        await using var fresh = new NewNotebook();
        await fresh.InitializeAsync();

        var chart = await fresh.RunAsync(cell.Source);

        Assert.False(cell.HasTag(CodeCell.HideInputTag));
        Assert.StartsWith("Chart \"", chart);
        Assert.Equal(Assert.Single(cell.Bundles()).Text, chart);
    }

    [Fact]
    public async Task Outages_WithAServiceThatSkipsKnownPayments_ChargeNobodyTwice()
    {
        var cell = ReaderSession.SourceOf(Fallacies, "your-turn")
            .Edit("charges.Add(paymentId)", "{ if (!charges.Contains(paymentId)) charges.Add(paymentId); }");

        Assert.DoesNotMatch(@"[1-9]\d* at", await notebook.RunAsync(cell));
    }

    public sealed class NewNotebook() : ReaderSession(Fallacies)
    {
        public override async ValueTask InitializeAsync() => await RunAsync("#!import \"setup.csx\"");
    }
}
