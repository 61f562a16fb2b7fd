using Fundamentals.Exercises.Repairs;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises;

/// <summary>The nodes around a price cache, the two requests that people send it, and the rules for those.</summary>
internal sealed class PriceCacheShop
{
    public const string ServerA = "Server A", ServerB = "Server B", Database = "Database", Redis = "Redis";
    public const string MayasSave = "Maya's save";

    private static readonly TimeSpan RequestTimeout = 10.Seconds;

    // Every price that the database has held. A delayed write can bring one back, which isn't the cache's fault.
    private readonly List<int> _prices = [20];
    private readonly Shoppers _shoppers;
    private int _oldestAllowed;
    private bool _lostChange;

    public PriceCacheShop(Shoppers shoppers, Action<Service> webServer)
    {
        _shoppers = shoppers;
        var sim = shoppers.Simulation;
        sim.AddService(ServerB, webServer);
        sim.AddDurableService(Database, PriceTable);
        sim.AddService(ServerA, webServer);
        sim.AddService(Redis, VersionStore);
        shoppers.Never(
            "a page shows the old price after Maya's save",
            () => StalePage is not null,
            () => PriceCacheHarm.FindStalePage(shoppers, _prices[_oldestAllowed]));
        shoppers.Never(
            "Maya's save returns before the database has it",
            () => _lostChange,
            () => PriceCacheHarm.FindLostChange(shoppers, Row.Euros));
        shoppers.Outcome = () => StalePage ?? sim.Outcome;
    }

    /// <summary>Gets a description of the first page with an outdated price, or null.</summary>
    public string? StalePage { get; private set; }

    public int Queries { get; private set; }

    public int VersionLookups { get; private set; }

    private PriceRow Row => new(_prices[^1], Version: _prices.Count);

    public async Task<string> OpenPage(Client user, string server, string what = "page")
    {
        var oldestAllowed = 0;
        var shown = await _shoppers.Insist(user, $"{user.Name}'s {what}", () =>
        {
            oldestAllowed = _oldestAllowed;
            return user.Call<PriceRow>(server, new GetPrice(), RequestTimeout);
        });
        if (_prices.LastIndexOf(shown.Euros) < oldestAllowed)
            StalePage ??= $"{user.Name}'s {what} shows {shown.Euros} EUR instead of {_prices[oldestAllowed]} EUR";
        return $"sees {shown.Euros} EUR";
    }

    public async Task<string> ChangePrice(Client user, string server, int euros)
    {
        await _shoppers.Insist(user, MayasSave, () => user.Call(server, new SetPrice(euros), RequestTimeout));
        _lostChange |= !_prices.Contains(euros);
        _oldestAllowed = Math.Max(_oldestAllowed, _prices.IndexOf(euros));
        return $"saves {euros} EUR";
    }

    private void PriceTable(Service db)
    {
        db.Map((GetPrice _) =>
        {
            Queries++;
            return Row;
        });
        db.Map((SetPrice change) =>
        {
            if (change.Euros != Row.Euros)
                _prices.Add(change.Euros);
            return Row;
        });
        db.Show(() => NodeState.Replica($"{Row}"));
    }

    // The version is random, because a counter would start over when Redis restarts.
    private void VersionStore(Service app)
    {
        var version = CreateVersion();
        app.Map("get version", () =>
        {
            VersionLookups++;
            return version;
        });
        app.Map("new version", () => version = CreateVersion());
        app.Show(() => version);

        string CreateVersion() => $"{app.Random.Next(int.MaxValue):x8}";
    }
}
