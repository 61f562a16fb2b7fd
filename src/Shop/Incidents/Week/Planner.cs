namespace Incidents.Week;

/// <summary>
/// Generates a plan from a seed. Each plan has only some kinds of activity and of harm, so that those few meet often.
/// Any change here gives every seed another plan.
/// </summary>
internal sealed class Planner
{
    public static readonly string[] Shoppers = ["Ann", "Bob"];

    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan JustBeforeMidnight = TimeSpan.FromMinutes(2);

    private static readonly string[] Merchandisers = ["Maya", "Noah"];

    // There are so few that a price often returns to what it was.
    private static readonly int[] PricesCents = [Facts.InitialPriceCents, 1500, 2500];

    private static readonly Fault[] Faults =
    [
        Fault.RefusesConnections, Fault.Fails(503), Fault.Fails(500), Fault.Fails(429), Fault.LosesTheResponse,
        Fault.NeverResponds, Fault.FailsAfterTheWork(504), Fault.StallsTheBody, Fault.DropsTheBody,
        Fault.Takes(TimeSpan.FromSeconds(8)),
    ];

    private readonly Dice _dice;
    private readonly Harm[] _harms;
    private readonly TimeSpan _longestWait;
    private readonly int _servers;
    private int _orders;

    private Planner(int seed)
    {
        _dice = new(seed);
        _harms = [.. Enum.GetValues<Harm>().OrderBy(_ => _dice.Next()).Take(_dice.Between(1, 5))];
        _longestWait = _dice.Pick(TimeSpan.FromMinutes(1), TimeSpan.FromHours(1), TimeSpan.FromDays(3));
        _servers = _dice.Between(1, 2);
    }

    public static Plan PlanFor(int seed) => new Planner(seed).DrawPlan();

    private Plan DrawPlan() => new(DrawMoves())
    {
        Servers = _servers,
        RestartsAtOnce = _dice.OneIn(2),
        ReplicaLags = _harms.Contains(Harm.ReplicaStall) || _dice.OneIn(3),
        Stock = _dice.Pick(2, 5, Facts.InitialStock, Facts.InitialStock),
        Opens = _dice.OneIn(2)
            ? TimeSpan.FromDays(1) - _dice.UpTo(JustBeforeMidnight)
            : TimeSpan.FromMinutes(_dice.Between(0, 1439)),
        LeapGrowth = _dice.Pick(0.2, 0.5, 1),
        HasLateCustomers = true,
    };

    private List<Move> DrawMoves()
    {
        var activities = DrawActivities();
        var episodes = Enumerable.Range(0, _dice.Between(8, 24)).Select(_ => _dice.Pick(activities)()).ToList();
        foreach (var harm in _harms)
            episodes.Insert(_dice.Between(0, episodes.Count / 2), [DrawTrouble(harm)]);

        // The provider forgets a key after 24 hours, and these outages end on either side of that.
        if (_dice.OneIn(7))
        {
            var duration = TimeSpan.FromHours(_dice.Between(10, 40));
            episodes.Insert(_dice.Between(0, episodes.Count), OrderDuringAPaymentOutage(duration));
        }

        if (_servers > 1 && _dice.OneIn(3))
            episodes.Insert(_dice.Between(0, episodes.Count), RushOnSlowServers());
        if (_dice.OneIn(3))
            episodes.Add(TroubleDuringARecovery());

        // If the plan opens just before midnight, this order's retries go on into the next day.
        if (_dice.OneIn(6))
            episodes.Insert(0, OrderDuringAPaymentOutage(JustBeforeMidnight));
        return [.. episodes.SelectMany(moves => moves)];
    }

    // An activity is in the list once for each share of the day that it gets.
    private List<Func<Move[]>> DrawActivities()
    {
        Func<Move[]>[] always = [() => [DrawOrder()], () => [DrawTrouble(_dice.Pick(_harms))], () => [DrawWait()]];
        Func<Move[]>[] sometimes =
        [
            () => [DrawResend()],
            () => [new ViewOrders(DrawShopper(), DrawServer())],
            () => [new ViewPrice(DrawShopper(), DrawServer())],
            () => [DrawPriceChange(DrawServer())],
            OrderAndLook,
            RaceWithAPriceChange,
            RepeatLate,
        ];
        return
        [
            .. always.SelectMany(activity => Enumerable.Repeat(activity, _dice.Between(1, 3))),
            .. sometimes.SelectMany(activity => Enumerable.Repeat(activity, _dice.Pick(0, 0, 1, 2))),
        ];
    }

    private Move[] OrderAndLook()
    {
        var order = DrawOrder();
        var delay = TimeSpan.FromMinutes(_dice.Pick(0, _dice.Between(0, (int)Bounds.LongestLag.TotalMinutes)));
        return [order, new Wait(delay), new ViewOrders(order.Shopper, DrawServer())];
    }

    private Move[] RaceWithAPriceChange()
    {
        var server = DrawServer();
        var view = new ViewPrice(DrawShopper(), server);
        var change = DrawPriceChange(server);
        var pause = new Strike(Harm.Pause, _dice.Pick(view.Shopper, change.Merchandiser), null, _dice.Between(0, 1))
        {
            Duration = _dice.UpTo(Bounds.LongestPause),
        };
        return [DrawPriceChange(server), pause, view, change, DrawPriceChange(server), new Wait(pause.Duration), view];
    }

    private Move[] RepeatLate()
    {
        var delay = _dice.Pick(_dice.UpTo(_longestWait), _longestWait);
        Move repeat = _dice.OneIn(3) ? DrawResend() : new Redeliver(_dice.Next());
        return [new Wait(delay), repeat];
    }

    private Move[] OrderDuringAPaymentOutage(TimeSpan duration)
    {
        var order = DrawOrder();
        var firstCall = new Strike(Harm.Payments, order.Shopper, "call Payments", Skip: 0) { Fault = DrawFault() };
        var outage = new Outage(Harm.Payments) { Fault = DrawFault(), Duration = duration };
        var resend = new Resend(order.Key, DrawServer(), HasAnotherCard: false);
        Move[] lateRetry = [new Wait(duration - Moment), resend];
        return [firstCall, outage, order, .. _dice.OneIn(4) ? [] : lateRetry];
    }

    // Many short pauses interleave the work on one customer's orders, which shows races between the servers.
    private Move[] RushOnSlowServers()
    {
        var slowness = new Flakiness(Harm.Pause, _dice.Next(), Chance: 0.5, MaxStrikes: 20)
        {
            Duration = 2 * Moment,
            SparesRequests = _dice.OneIn(2),
        };
        var shopper = DrawShopper();
        var orders = Enumerable.Range(0, 3).Select(_ => DrawOrder() with { Shopper = shopper });
        return [slowness, .. orders, new Wait(TimeSpan.FromMinutes(1))];
    }

    // The code that handles one failure is rarely written with a second one in mind.
    private Move[] TroubleDuringARecovery()
    {
        var first = DrawOutage(_dice.Pick(Harm.Queue, Harm.Payments, Harm.Warehouse), Bounds.ShortOutage);
        var second = DrawFlakiness(_dice.Pick(Harm.Crash, Harm.Pause, Harm.Database, Harm.LostCommitResponse));
        return [first, second with { AwaitsRecovery = true }, DrawOrder(), DrawOrder()];
    }

    private PlaceOrder DrawOrder() => new(Key: ++_orders, DrawShopper(), DrawServer())
    {
        ProductId = _dice.Pick(1, 1, 2),
        Quantity = _dice.Between(1, 2),
        BadCard = _dice.OneIn(5) ? _dice.Pick("declined", "invalid") : null,
        CanShip = !_dice.OneIn(12),
    };

    private Resend DrawResend() =>
        new(Key: _dice.Pick(_orders, _dice.Between(0, _orders)), DrawServer(), HasAnotherCard: _dice.OneIn(5));

    private ChangePrice DrawPriceChange(int server) => new(_dice.Pick(Merchandisers), server, _dice.Pick(PricesCents));

    private Wait DrawWait() => new(_dice.UpTo(_longestWait));

    private Trouble DrawTrouble(Harm harm)
    {
        var canLast = harm is Harm.Database or Harm.Queue or Harm.Payments or Harm.Warehouse or Harm.Recommendations;
        return canLast && !_dice.OneIn(3) ? DrawOutage(harm, _longestWait) : DrawFlakiness(harm);
    }

    private Outage DrawOutage(Harm harm, TimeSpan longest) => new(harm)
    {
        Fault = DrawFault(),
        Duration = _dice.UpTo(longest),
        SparesReads = _dice.OneIn(2),
        SparesRequests = _dice.OneIn(3),
    };

    private Flakiness DrawFlakiness(Harm harm)
    {
        var maxStrikes = harm is Harm.Crash or Harm.Pause ? _dice.Between(1, 2) : _dice.Pick(1, 3, 10);
        var isOutside = harm is Harm.Payments or Harm.Warehouse or Harm.Recommendations or Harm.ReplicaStall;
        return new(harm, _dice.Next(), Chance: _dice.Pick(0.1, 0.3), maxStrikes)
        {
            Fault = DrawFault(),
            Duration = _dice.UpTo(_dice.Pick(Bounds.LongestPause, TimeSpan.FromDays(3))),
            SparesReads = _dice.OneIn(2),
            SparesRequests = _dice.OneIn(3),
            AwaitsRecovery = !isOutside && _dice.OneIn(3),
        };
    }

    private Fault DrawFault() => _dice.Pick(Faults);

    private string DrawShopper() => _dice.Pick(Shoppers);

    private int DrawServer() => _dice.Between(0, 1);
}
