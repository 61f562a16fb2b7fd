// ---- The store ----

/// <summary>Asks a replica for its copy.</summary>
record Read;

/// <summary>A value, with the time at which it was written. Sending one is a write.</summary>
record Copy(string Value, int Version)
{
    public override string ToString() => $"{Value} at {Version} ms";
}

/// <summary>Decides between two writes of one millisecond, alike on every replica.</summary>
bool WinsTie(Copy copy, Copy held) =>
    copy.Version == held.Version && copy.Value.CompareTo(held.Value) > 0;

/// <summary>Lists the replicas, the caller's own city first, so that quorums differ.</summary>
string[] ListReplicas(Client app)
{
    string[] cities = [.. app.Simulation.Trace.Nodes];
    var home = Array.IndexOf(cities, app.Home);
    return [.. cities[home..], .. cities[..home]];
}

/// <summary>Turns a stored value, such as “7 left”, into a number of tickets.</summary>
int ParseStock(string stock) => stock == "sold out" ? 0 : int.Parse(stock.Split(' ')[0]);

/// <summary>Turns a number of tickets into the value to store, such as “7 left”.</summary>
string FormatStock(int tickets) => tickets == 0 ? "sold out" : $"{tickets} left";

/// <summary>Returns the result of a buyer who gets this many tickets.</summary>
string DescribePurchase(int tickets) =>
    tickets == 1 ? "gets the ticket" : $"gets {tickets} tickets";

/// <summary>Returns whether a buyer has been given the last ticket.</summary>
bool HasTicket(Client buyer) => buyer.Result == "gets the ticket";

// ---- Reading a finished run ----

/// <summary>Finds the value of the copy that has this label in a run's pictures.</summary>
string FindValue(Simulation sim, string? label)
{
    var copies = sim.Trace.Events.Select(each => each.Message?.Body).OfType<Copy>();
    return copies.FirstOrDefault(copy => $"{copy}" == label)?.Value ?? $"{label}";
}

/// <summary>Finds the value that a city's replica held at a given time.</summary>
string FindValueAt(Simulation sim, string city, TimeSpan time)
{
    var lastChange = sim.Trace.States.Last(change => change.Node == city && change.At <= time);
    return FindValue(sim, lastChange.State.Value);
}

/// <summary>Says what the replicas hold at the end, with “or” if they disagree.</summary>
string FindFinalValue(Simulation sim) =>
    string.Join(" or ", sim.Trace.Nodes.Select(city => FindValueAt(sim, city, sim.Now)).Distinct());

/// <summary>Gives the unsold ticket one color in the pictures, and a sale another.</summary>
int ColorOf(string stock) => stock.StartsWith("1 left") ? 0 : 1;

/// <summary>Returns whether a message is gossip, which expects no response.</summary>
bool IsGossip(Message message) => message.Request == 0;

// ---- Round 1 ----

/// <summary>When round 1's partition heals.</summary>
var routerIsBack = 180.Milliseconds;

/// <summary>What a win in round 1 teaches.</summary>
const string ScalpersLesson = "Bob's write came last, so it erased Ann's purchase from the count.";

/// <summary>Ann and then Bob buy while Tokyo is cut off, and then the partition heals.</summary>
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

/// <summary>Draws round 1, with only the gossip that carries news.</summary>
Diagram DrawScalpers(Simulation sim, int sold)
{
    string CityWithNews(TimeSpan time) => time < routerIsBack ? "Paris" : "Tokyo";
    bool IsShown(TraceEvent each) => each.Message switch
    {
        { Body: Read or "OK" } => false,
        { } message when IsGossip(message) => message.From == CityWithNews(each.At),
        _ => true,
    };

    var stock = FindFinalValue(sim);
    var title = $"You have {sold} tickets, and the shop ends up showing “{stock}”";
    var story = new Story(title)
        .Then("Paris → Tokyo: * (cut off)", "Tokyo never hears of Ann's purchase.")
        .Then($"Tokyo → Paris: {stock} at *", "The cities can talk again.");
    return Lifelines.Of(sim.Trace.Where(IsShown), title, new()
    {
        Stories = [story],
        Order = ["Ann", "Paris", "Oslo", "Tokyo", "Bob"],
        Places =
        [
            new("Ann", 0, 0), new("Paris", 1, 0), new("Oslo", 2, 0),
            new("Bob", 0, 2), new("Tokyo", 1, 2),
        ],
        MapTime = sim.Now,
        Verdict = "Each city keeps its own count, and when that count was written.",
    });
}

// ---- Round 2 and the majority store ----

/// <summary>The layout of round 2's picture.</summary>
var crashPicture = new LifelineOptions
{
    Order = ["Ann", "Paris", "Oslo", "Tokyo"],
    ColorOf = ColorOf,
};

/// <summary>The captions of each win in round 2, and what it teaches.</summary>
(Story, string)[] crashLessons =
[
    (new Story("Ann gets no ticket")
        .Then("* holds sold out*", "The seat is marked as sold.")
        .Harm("Ann times out", "The third “OK” never comes."),
        "A timeout doesn't undo a write, so the seat is now sold out and nobody has a ticket."),
    (new Story("Ann gets no ticket")
        .Harm("Ann times out", "The third response never comes."),
        "Two replicas are healthy, but nobody can buy until the third is replaced."),
];

/// <summary>Draws a sale of the last ticket on the majority store.</summary>
Diagram DrawSale(Simulation sim)
{
    var noMajority = new Story("Ann gets the ticket, and Bob times out",
            "Ann gets the ticket, and Bob times out without a majority")
        .Then("Oslo → Ann: OK")
        .Then("Ann gets the ticket", "Paris and Oslo are a majority, so Ann doesn't need Tokyo.")
        .Then("Bob → Paris: Read* (cut off)", "Bob can't reach a second replica.")
        .Then("Tokyo → Bob: 1 left*", "One response isn't enough, so he waits.")
        .Then("Bob 1 of 3 responses, needs 2");

    // Gossip that's lost after the buyers have left makes no difference to the sale.
    var saleEnd = sim.Trace.Events.LastOrDefault(each => each.Detail is Client.Done).At;
    var lostLater = sim.Trace.Events
        .Where(each => each is { Kind: TraceKind.Drop, Message.Request: 0 } && each.At > saleEnd)
        .Select(each => each.Message)
        .ToHashSet();
    return Lifelines.Of(sim.Trace.Where(each => !lostLater.Contains(each.Message)), sim.Outcome,
        new() { Stories = [noMajority], ColorOf = ColorOf });
}

// ---- The two worlds of the proof ----

/// <summary>Draws what Bob sees in the world without Ann's purchase, and in that with it.</summary>
Diagram DrawWorlds(Simulation a, Simulation b)
{
    var difference = ListInbox(a).SequenceEqual(ListInbox(b)) ? "the same" : "different";
    return CaseDiagram.Of(
        $"{b.Clients[^1].Name} receives {difference} messages in the two worlds",
        "The replicas show what they hold when the buyer asks.",
        DescribeWorld("World A: Ann doesn't buy", a),
        DescribeWorld("World B: Ann buys", b));
}

/// <summary>Lists the messages that reach the last buyer.</summary>
IEnumerable<(string From, object Body)> ListInbox(Simulation sim) =>
    from delivery in sim.Trace.Only(TraceKind.Deliver).Events
    where delivery.Node == sim.Clients[^1].Name
    select (delivery.Message!.From, delivery.Message.Body);

/// <summary>Shows Bob, his own replica and a distant one, at the moment when he asks.</summary>
DiagramCase DescribeWorld(string name, Simulation sim)
{
    var bob = sim.Clients[^1];
    var asksAt = sim.Trace.Events.FirstOrDefault(each => each.Node == bob.Name).At;
    var isSold = sim.Trace.Nodes.Any(city => FindValueAt(sim, city, asksAt) == "sold out");
    CaseValue Show(string stock) =>
        new(stock, ColorOf(stock)) { IsStale = isSold && stock == "1 left" };
    CaseBox Box(string city, double x) => new(city, x, 0, Show(FindValueAt(sim, city, asksAt)));

    var far = sim.Trace.Nodes.First(city => city != bob.Home);
    var lastGossip = sim.Trace.Events.LastOrDefault(each =>
        each.At <= asksAt && each.Message?.From == far && each.Message.To == bob.Home);
    var isCutOff = lastGossip is { Kind: TraceKind.Drop, Message: not null };
    CaseBox[] boxes =
    [
        Box(far, 0.2) with { Result = isCutOff ? "gossip is lost" : "" },
        Box(bob.Home, 0.8),
        new(bob.Name, 0.8, 1) { Result = bob.Result },
    ];
    var arrows =
        from response in ListInbox(sim)
        where response.Body is Copy && (response.From == far || response.From == bob.Home)
        select new CaseArrow(response.From, bob.Name, Show(((Copy)response.Body).Value));
    var brokenPromise = FindBrokenPromise(sim);
    return new(name, boxes, [.. arrows.DistinctBy(arrow => arrow.From)])
    {
        PartitionedRow = isCutOff ? 0 : null,
        IsFailure = brokenPromise is not null,
        Caption = brokenPromise ?? "Correct.",
    };
}

/// <summary>Says whether a world lacks availability or consistency, or returns null.</summary>
string? FindBrokenPromise(Simulation sim)
{
    var unanswered = sim.Clients
        .FirstOrDefault(buyer => buyer.Result is "times out" or "hasn't finished");
    if (unanswered is not null)
        return $"Not available: {unanswered.Name} has no answer.";
    return sim.Clients.Count(HasTicket) switch
    {
        0 => "Not consistent: nobody has bought the seat.",
        1 => null,
        _ => "Not consistent: Bob misses Ann's purchase.",
    };
}

// ---- Round 3 ----

/// <summary>What a win in round 3 teaches.</summary>
const string RaceLesson =
    "Both buyers read “1 left”, and nothing checked it again when they wrote.";

/// <summary>Draws round 3, with a bar for each read and each write.</summary>
Diagram DrawRace(Simulation sim) => DurationBars.Of(sim.Outcome, until: 350.Milliseconds,
    sim.Clients.SelectMany(buyer => ListCalls(sim, buyer)));

/// <summary>Lists a buyer's calls, each from its requests to the last awaited response.</summary>
IEnumerable<DurationBar> ListCalls(Simulation sim, Client buyer)
{
    var events = sim.Trace.Events.Where(each => each.Node == buyer.Name).ToList();
    var calls = events.Where(each => each.Kind == TraceKind.Send).GroupBy(send => send.At).ToList();
    var doneAt = events.FirstOrDefault(each => each.Detail is Client.Done, events[^1]).At;
    foreach (var (index, call) in calls.Index())
    {
        var isLast = index == calls.Count - 1;
        var movesOnAt = isLast ? doneAt : calls[index + 1].Key;
        var requests = call.Select(send => send.Message!.Request).ToHashSet();
        var responses = events
            .Where(each => each.Kind == TraceKind.Deliver && each.At <= movesOnAt)
            .Where(delivery => requests.Contains(delivery.Message!.Request))
            .ToList();
        var hasGivenUp = isLast && buyer.Result == "times out";
        var name = NameCall(call.First().Message!.Body, hasGivenUp ? [] : responses);

        // A delay of the buyer's own comes after the call, and isn't part of it.
        var waitsInVain = hasGivenUp || responses is []
            || events.Exists(each => each.Kind == TraceKind.Timeout && each.At == movesOnAt);
        var end = waitsInVain ? movesOnAt : responses[^1].At;
        var note = hasGivenUp ? "no majority" : "";
        yield return new($"{buyer.Name}, in {buyer.Home}", name, end, note)
        {
            From = call.Key,
            IsFault = isLast && buyer == sim.Clients[^1] && sim.Violation is not null,
        };
    }
}

/// <summary>Labels a call with what it writes, or with the newest value that it reads.</summary>
string NameCall(object request, List<TraceEvent> responses)
{
    var copies = responses.Select(response => response.Message!.Body).OfType<Copy>();
    var newest = copies.MaxBy(copy => copy.Version);
    return request switch
    {
        Copy copy => $"writes “{copy.Value}”",
        Read when newest is not null => $"reads “{newest.Value}”",
        Read => "reads",
        _ => $"sends {request}",
    };
}

// ---- Round 4 ----

/// <summary>The layout of round 4's picture.</summary>
var standbyPicture = new LifelineOptions
{
    OpensOnMap = true,
    Places = [new("Ann", 0, 0.5), new("Paris", 1, 0), new("Oslo", 1, 1), new("Bob", 2, 0.5)],
    Order = ["Oslo", "Ann", "Paris", "Bob"],
};

/// <summary>The captions of each attack in round 4, and what it teaches.</summary>
(Story, string)[] standbyLessons =
[
    (new Story("The seat is sold twice")
        .Then("Ann → Oslo: Claim*", "Ann takes Paris for dead, and Oslo sells her the seat.")
        .Harm("Bob → Paris: Claim*", "Paris is fine, and hasn't heard of that sale."),
        "Each database made a correct conditional write, but there were two of them."),
    (new Story("The seat is sold twice")
        .Then("Paris → Ann: yours", "Paris sells the seat to Ann.")
        .Harm("Bob → Oslo: Claim*", "Bob takes Paris for dead, and Oslo hasn't heard yet."),
        "That took two late messages. Can you do it with one?"),
    (new Story("Ann gets the ticket, and Bob is told*")
        .Then("Paris → Oslo: Claim(Ann)")
        .Then("Oslo → *: *", "Oslo already knows that the seat is Ann's."),
        "The standby gives the right answer whenever it has heard from Paris first."),
];

// ---- A whole sale ----

/// <summary>A finished sale, with every read and write that its users made.</summary>
record Sale(Simulation Sim, History History);

/// <summary>
/// Adds a shop that writes a lower ticket count every second, and customers who read it as often.
/// Each user's name starts with its city, as in “Oslo/3”. Returns the record of their calls.
/// </summary>
HistoryRecorder AddTraffic(
    Simulation sim, Func<Client, Task<string>> read, Func<Client, string, Task> write,
    string writerCity, int readersPerCity, int seconds)
{
    const int LatestReadMs = 650; // A later read's timeout would run into the next second.
    var recorder = new HistoryRecorder(sim);
    var cities = sim.Trace.Nodes;
    var shop = $"{writerCity}/shop";
    var ticketsLeft = 100;
    AddRepeater(sim, shop, writerCity, startMs: 101, seconds, app =>
    {
        var stock = $"{ticketsLeft--} left";
        return recorder.Record(shop, "write", "tickets", stock, () => write(app, stock));
    });
    foreach (var number in Enumerable.Range(0, readersPerCity * cities.Count))
    {
        var city = cities[(number + 1) % cities.Count];
        var name = $"{city}/{number}";

        // Each city's first customer reads on the second, and so just as the partition heals.
        var readsOnTheSecond = number < cities.Count;
        AddRepeater(sim, name, city, startMs: 1000, seconds, async app =>
        {
            if (!readsOnTheSecond)
                await app.Delay(app.Random.Next(LatestReadMs).Milliseconds);
            await recorder.Record(name, "read", "tickets", null, () => read(app));
        });
    }
    return recorder;
}

/// <summary>Adds a user who makes a request once per second, until the sale ends.</summary>
void AddRepeater(
    Simulation sim, string name, string city, int startMs, int seconds, Func<Client, Task> request)
{
    sim.AddUser(name, city, startMs.Milliseconds, async app =>
    {
        while (app.Now < seconds.Seconds)
        {
            var nextSecond = app.Delay(1.Seconds);
            try
            {
                await request(app);
            }
            catch (TimeoutException)
            {
                // The recorder has noted it.
            }
            await nextSecond;
        }
        return "";
    });
}

/// <summary>Returns the city of the user who made a request in a sale.</summary>
string CityOf(Operation request) => request.Process.Split('/')[0];

/// <summary>Returns the percentage of requests that got no successful response.</summary>
double PercentFailed(IEnumerable<Operation> requests) =>
    100.0 * requests.Count(request => request.Outcome != Outcome.Ok) / requests.Count();

/// <summary>Charts the percentage of requests that fail in each second, as steps.</summary>
Series ChartFailures(string name, IEnumerable<Operation> requests)
{
    List<(double, double)> steps = [];
    foreach (var second in requests.GroupBy(request => (int)request.InvokedAt.TotalSeconds))
    {
        steps.Add((second.Key, PercentFailed(second)));
        steps.Add((second.Key + 1, PercentFailed(second)));
    }
    return new(name, steps) { Color = Palette.Harm };
}

/// <summary>Charts how far behind each second's stalest read is.</summary>
Series ChartStaleness(History history)
{
    var points = Staleness.Of(history)
        .GroupBy(each => (int)each.Read.InvokedAt.TotalSeconds)
        .Select(second => second.Reverse().MaxBy(each => each.TimeBehind)!)
        .Select(each => (each.Read.InvokedAt.TotalSeconds, each.TimeBehind.TotalSeconds));
    return new("stale", [.. points]) { Color = Palette.Waiting };
}

/// <summary>Charts one store's failed requests, overall and in one city, and stale reads.</summary>
DashboardRun DescribeSale(string name, Sale sale, string city)
{
    var requests = sale.History.Operations;
    var overall = ChartFailures("all cities", requests) with { IsArea = true };
    var local = ChartFailures(city, requests.Where(request => CityOf(request) == city));
    var staleness = ChartStaleness(sale.History);
    var (stalestAt, stalest) = staleness.Points.DefaultIfEmpty().MaxBy(point => point.Y);
    var (failsAt, fails) = overall.Points.MaxBy(point => point.Y);
    var failsLocally = local.Points.Max(point => point.Y);
    return new(name,
        (new("failed requests", "percent") { Covers = [0, 100] }, [overall, local]),
        (new("stalest read", "seconds"), [staleness]))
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

/// <summary>Charts a sale on each store, and singles out the city that suffers most.</summary>
Picture CompareSales(Sale ap, Sale cp)
{
    var requests = ap.History.Operations.Concat(cp.History.Operations);
    var city = requests.GroupBy(CityOf).MaxBy(PercentFailed)!.Key;
    var onlyCpFails = PercentFailed(ap.History.Operations) == 0 && PercentFailed(requests) > 0;
    var title = onlyCpFails
        ? $"The AP store always answers, but the CP store fails in {city}"
        : "Failed requests and stale reads in the two stores";
    return DashboardChart.OfRuns(title, new("time", "s"),
        DescribeSale("AP store", ap, city), DescribeSale("CP store", cp, city));
}

// ---- The bank account in Going deeper ----

/// <summary>Makes a table of each store's withdrawals and final balance.</summary>
object[] CompareBooks(Simulation ap, Simulation cp) =>
[
    new { Store = "AP", ap.Outcome, Balance = FindFinalValue(ap) },
    new { Store = "CP", cp.Outcome, Balance = FindFinalValue(cp) },
];

/// <summary>Draws two withdrawals from one account, frame by frame.</summary>
Diagram DrawAccount(Simulation sim)
{
    var lostUpdate = new Story("*")
        .Then("Paris → Ann: €100 at *", "Ann's ATM reads the balance.", "Before the withdrawals")
        .Then("Paris → Tokyo: * (cut off)")
        .Then("Oslo holds *", "Oslo hears of it, but Tokyo can't be told.", "Ann gets her money")
        .Then("Tokyo → Bob: €100 at *")
        .Then("Bob gets * euros", "His ATM goes by Tokyo's balance, which lacks Ann's withdrawal.")
        .Harm("Paris holds *",
            "Gossip carries balances, not withdrawals, so Ann's goes unrecorded.",
            "Reconnected, the later write wins");
    var firstBalance = FindValue(sim, sim.Trace.States[0].State.Value);
    var title = $"{sim.Outcome}. The balance goes from {firstBalance} to {FindFinalValue(sim)}";
    return Storyboard.WithStories(sim.Trace, title, [lostUpdate],
        colorOf: label => FindValue(sim, label) switch { "€100" => 0, "€20" => 1, _ => 3 });
}
