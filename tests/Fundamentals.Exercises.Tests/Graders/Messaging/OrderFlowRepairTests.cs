using Fundamentals.Exercises.Tests.Repairs;
using Fundamentals.Faults;
using Fundamentals.Histories;
using Fundamentals.Messaging;
using Fundamentals.Simulator;
using Parts = (
    System.Action<Fundamentals.Simulator.Service, System.Collections.Generic.List<Fundamentals.Exercises.OrderLine>>
        Database,
    System.Action<Fundamentals.Simulator.Service> Relay,
    System.Action<Fundamentals.Simulator.Service, System.Collections.Generic.List<Fundamentals.Exercises.OrderLine>>
        Warehouse);

namespace Fundamentals.Exercises.Tests.Messaging;

public sealed class OrderFlowRepairTests() : RepairTests<Parts>(Chapter12.RepairOrderFlow, Lost)
{
    private const string Lost = "every line is packed", Repeated = "packed twice";

    private protected override Dictionary<string, Parts> Sound => new()
    {
        ["deleting each line, which is also the key"] = Model,
        ["a cursor in memory over rows that stay"] = Model with { Relay = FollowWithCursor },
        ["holding a batch until its rows are deleted"] = Model with { Database = HoldBatch },
    };

    private protected override Dictionary<string, (string, Parts)> Tempting => new()
    {
        ["only the relay"] = (Repeated, Model with { Warehouse = Original.Warehouse }),
        ["only the key"] = (Lost, Original with { Warehouse = Model.Warehouse }),
        ["the order as the key"] = (Lost, Model with { Warehouse = PackOncePer(line => line.Order) }),
        ["the book as the key"] = (Lost, Model with { Warehouse = PackOncePer(line => line.Book) }),
        ["deleting first"] = (Lost, Model with { Relay = ForEachLine(DeleteThenPublish) }),
        ["not waiting for the queue"] = (Lost, Model with { Relay = ForEachLine(SendThenDelete) }),
        ["deleting the whole order"] = (Lost, Model with { Relay = ForEachLine(PublishThenDeleteOrder) }),
        ["deleting as many as were read"] = (Lost, Model with { Relay = DeleteByCount }),
        ["reading again before clearing"] = (Lost, (Original.Database, ClearIfUnchanged, Model.Warehouse)),
        ["clearing what was read last"] = (Lost, (ClearLastBatch, Original.Relay, Model.Warehouse)),
        ["holding a batch until any clear"] = (Lost, (HoldBatch, Original.Relay, Model.Warehouse)),
        ["a held batch and a relay that retries"] = (Lost, (HoldBatch, RetryEachPublish, Model.Warehouse)),
        ["a held batch and a clear that counts once"] = (Lost, (HoldBatch, ClearWithNewId, Model.Warehouse)),
    };

    private protected override Dictionary<string, string[]> Harms => new()
    {
        [StartingBug] = ["Dune #8 was deleted .* never published", "Send relay", "Deliver orders: .*deletes Dune #8"],
        ["only the relay"] = ["packed Dune #7", "Deliver warehouse: .*message 1", "Deliver warehouse: .*message 3"],
        ["the order as the key"] = ["got Emma #7 and didn't pack it", "Deliver warehouse: .*message 2"],
        ["not waiting for the queue"] = ["never reached the queue", "Send relay: This publish", "Deliver orders"],
        ["holding a batch until any clear"] =
            ["Dune #8 was lost.* an old “Clear”", "Send relay: This publish", "Deliver orders: .*late or repeated"],
        ["deleting as many as were read"] =
            ["Dune #8 was deleted", "Deliver orders: .*first delivery", "Deliver orders: A duplicate"],
    };

    private static Parts Model => (Database, ForEachLine(PublishThenDelete), PackOncePer(line => line));

    [Fact]
    public void FindHarm_WithTheReadersOwnShow_StillFindsTheDeletion()
    {
        var design = Original with { Database = Original.Database + ((db, _) => db.Show(() => "mine")) };

        AssertStagedHarm(design, FaultSchedule.Empty, "Dune #8 was deleted", "Send relay", "Deliver orders");
    }

    [Fact]
    public void FindHarm_WithMessagesThatHideTheirLines_BlamesNoStep()
    {
        var relay = ForEachLine(async (app, line) =>
        {
            await app.Call("queue", new Publish(new[] { line }));
            await app.Call("orders", new Delete(line));
        });

        AssertStagedHarm(Model with { Relay = relay }, FaultSchedule.Empty, "Dune #7 was never packed");
    }

    [Fact]
    [Trait("Runs", "InCi")]
    public void Check_ARelayThatNeverDeletes_PassesWithoutTheSecondGoal()
    {
        var result = Check(Model with { Relay = ForEachLine((app, line) => app.Call("queue", new Publish(line))) });

        Assert.Equal(CheckStatus.Solved, result.Status);
        Assert.Contains("messages for 3 lines", result.Message);
    }

    [Fact]
    [Trait("Runs", "InCi")]
    public void Check_WithALostLine_SaysWhetherItWasPublished()
    {
        var deleted = Check(Model with { Relay = DeleteByCount });
        var ignored = Check(Model with { Warehouse = PackOncePer(line => line.Book) });

        Assert.EndsWith("deleted without being published: [Dune #8]", deleted.Got);
        Assert.DoesNotContain("deleted", ignored.Got);
    }

    private static void Database(Service db, List<OrderLine> outbox)
    {
        db.Map("unsent", () => outbox.ToArray());
        db.Map((Delete delete) => outbox.Remove(delete.Line));
        db.Map((DeleteOrder delete) => outbox.RemoveAll(line => line.Order == delete.Order));
        db.Map((DeleteOldest delete) => outbox.RemoveRange(0, Math.Min(delete.Count, outbox.Count)));
    }

    private static void ClearLastBatch(Service db, List<OrderLine> outbox)
    {
        OrderLine[] batch = [];
        db.Map("unsent", () => batch = [.. outbox]);
        db.Map((OrderFlow.Clear _) => outbox.RemoveAll(batch.Contains));
    }

    private static void HoldBatch(Service db, List<OrderLine> outbox)
    {
        var held = new List<OrderLine>();
        var clearIds = new HashSet<int>();
        db.Map("unsent", () =>
        {
            if (held is [])
            {
                held.AddRange(outbox);
                outbox.Clear();
            }

            return held.ToArray();
        });
        db.Map((Delete delete) => held.Remove(delete.Line));
        db.Map((OrderFlow.Clear _) => held.Clear());
        db.Map((ClearOnce clear) => clearIds.Add(clear.Id) ? held.RemoveAll(_ => true) : 0);
    }

    private static void ClearWithNewId(Service app) => Poll(app, async batch =>
    {
        foreach (var line in batch)
            await app.Call("queue", new Publish(line));
        if (batch.Length > 0)
            await app.Call("orders", new ClearOnce(app.Random.Next(int.MaxValue)));
    });

    private static void RetryEachPublish(Service app) => Poll(app, async batch =>
    {
        for (var next = 0; next < batch.Length;)
        {
            try
            {
                await app.Call("queue", new Publish(batch[next]));
                next++;
            }
            catch (Exception error) when (error is TimeoutException or UnavailableException)
            {
                await app.Delay(1.Seconds);
            }
        }

        if (batch.Length > 0)
            await app.Call("orders", new OrderFlow.Clear());
    });

    private static Action<Service> ForEachLine(Func<Service, OrderLine, Task> forward) =>
        app => Poll(app, batch => Task.WhenAll(batch.Select(line => forward(app, line))));

    private static void Poll(Service app, Func<OrderLine[], Task> forward) =>
        app.Every(10.Seconds, async () => await forward(await app.Call<OrderLine[]>("orders", "unsent")));

    private static async Task PublishThenDelete(Service app, OrderLine line)
    {
        await app.Call("queue", new Publish(line));
        await app.Call("orders", new Delete(line));
    }

    private static async Task PublishThenDeleteOrder(Service app, OrderLine line)
    {
        await app.Call("queue", new Publish(line));
        await app.Call("orders", new DeleteOrder(line.Order));
    }

    private static async Task DeleteThenPublish(Service app, OrderLine line)
    {
        await app.Call("orders", new Delete(line));
        await app.Call("queue", new Publish(line));
    }

    private static async Task SendThenDelete(Service app, OrderLine line)
    {
        _ = app.Call("queue", new Publish(line));
        await app.Call("orders", new Delete(line));
    }

    private static void DeleteByCount(Service app) => Poll(app, async batch =>
    {
        foreach (var line in batch)
            await app.Call("queue", new Publish(line));
        if (batch.Length > 0)
            await app.Call("orders", new DeleteOldest(batch.Length));
    });

    private static void ClearIfUnchanged(Service app) => Poll(app, async batch =>
    {
        foreach (var line in batch)
            await app.Call("queue", new Publish(line));
        var current = await app.Call<OrderLine[]>("orders", "unsent");
        if (batch.Length > 0 && current.SequenceEqual(batch))
            await app.Call("orders", new OrderFlow.Clear());
    });

    private static void FollowWithCursor(Service app)
    {
        var next = 0;
        Poll(app, async rows =>
        {
            for (; next < rows.Length; next++)
                await app.Call("queue", new Publish(rows[next]));
        });
    }

    private static Action<Service, List<OrderLine>> PackOncePer(Func<OrderLine, object> keyOf) => (app, packed) =>
    {
        var inbox = new HashSet<object>();
        app.Map((Deliver message) =>
        {
            var line = (OrderLine)message.Body;
            var isNew = inbox.Add(keyOf(line));
            if (isNew)
                packed.Add(line);
            app.Send("queue", new Acknowledge(message.Number));
        });
    };

    private sealed record Delete(OrderLine Line);

    private sealed record ClearOnce(int Id);

    private sealed record DeleteOrder(int Order);

    private sealed record DeleteOldest(int Count);
}
