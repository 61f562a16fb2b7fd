using Fundamentals.Charts.Diagrams;
using Fundamentals.Exercises.Repairs;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises;

/// <summary>The nodes of a flash sale, the request that customers send, and the rules for its responses.</summary>
internal sealed class FlashSaleShop
{
    public const string StoreName = "store", Bought = "bought", SoldOut = "sold out";

    public static readonly string[] Servers = ["web 1", "web 2"];

    private readonly HashSet<string> _orders = [];
    private readonly HashSet<string> _confirmed = [];
    private readonly Shoppers _shoppers;
    private readonly int _copies;
    private BookDocument _book;
    private int _turnedAway;
    private bool _hasUnknownResponse;
    private TimeSpan _lastConflictAt;

    public FlashSaleShop(Shoppers shoppers, Action<Service> server, int copies)
    {
        _shoppers = shoppers;
        _copies = copies;
        _book = new(copies, Version: 1, Tags: []);
        var sim = shoppers.Simulation;
        sim.AddService(Servers[0], server);
        sim.AddDurableService(StoreName, Store);
        sim.AddService(Servers[1], server);
        var harm = new FlashSaleHarm(shoppers, copies, () => Stock);
        shoppers.Never("the shop sells a copy that it doesn't have", () => Stock < 0, harm.FindOversale);
        shoppers.Never(
            "an order is confirmed without taking a copy",
            () => _confirmed.Count > Taken,
            harm.FindUnbackedSale);
        shoppers.Never(
            "more copies are taken than bought",
            () => Taken > _orders.Count - _turnedAway,
            harm.FindWastedCopy);
        shoppers.Never(
            "a customer hears “sold out” while a copy is left",
            () => _turnedAway > 0 && Stock > 0,
            harm.FindFalseSoldOut);
        shoppers.Never(
            "a response is neither “bought” nor “sold out” (to give up, throw)",
            () => _hasUnknownResponse,
            harm.FindUnknownResponse);
        if (shoppers.IsLong)
            sim.AfterEvent += RequireRetriesToEnd;
    }

    public int Stock => _book.Stock;

    private int Taken => _copies - Stock;

    public async Task<string> Buy(Client customer, string order, int firstServer)
    {
        _orders.Add(order);
        var turn = firstServer;
        var response = await _shoppers.Insist(customer, $"{customer.Name}'s order", CallNextServer);
        if (response == Bought)
            _confirmed.Add(order);
        else if (response == SoldOut)
            _turnedAway++;
        else
            _hasUnknownResponse = true;
        return $"hears “{response}”";

        Task<string> CallNextServer() => customer.Call<string>(Servers[turn++ % Servers.Length], order);
    }

    public string Summarize() => _turnedAway > 0
        ? $"a customer heard “sold out” with {Stock:N0} of {_copies:N0} copies left"
        : $"{_orders.Count} orders took {Taken} copies";

    // A customer's own retry can succeed on one server while the other repeats a stale save forever.
    private void RequireRetriesToEnd()
    {
        if (_lastConflictAt <= _shoppers.Deadline)
            return;
        var sentence = $"The store was still refusing saves {Words.Time(Shoppers.RecoveryTime)} after the last order.";
        throw new EndlessRunException(sentence, _shoppers.Simulation, start: default);
    }

    private void Store(Service db)
    {
        db.Map("load", () => _book);
        db.Map((SaveBook save) =>
        {
            if (save.Book.Version != _book.Version)
            {
                _lastConflictAt = _shoppers.Simulation.Now;
                return false;
            }

            _book = save.Book with { Version = _book.Version + 1 };
            return true;
        });
        _shoppers.Changes.Show(db, () => _book);
    }
}
