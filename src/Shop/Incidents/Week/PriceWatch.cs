namespace Incidents.Week;

/// <summary>Changes Dune's price, and checks that no page shows one that has been replaced.</summary>
internal sealed class PriceWatch(World world, Storefront front, Pauses pauses)
{
    // Each price that the book has had. A price that comes back loses its replacement.
    private readonly Dictionary<int, Replacement?> _prices = new() { [Facts.InitialPriceCents] = null };
    private readonly List<(int Cents, Server Server, Task<Response> Response)> _overlappingChanges = [];

    public void Change(ChangePrice move)
    {
        var browser = front.BrowserOf(move.Merchandiser);
        var server = front.ServerAt(move.Server);
        var body = new { PriceCents = move.Cents };
        _prices[move.Cents] = null;
        var change = browser.Start(HttpMethod.Put, "/admin/products/1/price", body, server, $"{move.Cents / 100} EUR");
        _overlappingChanges.Add((move.Cents, server, change));
        front.Expect(browser, change, _ => { });
    }

    public void View(ViewPrice move, bool mayFail = true)
    {
        var browser = front.BrowserOf(move.Shopper);
        var server = front.ServerAt(move.Server);
        var outdated = _prices.Where(price => MustBeKnownOn(server, price.Value)).ToDictionary();
        front.Expect(browser, browser.Start(HttpMethod.Get, "/products/1", server: server), page =>
        {
            Finding.Unless(
                mayFail || page.Status == 200,
                Topic.StalePrice,
                $"The trouble is over, but the product page got {page}.");
            var isStale = page.Status == 200
                && (int?)page.Body?["priceCents"] is { } cents
                && outdated.TryGetValue(cents, out var replacement)
                && replacement == _prices[cents];
            Finding.Unless(
                !isStale,
                Topic.StalePrice,
                $"The price had changed, but {move.Shopper}'s view on server {server.Name} got {page}.");
        });
    }

    /// <summary>Overlapping changes may commit in any order, so this asks which one won when all have ended.</summary>
    public void FindWinner()
    {
        // A crashed server's write can still be waiting for a lock.
        var haveEnded = _overlappingChanges.Count > 0 && _overlappingChanges.TrueForAll(c => c.Response.IsCompleted);
        if (!haveEnded || !front.IsUp || world.Database.IsLocked)
            return;

        var savedCents = (int)front.Inspect("/admin/products")![0]!["priceCents"]!;
        var informedServers = _overlappingChanges
            .Where(change => change.Cents == savedCents)
            .Select(change => change.Response.Result.Status == 204 ? change.Server : null)
            .Distinct()
            .ToList();
        _overlappingChanges.Clear();
        foreach (var cents in _prices.Keys.Where(cents => cents != savedCents).ToList())
        {
            var replacement = _prices[cents] ??= new(world.Now);
            if (informedServers is [{ } server])
                replacement.KnownOn.Add(server);
        }
    }

    // A load that was held up may fill the cache late, so a server's minute starts when its pauses have ended.
    private bool MustBeKnownOn(Server server, Replacement? replacement) =>
        replacement is not null
        && (replacement.KnownOn.Contains(server) || (IsLongAgo(replacement.Time) && IsLongAgo(pauses.LastOn(server))));

    private bool IsLongAgo(DateTimeOffset time) => world.Now - time > Bounds.TimeToShowPrice;

    /// <summary>When a price was replaced, and the servers that confirmed a later change themselves.</summary>
    private sealed class Replacement(DateTimeOffset time)
    {
        public DateTimeOffset Time => time;

        public HashSet<Server> KnownOn { get; } = [];
    }
}
