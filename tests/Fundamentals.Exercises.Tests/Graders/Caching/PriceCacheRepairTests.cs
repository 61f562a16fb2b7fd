using Fundamentals.Exercises.Tests.Repairs;
using Fundamentals.Integrations;
using Fundamentals.Simulator;
using Microsoft.Extensions.Caching.Memory;

namespace Fundamentals.Exercises.Tests.Caching;

public sealed class PriceCacheRepairTests() : RepairTests<Action<Service>>(Chapter15.RepairPriceCache, OldPrice)
{
    private const string OldPrice = "shows the old price";

    private protected override Dictionary<string, Action<Service>> Sound => new()
    {
        ["a version in Redis"] = app => SharedVersion(app, CommitAndRenew),
        ["one shared load per version"] = app => SharedLoads(app, version => version),
        ["sharing a lookup until a save"] = SharedLookupUntilSave,
        ["local versions and an awaited broadcast"] = app => LocalVersions(app, awaitsPeer: true),
        ["write-through that keeps the newest row"] = app => WriteThrough(app, comparesVersions: true),
    };

    private protected override Dictionary<string, (string, Action<Service>)> Tempting => new()
    {
        ["an awaited removal"] = (OldPrice, app => Removals(app, count: 1)),
        ["a double delete"] = (OldPrice, app => Removals(app, count: 2)),
        ["local versions and a one-way broadcast"] = (OldPrice, app => LocalVersions(app, awaitsPeer: false)),
        ["a new key only on the other server"] = (OldPrice, NewKeyOnlyOnPeer),
        ["pushing rows without comparing versions"] = (OldPrice, PushWithoutVersions),
        ["write-through"] = (OldPrice, app => WriteThrough(app, comparesVersions: false)),
        ["a new version before the commit"] = (OldPrice, app => SharedVersion(app, RenewAndCommit)),
        ["the last version if Redis is silent"] = (OldPrice, app => SharedVersion(app, CommitAndRenew, guesses: true)),
        ["one lookup for all requests"] = (OldPrice, app => SharedLookup(app, timeout: 1.Seconds)),
        ["one lookup with a short timeout"] = (OldPrice, app => SharedLookup(app, timeout: 50.Milliseconds)),
        ["a version that is cached briefly"] = (OldPrice, BrieflyCachedVersion),
        ["saving nothing"] = ("before the database has it", app => SharedVersion(app, (_, _) => Task.CompletedTask)),
    };

    private protected override Dictionary<string, string[]> Harms => new()
    {
        [StartingBug] = ["Ann's page showed 20 EUR .* 25 EUR", "Send Server A: .*Maya", "Send Server B: .*20 EUR"],
        ["an awaited removal"] =
            ["Ann's reload showed 20 EUR", "Send Server A", "Deliver Server B: .*after the change"],
        ["pushing rows without comparing versions"] =
            ["25 EUR from Server B after Leo had saved 30", "Deliver Server B: .*gets 25", "Send Server B"],
        ["saving nothing"] = ["the database had 20 EUR", "Send Server A"],
    };

    [Fact]
    [Trait("Runs", "InCi")]
    public void Check_WithoutACache_FailsOnTheLoad()
    {
        var result = Check(app =>
        {
            app.Map((GetPrice query) => app.Call("Database", query));
            app.Map((SetPrice change) => app.Call("Database", change));
        });

        Assert.Equal(CheckStatus.Wrong, result.Status);
        Assert.Equal("200 queries", result.Got);
    }

    [Fact]
    [Trait("Runs", "InCi")]
    public void Check_WithAVersionThatARestartReuses_Fails()
    {
        var result = Check(app =>
        {
            var cache = app.CreateMemoryCache();
            var version = 1;
            app.Map((GetPrice _) => Load(app, cache, version));
            app.Map((int announced) => version = Math.Max(version, announced));
            app.Map(async (SetPrice change) =>
            {
                await app.Call("Database", change);
                version++;
                await app.Call(PeerOf(app), version);
            });
        });

        Assert.Contains(OldPrice, result.Message);
        Assert.Contains("EUR instead of", result.Got);
    }

    [Fact]
    [Trait("Runs", "InCi")]
    public void Check_WithOneLoadForAllVersions_NamesTheStalePage()
    {
        var result = Check(app => SharedLoads(app, _ => "dune"));

        Assert.Equal("Ann's page shows 20 EUR instead of 25 EUR", result.Got);
    }

    [Fact]
    [Trait("Runs", "InCi")]
    public void Check_WithOneLookupForAllRequests_NamesTheReusedResponse()
    {
        var result = Check(app => SharedLookup(app, timeout: 1.Seconds));

        Assert.Contains("reused a response that Redis had sent", result.Message);
        Assert.Equal("Ann's page shows 20 EUR instead of 25 EUR", result.Got);
    }

    private static void SharedLookup(Service app, TimeSpan timeout)
    {
        var cache = app.CreateMemoryCache();
        app.Map((SetPrice change) => CommitAndRenew(app, change));
        app.Map(async (GetPrice _) =>
        {
            var version = await app.Share("version", () => app.Call<string>("Redis", "get version", timeout));
            return await Load(app, cache, version);
        });
    }

    private static void SharedLookupUntilSave(Service app)
    {
        var cache = app.CreateMemoryCache();
        var saves = 0;
        app.Map("saved", () => saves++);
        app.Map(async (SetPrice change) =>
        {
            await CommitAndRenew(app, change);
            saves++;
            await app.Call(PeerOf(app), "saved");
        });
        app.Map(async (GetPrice _) =>
        {
            var version = await app.Share($"version {saves}", () => app.Call<string>("Redis", "get version"));
            return await Load(app, cache, version);
        });
    }

    private static void BrieflyCachedVersion(Service app)
    {
        var cache = app.CreateMemoryCache();
        app.Map((SetPrice change) => CommitAndRenew(app, change));
        app.Map(async (GetPrice _) =>
        {
            var version = cache.Get<string>("version")
                ?? cache.Set("version", await app.Call<string>("Redis", "get version"), 15.Milliseconds);
            return await Load(app, cache, version);
        });
    }

    private static void SharedLoads(Service app, Func<string, string> keyOf)
    {
        var cache = app.CreateMemoryCache();
        app.Map((SetPrice change) => CommitAndRenew(app, change));
        app.Map(async (GetPrice _) =>
        {
            var version = await app.Call<string>("Redis", "get version");
            return await app.Share(keyOf(version), () => Load(app, cache, version));
        });
    }

    private static string PeerOf(Service app) => app.Name == "Server A" ? "Server B" : "Server A";

    private static async Task<PriceRow> Load(Service app, MemoryCache cache, object key) =>
        cache.Get<PriceRow>(key) ?? cache.Set(key, await app.Call<PriceRow>("Database", new GetPrice()), 5.Minutes);

    private static async Task CommitAndRenew(Service app, SetPrice change)
    {
        await app.Call("Database", change);
        await app.Call("Redis", "new version");
    }

    private static async Task RenewAndCommit(Service app, SetPrice change)
    {
        await app.Call("Redis", "new version");
        await app.Call("Database", change);
    }

    private static void SharedVersion(Service app, Func<Service, SetPrice, Task> save, bool guesses = false)
    {
        var cache = app.CreateMemoryCache();
        var version = "";
        app.Map((SetPrice change) => save(app, change));
        app.Map(async (GetPrice _) =>
        {
            try
            {
                version = await app.Call<string>("Redis", "get version");
            }
            catch (TimeoutException) when (guesses)
            {
                app.Note("uses the last version");
            }

            return await Load(app, cache, version);
        });
    }

    private static void LocalVersions(Service app, bool awaitsPeer)
    {
        var cache = app.CreateMemoryCache();
        var version = 1;
        app.Map((GetPrice _) => Load(app, cache, version));
        app.Map("invalidate", () => version++);
        app.Map(async (SetPrice change) =>
        {
            await app.Call("Database", change);
            version++;
            if (awaitsPeer)
                await app.Call(PeerOf(app), "invalidate");
            else
                app.Send(PeerOf(app), "invalidate");
        });
    }

    private static void NewKeyOnlyOnPeer(Service app)
    {
        var cache = app.CreateMemoryCache();
        var version = 1;
        app.Map((GetPrice _) => Load(app, cache, version));
        app.Map("invalidate", () => version++);
        app.Map(async (SetPrice change) =>
        {
            await app.Call("Database", change);
            cache.Remove(version);
            await app.Call(PeerOf(app), "invalidate");
        });
    }

    private static void PushWithoutVersions(Service app)
    {
        PriceRow? held = null;
        app.Map((PriceRow row) => { held = row; });
        app.Map(async (GetPrice query) =>
        {
            var row = held ?? await app.Call<PriceRow>("Database", query);
            held ??= row;
            return held;
        });
        app.Map(async (SetPrice change) =>
        {
            held = await app.Call<PriceRow>("Database", change);
            await app.Call(PeerOf(app), held);
        });
    }

    private static void Removals(Service app, int count)
    {
        var cache = app.CreateMemoryCache();
        app.Map((GetPrice _) => Load(app, cache, "dune"));
        app.Map("invalidate", () => cache.Remove("dune"));
        app.Map(async (SetPrice change) =>
        {
            await app.Call("Database", change);
            for (var removal = 0; removal < count; removal++)
            {
                await app.Delay(removal * 500.Milliseconds);
                cache.Remove("dune");
                await app.Call(PeerOf(app), "invalidate");
            }
        });
    }

    // A restarted server loads before it trusts a copy, because that copy may be a delayed old one.
    private static void WriteThrough(Service app, bool comparesVersions)
    {
        var held = new PriceRow(Euros: 0, Version: 0);
        var hasLoaded = false;
        app.Map((PriceRow row) => Keep(row));
        app.Map(async (GetPrice query) =>
        {
            if (!hasLoaded)
                Keep(await app.Call<PriceRow>("Database", query));
            hasLoaded = true;
            return held;
        });
        app.Map(async (SetPrice change) =>
        {
            Keep(await app.Call<PriceRow>("Database", change));
            await app.Call(PeerOf(app), held);
        });

        void Keep(PriceRow row) => held = comparesVersions && row.Version < held.Version ? held : row;
    }
}
