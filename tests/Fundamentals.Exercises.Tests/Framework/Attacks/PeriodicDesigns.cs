using Fundamentals.Simulator;

namespace Fundamentals.Exercises.Tests.Attacks;

/// <summary>Small designs whose runs are mostly polls, heartbeats or retries.</summary>
internal static class PeriodicDesigns
{
    /// <summary>Two relays poll an outbox, and publish a row before they mark it as sent.</summary>
    public static void Outbox(Simulation sim)
    {
        var emails = 0;
        sim.AddDurableService("db", db =>
        {
            var rows = new List<string>();
            db.Map((Insert insert) => rows.Add(insert.Row));
            db.Map("poll", () => rows.FirstOrDefault() ?? "none");
            db.Map((MarkSent sent) => rows.Remove(sent.Row));
            db.Show(() => $"{rows.Count} unsent");
        });
        sim.AddDurableService("mail", mail => mail.Map((Publish _) => ++emails));
        foreach (var (name, periodMs) in new[] { ("relay 1", 700), ("relay 2", 1100) })
            sim.AddService(name, relay => relay.Every(periodMs.Milliseconds, () => RelayAsync(relay)));
        sim.AddUser("Ann", after: 5.Seconds, ann => ann.Call("db", new Insert("order 7")));
        sim.Never("Ann gets two emails", () => emails > 1);
        sim.RunFor(30.Seconds);
    }

    /// <summary>A standby takes over after three failed health checks in a row.</summary>
    public static void Failover(Simulation sim)
    {
        var hasTakenOver = false;
        sim.AddService("primary", primary => primary.Map("health", () => "OK"));
        sim.AddService("standby", standby =>
        {
            var misses = 0;
            standby.Show(() => hasTakenOver ? "active" : "waiting");
            standby.Every(1.Seconds, async () =>
            {
                misses = await TryCallAsync(standby, "primary", "health") ? 0 : misses + 1;
                hasTakenOver |= misses >= 3;
            });
        });
        sim.Never("the standby takes over", () => hasTakenOver);
        sim.RunFor(1.Minutes);
    }

    /// <summary>Every renewal has a new number and changes what the lock service shows, so none is a repeat.</summary>
    public static void Lease(Simulation sim)
    {
        var (owner, until) = ("a", 3.Seconds);
        sim.AddDurableService("locks", locks =>
        {
            locks.Map((Renew renew) =>
            {
                if (renew.Worker != owner && sim.Now < until)
                    return false;
                (owner, until) = (renew.Worker, sim.Now + 3.Seconds);
                return true;
            });
            locks.Show(() => $"{owner} until {until.Seconds} s");
        });
        foreach (var (name, periodMs) in new[] { ("a", 1000), ("b", 1300) })
        {
            var number = 0;
            sim.AddService(name, worker =>
                worker.Every(periodMs.Milliseconds, () => TryCallAsync(worker, "locks", new Renew(name, ++number))));
        }

        sim.Never("a loses its lease", () => owner != "a");
        sim.RunFor(40.Seconds);
    }

    /// <summary>Three replicas keep sending each other the highest version that they have.</summary>
    public static void Gossip(Simulation sim)
    {
        string[] cities = ["Paris", "Oslo", "Tokyo"];
        foreach (var city in cities)
        {
            sim.AddDurableService(city, replica =>
            {
                var version = 1;
                replica.Map((Version heard) => { version = Math.Max(version, heard.Number); });
                replica.Show(() => version);
                var peers = cities.Where(peer => peer != city);
                replica.Every(1.Seconds, () =>
                    Task.WhenAll(peers.Select(peer => TryCallAsync(replica, peer, new Version(version)))));
            });
        }

        sim.AddUser("Ann", after: 2500.Milliseconds, ann => ann.Call("Paris", new Version(2)));
        sim.Eventually("Tokyo has version 2", () => sim.StateOf<int>("Tokyo") == 2);
        sim.RunFor(20.Seconds);
    }

    /// <summary>Tokyo retries until Frankfurt responds, while Bob waits.</summary>
    public static void RetryLoop(Simulation sim)
    {
        sim.AddService("Frankfurt", frankfurt => frankfurt.Map("stock?", () => "sold out"));
        sim.AddService("Tokyo", tokyo => tokyo.Map("page", async () =>
        {
            while (!await TryCallAsync(tokyo, "Frankfurt", "stock?"))
                tokyo.Note("tries again");
            return "sold out";
        }));
        var bob = sim.AddUser("Bob", async bob => $"sees {await bob.Call("Tokyo", "page", timeout: 5.Seconds)}");
        sim.Never("Bob gets no answer", () => bob.IsFinished && bob.Result != "sees sold out");
        sim.RunFor(20.Seconds);
    }

    private static async Task RelayAsync(Service relay)
    {
        var row = await relay.Call<string>("db", "poll");
        if (row == "none")
            return;
        await relay.Call("mail", new Publish(row));
        await relay.Call("db", new MarkSent(row));
    }

    private static async Task<bool> TryCallAsync(Service caller, string callee, object request)
    {
        try
        {
            await caller.Call(callee, request, 100.Milliseconds);
            return true;
        }
        catch (Exception error) when (error.IsFailedCall())
        {
            return false;
        }
    }

    private sealed record Insert(string Row);

    private sealed record MarkSent(string Row);

    private sealed record Publish(string Row);

    private sealed record Renew(string Worker, int Number);

    private sealed record Version(int Number);
}
