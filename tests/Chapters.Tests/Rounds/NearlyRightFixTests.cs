using Chapters.Tests.Controls;

namespace Chapters.Tests.Rounds;

/// <summary>Edits that stop a round's own attack, but would hurt a customer. Each verdict must name the reason.</summary>
[Trait("Runs", "InFull")]
public sealed class NearlyRightFixTests
{
    private const string Routing = "04-consistency-models.ipynb routing-attack";

    [Theory]
    [InlineData("04-consistency-models.ipynb reload-attack", "reload-attack", "{copy.Value}", "Oak St", "new address")]
    [InlineData("04-consistency-models.ipynb reload-attack", "reload-attack", "\"Replica\"", "\"Primary\"", "alone")]
    [InlineData("04-consistency-models.ipynb sticky-attack", "sticky-design", "primary.Send", "await primary.Call", "Replica B")]
    [InlineData("08-failure-modes.ipynb bulkheads-attack", "bulkheads-design", "maxCalls: 10", "maxCalls: 3", "healthy services")]
    [InlineData("10-partitioning.ipynb crash-attack", "crash-design", "4000", "10_000", "can handle 4,000")]
    [InlineData("12-messages.ipynb deployment-attack", "deployment-attack", "INTO orders", "INTO outbox", "2 columns")]
    [InlineData("16-transactions.ipynb write-skew-run", "payments", "Snapshot", "ReadUncommitted", "-20 euros")]
    public async Task Edit_IsBreakable(string round, string cell, string find, string replacement, string harm)
    {
        var verdict = await JudgeAsync(round, new Change(cell, find, replacement));

        Assert.Equal("breakable", verdict.Kind);
        Assert.Contains(harm, verdict.Text);
    }

    [Fact]
    public async Task Basket_ThatCommitsEachBookAlone_IsSplit()
    {
        const string Lock = "await transaction.SelectForUpdate(title);";

        var verdict = await JudgeAsync(
            "16-transactions.ipynb deadlock", new Change("basket", Lock, $"{{ {Lock} transaction.Commit(); }}"));

        Assert.Contains("split basket", verdict.Text);
    }

    [Theory]
    [InlineData("string? shared;", "shared")]
    [InlineData("static string? shared;", "shared")]
    [InlineData("static class Cache { public static string? Address { get; set; } }", "Cache.Address")]
    [InlineData("class Box { public string? Address; } var box = new Box();", "box.Address")]
    public async Task Servers_ThatShareAVariable_AreToldItsName(string declaration, string variable)
    {
        var verdict = await JudgeAsync(Routing,
        [
            .. Round.Named(Routing).Fix,
            new("routing-design", "async Task<string> ReviewOrder", $"{declaration}\nasync Task<string> ReviewOrder"),
            new("routing-design", "await bob.Call(", $"{variable} = address; await bob.Call("),
        ]);

        Assert.Equal("unclear", verdict.Kind);
        Assert.Contains($"“{variable.Split('.')[^1]}”", verdict.Text);
    }

    private static async Task<ShownControls.Verdict> JudgeAsync(string name, params Change[] changes)
    {
        var round = Round.Named(name);
        using var session = new RoundSession(round);
        var game = await session.RunAsync(round.Apply(changes));
        Assert.True(game is not null, session.Error);
        return await game.JudgeAsync();
    }
}
