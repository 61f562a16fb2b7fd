
record Read;
record Copy(string Value, int Version)
{
    public override string ToString() => $"{Value} at {Version} ms";
}

// Two writes can share a millisecond, and every replica has to keep the same one.
bool WinsTie(Copy copy, Copy held) =>
    copy.Version == held.Version && copy.Value.CompareTo(held.Value) > 0;

// Lists the web server's own city first, so that different cities use different quorums.
string[] ListReplicas(Client app)
{
    string[] cities = [.. app.Simulation.Trace.Nodes];
    var home = Array.IndexOf(cities, app.Home);
    return [.. cities[home..], .. cities[..home]];
}

int ParseStock(string stock) => stock == "sold out" ? 0 : int.Parse(stock.Split(' ')[0]);

string FormatStock(int tickets) => tickets == 0 ? "sold out" : $"{tickets} left";

string DescribePurchase(int tickets) =>
    tickets == 1 ? "gets the ticket" : $"gets {tickets} tickets";

bool HasTicket(Client buyer) => buyer.Result == "gets the ticket";

string ValueOf(object? copy) => $"{copy}".Split(" at ")[0];

string FindFinalValue(Simulation sim) => string.Join(" or ", sim.Trace.Nodes
    .Select(city => sim.Trace.States.Last(change => change.Node == city).State.Value)
    .Select(ValueOf)
    .Distinct());

int ColorOf(string stock) => stock.StartsWith("1 left") ? 0 : 1;

bool IsGossip(Message message) => message.Request == 0;

var routerIsBack = 180.Milliseconds;

// Ann and then Bob buy while Tokyo is cut off, and afterward the partition heals.
Simulation RunScalpers(
    Action<Simulation, string> addReplicas, Func<Client, int, Task<string>> buy,
    int annsTickets, int bobsTickets)
{
    var sim = new Simulation(seed: 1, latency: 10.Milliseconds, timeout: 300.Milliseconds);
    addReplicas(sim, "10 left");
    sim.AddUser("Ann", at: "Paris", after: 20.Milliseconds, app => buy(app, annsTickets));
    sim.AddUser("Bob", at: "Tokyo", after: 120.Milliseconds, app => buy(app, bobsTickets));
    sim.Faults.Isolate("Tokyo");
    sim.At(routerIsBack, sim.Faults.Heal);
    sim.RunFor(250.Milliseconds);
    return sim;
}

Diagram DrawScalpers(Simulation sim, int sold)
{
    var stock = FindFinalValue(sim);
    var title = $"You have {sold} tickets, and the shop ends up showing “{stock}”";
    var story = new Story(title)
        .Then("Paris → Tokyo: * (cut off)", "Tokyo never hears of Ann's purchase.")
        .Then($"Tokyo → Paris: {stock} at *", "The cities can talk again.");
    bool IsShown(TraceEvent e) => e.Message switch
    {
        { Body: Read or "OK" } => false,
        { } news when IsGossip(news) => news.From == (e.At < routerIsBack ? "Paris" : "Tokyo"),
        _ => true,
    };
    return Lifelines.Of(sim.Trace.Where(IsShown), title, new()
    {
        Stories = [story],
        Order = ["Ann", "Paris", "Oslo", "Tokyo", "Bob"],
        Places = [new("Ann", 0, 0), new("Paris", 1, 0), new("Oslo", 2, 0), new("Bob", 0, 2),
            new("Tokyo", 1, 2)],
        MapTime = sim.Now,
        Verdict = "Each city keeps its own count, and when that count was written.",
    });
}

var noMajority = new Story("Ann gets the ticket, and Bob times out",
        "Ann gets the ticket, and Bob times out without a majority")
    .Then("Oslo → Ann: OK")
    .Then("Ann gets the ticket", "Paris and Oslo are a majority, so Ann doesn't need Tokyo.")
    .Then("Bob → Paris: Read* (cut off)", "Bob can't reach a second replica.")
    .Then("Tokyo → Bob: 1 left*", "One response isn't enough, so he waits.")
    .Then("Bob 1 of 3 responses, needs 2");

Diagram DrawSale(Simulation sim)
{
    // Gossip that's lost after the buyers have left makes no difference to the sale.
    var saleEnd = sim.Trace.Events.LastOrDefault(e => e.Detail is Client.Done).At;
    var lostLater = sim.Trace.Events
        .Where(e => e is { Kind: TraceKind.Drop, Message.Request: 0 } && e.At > saleEnd)
        .Select(e => e.Message)
        .ToHashSet();
    return Lifelines.Of(sim.Trace.Where(e => !lostLater.Contains(e.Message)), sim.Outcome,
        new() { Stories = [noMajority], ColorOf = ColorOf });
}

DiagramCase DescribeWorld(string name, Simulation sim)
{
    var bob = sim.Clients[^1];
    var events = sim.Trace.Events;
    var asksAt = events.FirstOrDefault(e => e.Node == bob.Name).At;
    string? HeldBy(string city) =>
        sim.Trace.States.Last(held => held.Node == city && held.At <= asksAt).State.Value;
    var isSold = sim.Trace.Nodes.Any(city => ValueOf(HeldBy(city)) == "sold out");
    CaseValue Show(object? stock) =>
        new(ValueOf(stock), ColorOf($"{stock}")) { IsStale = isSold && ValueOf(stock) == "1 left" };
    CaseBox Box(string city, double x) => new(city, x, 0, Show(HeldBy(city)));
    var far = sim.Trace.Nodes.First(city => city != bob.Home);
    var gossip = events.LastOrDefault(e => e.Message?.From == far && e.Message.To == bob.Home
        && e.At <= asksAt);
    var isCut = $"{gossip.Detail}" == "cut off";
    var arrows = events.Where(e => e is { Kind: TraceKind.Deliver, Message.Body: Copy })
        .Where(e => e.Node == bob.Name && (e.Message!.From == far || e.Message.From == bob.Home))
        .Select(e => new CaseArrow(e.Message!.From, bob.Name, Show(e.Message.Body)));
    var sales = sim.Clients.Count(HasTicket);
    var unanswered = sim.Clients.FirstOrDefault(c => c.Result is "times out" or "hasn't finished");
    CaseBox[] boxes = [Box(far, 0.2) with { Result = isCut ? "gossip is lost" : "" },
        Box(bob.Home, 0.8), new(bob.Name, 0.8, 1) { Result = bob.Result }];
    return new(name, boxes, [.. arrows.DistinctBy(arrow => arrow.From)])
    {
        PartitionedRow = isCut ? 0 : null,
        IsFailure = unanswered is not null || sales != 1,
        Caption = unanswered is not null ? $"Not available: {unanswered.Name} has no answer."
            : sales == 0 ? "Not consistent: nobody has bought the seat."
            : sales == 1 ? "Correct." : "Not consistent: Bob misses Ann's purchase.",
    };
}

string ListInbox(Simulation sim) => string.Concat(sim.Trace.Events
    .Where(e => e.Kind == TraceKind.Deliver && e.Node == sim.Clients[^1].Name)
    .Select(e => e.Message));

Diagram DrawWorlds(Simulation a, Simulation b) => CaseDiagram.Of(
    $"{b.Clients[^1].Name} receives {(ListInbox(a) == ListInbox(b) ? "the same" : "different")} "
        + "messages in the two worlds", "The replicas show what they hold when the buyer asks.",
    DescribeWorld("World A: Ann doesn't buy", a), DescribeWorld("World B: Ann buys", b));

// Lists a buyer's reads and writes, each from its requests to the last response it waits for.
IEnumerable<DurationBar> ListCalls(Simulation sim, Client buyer)
{
    var events = sim.Trace.Events.Where(e => e.Node == buyer.Name).ToList();
    var calls = events.Where(e => e.Kind == TraceKind.Send).GroupBy(e => e.At).ToList();
    var doneAt = events.FirstOrDefault(e => e.Detail is Client.Done, events[^1]).At;
    foreach (var (index, call) in calls.Index())
    {
        var isLast = index == calls.Count - 1;
        var movesOnAt = isLast ? doneAt : calls[index + 1].Key;
        var requests = call.Select(e => e.Message!.Request).ToHashSet();
        var responses = events
            .Where(e => e.Kind == TraceKind.Deliver && e.At <= movesOnAt)
            .Where(e => requests.Contains(e.Message!.Request))
            .ToList();
        var newest = responses
            .Select(e => e.Message!.Body)
            .OfType<Copy>()
            .MaxBy(copy => copy.Version);
        var hasTimedOut = isLast && buyer.Result == "times out";
        var name = call.First().Message!.Body switch
        {
            Copy copy => $"writes “{copy.Value}”",
            Read when newest is not null && !hasTimedOut => $"reads “{newest.Value}”",
            Read => "reads",
            var request => $"sends {request}",
        };
        var note = hasTimedOut ? "no majority" : "";
        // A delay of the buyer's own comes after the call, and isn't part of it.
        var waitsInVain = hasTimedOut || responses is []
            || events.Exists(e => e.Kind == TraceKind.Timeout && e.At == movesOnAt);
        var end = waitsInVain ? movesOnAt : responses[^1].At;
        yield return new($"{buyer.Name}, in {buyer.Home}", name, end, note)
        {
            From = call.Key,
            IsFault = isLast && buyer == sim.Clients[^1] && sim.Violation is not null,
        };
    }
}

record Sale(Simulation Sim, History History);

HistoryRecorder AddTraffic(
    Simulation sim, Func<Client, Task<string>> read, Func<Client, string, Task> write,
    string writerCity, int readersPerCity, int seconds)
{
    var recorder = new HistoryRecorder(sim);
    void Repeat(string name, string city, int startMs, Func<Client, string, Task> request) =>
        sim.AddUser(name, city, startMs.Milliseconds, async app =>
        {
            for (var left = 100; app.Now < seconds.Seconds; left--)
            {
                var nextSecond = app.Delay(1.Seconds);
                try { await request(app, $"{left} left"); }
                catch (TimeoutException) { } // The recorder has noted it.
                await nextSecond;
            }
            return "";
        });
    Repeat($"{writerCity}/shop", writerCity, 101, (app, stock) =>
        recorder.Record($"{writerCity}/shop", "write", "tickets", stock, () => write(app, stock)));
    for (var i = 0; i < readersPerCity * sim.Trace.Nodes.Count; i++)
    {
        var city = sim.Trace.Nodes[(i + 1) % sim.Trace.Nodes.Count];
        var name = $"{city}/{i}";
        // Each city's first customer reads on the second, and so just as the partition heals.
        var isFirst = i < sim.Trace.Nodes.Count;
        Repeat(name, city, 1000, async (app, _) =>
        {
            if (!isFirst)
                await app.Delay(app.Random.Next(650).Milliseconds);
            await recorder.Record(name, "read", "tickets", null, () => read(app));
        });
    }
    return recorder;
}

double PercentFailed(IEnumerable<Operation> requests) =>
    100.0 * requests.Count(op => op.Outcome != Outcome.Ok) / requests.Count();

Series ChartFailures(string name, IEnumerable<Operation> requests)
{
    List<(double, double)> steps = [];
    foreach (var group in requests.GroupBy(op => (int)op.InvokedAt.TotalSeconds))
        steps.AddRange((group.Key, PercentFailed(group)), (group.Key + 1, PercentFailed(group)));
    return new(name, steps);
}

string CityOf(Operation request) => request.Process.Split('/')[0];

DashboardRun DescribeSale(string name, Sale sale, string city)
{
    var requests = sale.History.Operations;
    var overall = ChartFailures("all cities", requests)
        with { IsArea = true, Color = Palette.Harm };
    var local = ChartFailures(city, requests.Where(op => CityOf(op) == city))
        with { Color = Palette.Harm };
    var staleness = new Series("stale", [.. Staleness.Of(sale.History)
        .GroupBy(read => (int)read.Read.InvokedAt.TotalSeconds)
        .Select(group => group.Reverse().MaxBy(read => read.TimeBehind)!)
        .Select(read => (read.Read.InvokedAt.TotalSeconds, read.TimeBehind.TotalSeconds))]);
    var (stalestAt, stalest) = staleness.Points.DefaultIfEmpty().MaxBy(point => point.Y);
    var (failsAt, fails) = overall.Points.MaxBy(point => point.Y);
    var failsLocally = local.Points.Max(point => point.Y);
    return new(name,
        (new("failed requests", "percent") { Covers = [0, 100] }, [overall, local]),
        (new("stalest read", "seconds"), [staleness with { Color = Palette.Waiting }]))
    {
        Faults = FaultPeriod.Of(sale.Sim.Faults.Schedule),
        Outcome = $"{fails:F0}% fail, {Math.Round(stalest, 2):G2} s stale",
        Notes =
        [
            new(stalest > 1 ? $"Reads get up to {stalest:G2} s stale." : "", stalestAt, "stale"),
            new(fails > 0 ? $"In {city}, {failsLocally:F0}% fail." : "", failsAt + 1, city),
            new($"all cities: {fails:F0}%", failsAt + 5, "all cities") { IsLabel = true },
        ],
    };
}

Picture CompareSales(Sale ap, Sale cp)
{
    var requests = ap.History.Operations.Concat(cp.History.Operations);
    var city = requests.GroupBy(CityOf).MaxBy(PercentFailed)!.Key;
    var title = PercentFailed(ap.History.Operations) == 0 && PercentFailed(requests) > 0
        ? $"The AP store always answers, but the CP store fails in {city}"
        : "Failed requests and stale reads in the two stores";
    return DashboardChart.OfRuns(title, new("time", "s"),
        DescribeSale("AP store", ap, city), DescribeSale("CP store", cp, city));
}

object[] CompareBooks(Simulation ap, Simulation cp) =>
[
    new { Store = "AP", ap.Outcome, Balance = FindFinalValue(ap) },
    new { Store = "CP", cp.Outcome, Balance = FindFinalValue(cp) },
];

var lostUpdate = new Story("*")
    .Then("Paris → Ann: €100 at *", "Ann's ATM reads the balance.", "Before the withdrawals")
    .Then("Paris → Tokyo: * (cut off)")
    .Then("Oslo holds *", "Oslo hears of it, but Tokyo can't be told.", "Ann gets her money")
    .Then("Tokyo → Bob: €100 at *")
    .Then("Bob gets * euros", "His ATM goes by Tokyo's balance, which lacks Ann's withdrawal.")
    .Harm("Paris holds *", "Gossip carries balances, not withdrawals, so Ann's goes unrecorded.",
        "Reconnected, the later write wins");

Diagram DrawAccount(Simulation sim) => Storyboard.WithStories(sim.Trace,
    $"{sim.Outcome}. The balance goes from {ValueOf(sim.Trace.States[0].State.Value)} "
        + $"to {FindFinalValue(sim)}",
    [lostUpdate], colorOf: copy => ValueOf(copy) switch { "€100" => 0, "€20" => 1, _ => 3 });
