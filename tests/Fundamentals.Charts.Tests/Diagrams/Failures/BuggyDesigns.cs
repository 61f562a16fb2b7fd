using Fundamentals.Simulator;

namespace Fundamentals.Charts.Tests.Diagrams;

/// <summary>Small designs that each fail in a different way.</summary>
internal static class BuggyDesigns
{
    public static void DoubleCharge(Simulation sim)
    {
        var charges = 0;
        sim.AddService("shop", shop => shop.Map("buy", () => Retry(shop, "bank", "charge")));
        sim.AddDurableService("bank", bank => bank.Map("charge", () => $"receipt {++charges}"));
        sim.AddUser("Ann", ann => ann.Call("shop", "buy"));
        sim.Never("the card is charged twice", () => charges > 1);
        sim.RunFor(10.Seconds);
    }

    public static void LostUpdate(Simulation sim)
    {
        var likes = 0;
        sim.AddService("api", api => api.Map("like", async () =>
        {
            var old = await api.Call<int>("db", "get");
            await api.Call("db", new Set(old + 1));
        }));
        sim.AddDurableService("db", db =>
        {
            db.Map("get", () => likes);
            db.Map((Set set) => { likes = set.Value; });
            db.Show(() => likes);
        });
        var ann = sim.AddUser("Ann", user => user.Call("api", "like"));
        var bob = sim.AddUser("Bob", after: 3.Seconds, user => user.Call("api", "like"));
        sim.Eventually("both likes count", () => likes >= 2 || ann.IsServed is not true || bob.IsServed is not true);
        sim.RunFor(10.Seconds);
    }

    public static void UnversionedCopies(Simulation sim)
    {
        var left = 0;
        var right = 0;
        sim.AddDurableService("left", db =>
        {
            db.Map((Set set) =>
            {
                left = set.Value;
                _ = Retry(db, "right", set);
            });
            db.Show(() => NodeState.Replica($"v{left}"));
        });
        sim.AddDurableService("right", db =>
        {
            db.Map((Set set) => { right = set.Value; });
            db.Show(() => NodeState.Replica($"v{right}"));
        });
        sim.AddUser("Ann", async ann =>
        {
            await ann.Call("left", new Set(1));
            await ann.Call("left", new Set(2));
        });
        sim.Eventually("the replicas agree", () => left == right);
        sim.RunFor(10.Seconds);
    }

    public static void ReplicaRead(Simulation sim)
    {
        var value = 0;
        sim.AddService("primary", db => db.Map((Set set) => db.Send("replica", set)));
        sim.AddDurableService("replica", db =>
        {
            db.Map((Set set) => { value = set.Value; });
            db.Map("get", () => value);
        });
        var ann = sim.AddUser("Ann", async user =>
        {
            await user.Call("primary", new Set(1));
            return $"sees {await user.Call<int>("replica", "get")}";
        });
        sim.Never("Ann misses her write", () => ann.Result == "sees 0");
        sim.RunFor(10.Seconds);
    }

    public static void LastWriteWins(Simulation sim)
    {
        var held = new Put("none", DateTimeOffset.MinValue);
        foreach (var name in new[] { "api 1", "api 2" })
            sim.AddService(name, api => api.Map((string color) => api.Call("db", new Put(color, api.Now))));
        sim.AddDurableService("db", db =>
        {
            db.Map((Put put) => { held = put.At > held.At ? put : held; });
            db.Show(() => held.Color);
        });
        sim.AddUser("Ann", ann => ann.Call("api 1", "red"));
        sim.AddUser("Bob", after: 1.Seconds, bob => bob.Call("api 2", "blue"));
        sim.Eventually("the last write wins", () => held.Color == "blue");
        sim.RunFor(10.Seconds);
    }

    public static void Failover(Simulation sim)
    {
        var hasTakenOver = false;
        sim.AddService("primary", app => app.Every(300.Milliseconds, () => app.Send("standby", "beat")));
        sim.AddService("standby", app =>
        {
            var heardAt = app.Now;
            app.Map("beat", () => { heardAt = app.Now; });
            app.Every(1.Seconds, () => { hasTakenOver |= app.Now - heardAt > 2.Seconds; });
        });
        sim.Never("two nodes lead", () => hasTakenOver && sim.IsUp("primary"));
        sim.RunFor(10.Seconds);
    }

    public static void TimedFlush(Simulation sim)
    {
        var isStored = false;
        sim.AddNode("buffer", new WriteBuffer());
        sim.AddDurableService("db", db => db.Map("flush", () => isStored = true));
        sim.AddUser("Ann", async ann => ann.Send("buffer", "log"));
        sim.Eventually("the event is stored", () => isStored);
        sim.RunFor(10.Seconds);
    }

    private static async Task Retry(Simulator.Service app, string to, object request)
    {
        try
        {
            await app.Call(to, request, 200.Milliseconds);
        }
        catch (TimeoutException)
        {
            await Retry(app, to, request);
        }
    }

    private sealed record Set(int Value);

    private sealed record Put(string Color, DateTimeOffset At);

    private sealed class WriteBuffer : IStateMachine
    {
        public void Receive(INode node, Message message) => node.SetTimer(2.Seconds, "flush");

        public void TimerFired(INode node, object timer) => node.Send("db", timer);
    }
}
