using Fundamentals.Transactions;

namespace Fundamentals.Tests.Transactions;

public sealed class StatementOrdersTests
{
    private static readonly (string, int)[] Stock = [("stock", 1)];

    [Fact]
    public void Of_TwoTransactionsOfThreeStatements_RunsEachOfTheTwentyOrdersOnce()
    {
        var runs = StatementOrders.Of<bool>(Isolation.ReadCommitted, [("stock", 5)], ("Ann", Buy), ("Bob", Buy)).ToList();

        var orders = runs.Select(run => string.Concat(run.Db.Steps.Select(step => step.Transaction.Name)));
        Assert.Equal(20, runs.Count);
        Assert.Distinct(orders);
        Assert.Equal(3, runs[0].Db["stock"]);
    }

    [Theory]
    [InlineData(Isolation.ReadUncommitted, 2)]
    [InlineData(Isolation.ReadCommitted, 2)]
    [InlineData(Isolation.Snapshot, 1)]
    public void Of_CodeThatBranchesOnARead_SellsTheLastCopyTwiceOnlyAtWeakLevels(Isolation level, int mostSold)
    {
        var runs = StatementOrders.Of<bool>(level, Stock, ("Ann", Buy), ("Bob", Buy));

        var sold = runs.Select(run => run.Committed.Values.Count(hasBought => hasBought)).ToList();
        Assert.Equal((1, mostSold), (sold.Min(), sold.Max()));
    }

    [Fact]
    public void Of_CodeThatRollsBack_LeavesItUncommitted()
    {
        var runs = StatementOrders.Of<bool>(Isolation.Snapshot, Stock, ("Ann", Cancel), ("Bob", Buy));

        Assert.All(runs, run => Assert.Equal(["Bob"], run.Committed.Keys));

        static bool Cancel(StoreTransaction transaction)
        {
            Buy(transaction);
            transaction.Rollback();
            return false;
        }
    }

    [Fact]
    public void Of_TwoTransactionsWithOneName_IsRefused() => Assert.Throws<ArgumentException>(
        () => StatementOrders.Of<bool>(Isolation.Snapshot, Stock, ("Ann", Buy), ("Ann", Buy)));

    private static bool Buy(StoreTransaction transaction)
    {
        var stock = transaction.Read("stock");
        if (stock > 0)
            transaction.Write("stock", stock - 1);
        return stock > 0;
    }
}
