using Fundamentals.Exercises.Repairs;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises;

/// <summary>The nodes around a price cache, the two requests that people send it, and the rules for those.</summary>
internal sealed class PriceCacheShop
{
    public const string ServerA = "Server A", ServerB = "Server B", Database = "Database", Redis = "Redis";

    private static readonly TimeSpan RequestTimeout = 10.Seconds;

    // Every price that the database has held. A delayed write can bring one back, which isn't the cache's fault.
    private readonly List<int> _prices = [20];
    private readonly Shoppers _shoppers;
    private PriceSave? _newestSave;
    private PriceSave? _lostSave;
    private (ShopperWait Page, PriceSave? Missed) _staleRead;

    public PriceCacheShop(Shoppers shoppers, Action<Service> webServer)
    {
        _shoppers = shoppers;
        var sim = shoppers.Simulation;
        sim.AddService(ServerB, webServer);
        sim.AddDurableService(Database, PriceTable);
        sim.AddService(ServerA, webServer);
        sim.AddService(Redis, VersionStore);
        shoppers.Never(
            "a page shows the old price after a save",
            () => StalePage is not null,
            () => PriceCacheHarm.FindStalePage(sim.Trace, _staleRead.Page, _staleRead.Missed));
        shoppers.Never(
            "a save returns before the database has it",
            () => _lostSave is not null,
            () => PriceCacheHarm.FindLostChange(sim.Trace, _lostSave!, Row.Euros));
        shoppers.Outcome = () => StalePage ?? sim.Outcome;
    }

    /// <summary>Gets a description of the first page with an outdated price, or null.</summary>
    public string? StalePage { get; private set; }

    public int Queries { get; private set; }

    public int VersionLookups { get; private set; }

    private PriceRow Row => new(_prices[^1], Version: _prices.Count);

    public async Task<string> OpenPage(Client user, string server, string what = "page")
    {
        PriceSave? required = null;
        var shown = await _shoppers.Insist(user, $"{user.Name}'s {what}", () =>
        {
            required = _newestSave;
            return user.Call<PriceRow>(server, new GetPrice(), RequestTimeout);
        });
        var oldestAllowed = PositionOf(required);
        if (StalePage is null && _prices.LastIndexOf(shown.Euros) < oldestAllowed)
        {
            StalePage = $"{user.Name}'s {what} shows {shown.Euros} EUR instead of {_prices[oldestAllowed]} EUR";
            _staleRead = (_shoppers.Served[^1], required);
        }

        return $"sees {shown.Euros} EUR";
    }

    public async Task<string> ChangePrice(Client user, string server, int euros)
    {
        var change = new SetPrice(euros);
        await _shoppers.Insist(user, $"{user.Name}'s save", () => user.Call(server, change, RequestTimeout));
        var save = new PriceSave(_shoppers.Served[^1], euros);
        if (!_prices.Contains(euros))
            _lostSave ??= save;
        else if (PositionOf(save) > PositionOf(_newestSave))
            _newestSave = save;
        return $"saves {euros} EUR";
    }

    private int PositionOf(PriceSave? save) => save is null ? 0 : _prices.IndexOf(save.Euros);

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

/// <summary>A change of price that a server has confirmed.</summary>
internal sealed record PriceSave(ShopperWait Wait, int Euros)
{
    public string Editor => Wait.Client.Name;
}
