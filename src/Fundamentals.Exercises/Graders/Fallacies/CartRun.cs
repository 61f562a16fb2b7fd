using Fundamentals.Charts.Diagrams;
using Fundamentals.Exercises.Repairs;
using Fundamentals.Integrations;
using Fundamentals.Networking;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises.Fallacies;

/// <summary>Sends customers to a cart page in Frankfurt, while its catalog in Washington changes servers.</summary>
internal sealed class CartRun
{
    public const int Customers = 30;

    private const string Shop = "shop", Registry = "registry";
    private const int SmallestCart = 3, CartSizes = 5;
    private const int CallsShown = 3;

    // Far more than any design within the budget for data needs, and few enough to stop a runaway one quickly.
    private const int MaxEvents = 100_000;

    private static readonly TimeSpan CustomerEvery = 500.Milliseconds;
    private static readonly TimeSpan LongestWait = 10.Seconds;

    private readonly Action<Service> _design;
    private readonly Simulation _sim;
    private readonly CartCatalog _catalog;
    private readonly List<CartVisit> _visits = [];
    private bool _hasMoved;

    private CartRun(Action<Service> design, CatalogMove move)
    {
        var atlantic = new LinkOptions { Latency = RoundTrips.IbmCloud2024.OneWay("Frankfurt", "Washington DC") };
        _design = design;
        _sim = new(seed: 1, new() { Link = atlantic, EventBudget = MaxEvents });
        _catalog = new(_sim);
        Move = move;
    }

    public CatalogMove Move { get; }

    public IReadOnlyList<CartVisit> Visits => _visits;

    /// <inheritdoc cref="CartCatalog.FirstRejection"/>
    public string? FirstRejection => _catalog.FirstRejection;

    /// <summary>Gets an exception that the design threw before the move, or null.</summary>
    public ThrownError? CalmError { get; private set; }

    public static CartRun Play(Action<Service> design, CatalogMove move, Action<Simulation> watch)
    {
        var run = Prepare(design, move, watch);
        run._sim.Run();
        return run;
    }

    /// <summary>Lists the bytes of each message to or from Washington, including its headers.</summary>
    public List<long> ListMessageSizes() => new[] { Registry, Move.OldServer, Move.NewServer }
        .SelectMany(node => _sim.Trace.SendsTo(node).Concat(_sim.Trace.SendsFrom(node)))
        .Select(sent => (long)MessageSize.Of(sent.Message!.Body))
        .ToList();

    /// <summary>Plays this run again with a log, which marks a visit and ends with it.</summary>
    public LoggedRun Replay(CartVisit visit, Action<Simulation> watch) => new(watch, record =>
    {
        var sim = Prepare(_design, Move, record)._sim;
        sim.RunUntil(visit.End);
        var trace = sim.Trace;
        var request = trace.SendsFrom(visit.Customer).FirstOrDefault();
        var response = trace.DeliveriesTo(visit.Customer).FirstOrDefault();
        var calls = trace.CausesOf(response)
            .Where(cause => cause.Kind is TraceKind.Send && cause.Node == Shop && cause.Message!.To != visit.Customer)
            .TakeLast(CallsShown);
        HarmMark?[] marks =
        [
            request.Mark($"The customer opens a cart of {visit.Cart.Length} books."),
            .. calls.Select(call => call.Mark("The page waits for this call.")),
            response.Mark(Describe(visit)),
        ];

        // The shortfall already says what was expected and what happened.
        return Evidence.HarmOf(sentence: "", marks);
    });

    private static CartRun Prepare(Action<Service> design, CatalogMove move, Action<Simulation> watch)
    {
        var run = new CartRun(design, move);
        watch(run._sim);
        run.AddServices();
        for (var index = 0; index < Customers; index++)
            run.AddCustomer(index);
        run._sim.At(move.Latest, run.ReplaceServer);
        return run;
    }

    private static string Describe(CartVisit visit) => visit switch
    {
        { IsWrong: true } => "This page is wrong.",
        { HasFailed: true } => $"The customer has no page after {Words.Time(visit.Wait)}.",
        _ => $"The customer has waited for {Words.Time(visit.Wait)}.",
    };

    private void AddServices()
    {
        _sim.AddService(Registry, app => app.MapGet("/catalog", _ => LookUp()));
        _sim.AddService(Move.OldServer, _catalog.Start);
        _sim.AddService(Move.NewServer, _catalog.Start);
        _sim.AddService(Shop, _design);
    }

    private void AddCustomer(int index)
    {
        var name = $"customer {index + 1}";
        var size = SmallestCart + index % CartSizes;
        int[] cart = [.. Enumerable.Range(index, size).Select(place => 1 + place % CartCatalog.BookCount)];
        _sim.AddUser(name, after: index * CustomerEvery, user => OpenCart(user, cart));
        _sim.Network.Connect(name, Shop, new() { Latency = TimeSpan.Zero });
    }

    private async Task OpenCart(Client user, int[] cart)
    {
        var start = user.Now;
        var call = user.Call(Shop, cart.ToArray(), LongestWait);

        // Throwing is slow in a browser.
        await ((Task)call).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        var hasFailed = call.Exception is not null;
        var page = hasFailed ? null : await call;
        _visits.Add(new(user.Name, cart, start, user.Now) { HasFailed = hasFailed, Page = page });
    }

    private HttpReply LookUp()
    {
        // Just after a lookup is the worst time for a cached address, so no TTL passes by luck.
        if (!_hasMoved && _sim.Now >= CatalogMove.Earliest)
            _sim.At(_sim.Now, ReplaceServer);
        return HttpReply.OfText(_hasMoved ? Move.NewServer : Move.OldServer);
    }

    private void ReplaceServer()
    {
        if (_hasMoved)
            return;
        _hasMoved = true;
        CalmError = _sim.Trace.FirstError;
        if (Move.IsSilent)
            _sim.Faults.Crash(Move.OldServer);
        else
            _sim.Faults.Refuse(Move.OldServer);
    }
}
