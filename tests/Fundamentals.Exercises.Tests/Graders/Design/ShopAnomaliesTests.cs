using Fundamentals.Replication;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises.Tests.Design;

public sealed class ShopAnomaliesTests
{
    [Fact]
    public void Find_AcknowledgedWriteInNoReplica_IsLost()
    {
        Assert.Equal([Never.LoseWrite], Find([Write("#1")], stored: "#10"));
        Assert.Empty(Find([Write("#1")], stored: "#10 #1"));
    }

    [Fact]
    public void Find_FailedOrStillQueuedWrite_IsNotLost() =>
        Assert.Empty(Find([Write("#1") with { Response = null }, Write("#2") with { IsQueued = true }], stored: "#3"));

    [Fact]
    public void Find_MoreConfirmationsThanUnits_CountsEachExtraOne()
    {
        CustomerRequest[] sales =
            [Write("#1"), Write("#2"), Write("#3"), Write("#4") with { Response = new SoldOut() }];

        Assert.Equal([Never.Oversell, Never.Oversell], Find(sales, stored: "#1 #2 #3", units: 1));
        Assert.Empty(Find(sales, stored: "#1 #2 #3", units: 3));
    }

    [Fact]
    public void Find_ReadThatMissesAWrite_IsStaleOnlyIfItBeganAfterTheAcknowledgment()
    {
        var read = new CustomerRequest(0, 3.Seconds, "key", null) { End = 4.Seconds, Response = new ReadAnswer(null) };

        Assert.Equal([Never.ReadStale], Find([Write("#1"), read], stored: "#1"));
        Assert.Empty(Find([Write("#1"), read with { Start = 1500.Milliseconds }], stored: "#1"));
    }

    [Fact]
    public void Find_Charges_AreComparedWithTheLedger()
    {
        CustomerRequest[] failed = [Write("paid") with { Response = null }];

        Assert.Empty(Find(failed, stored: "paid", charges: 1));
        Assert.Equal([Never.ChargeTwice], Find(failed, stored: "paid", charges: 2));
        Assert.Equal([Never.ChargeWithoutRecord], Find(failed, stored: "", charges: 1));
    }

    private static CustomerRequest Write(string item) =>
        new(0, 1.Seconds, "key", item) { End = 2.Seconds, Response = new WriteAnswer() };

    private static IEnumerable<Never> Find(CustomerRequest[] requests, string stored, int units = 9, int charges = 0)
    {
        Dictionary<string, string>[] replicas = [[], new() { ["key"] = stored }];
        var checker = new ShopAnomalies(requests, replicas, [.. Enumerable.Repeat("key", charges)], units);
        return checker.Find().Select(anomaly => anomaly.Kind);
    }
}
