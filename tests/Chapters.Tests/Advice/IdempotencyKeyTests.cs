namespace Chapters.Tests.Advice;

/// <summary>Chapter 12's key advice works against the payment service that solves exercise 12.1.</summary>
[Trait("Runs", "InFull")]
public sealed class IdempotencyKeyTests(IdempotencyKeyTests.Solutions solutions)
    : IClassFixture<IdempotencyKeyTests.Solutions>
{
    [Fact]
    public async Task PayAfterDecline_OnlyANewKeyAfterTheDecline_ChargesExactlyOnce()
    {
        var table = await solutions.RunAsync(solutions.Source("declined-card"));

        Assert.Matches("one key per order +declined, declined, declined", table);
        Assert.Matches("a new key for every request +declined, charge 1, charge 2", table);
        Assert.Matches("a new key after a decline +declined, charge 1, charge 1", table);
    }

    public sealed class Solutions() : ReaderSession("solutions/12-messages.ipynb")
    {
        public override async ValueTask InitializeAsync() => await RunCellsAsync("setup", "ex1-solution");
    }
}
