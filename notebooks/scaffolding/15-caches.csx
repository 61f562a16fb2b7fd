using Microsoft.Extensions.Caching.Hybrid;
using Microsoft.Extensions.Caching.Memory;

/// <summary>A book's price.</summary>
record Price(int Euros)
{
    public override string ToString() => $"{Euros} EUR";
}

/// <summary>A database that holds the price of one book, which starts at 20 EUR.</summary>
void Database(Service db)
{
    var held = new Price(20);
    db.Map((GetPrice query) => held);
    db.Map((SetPrice change) => { held = new Price(change.Euros); });
    db.Show(() => NodeState.Replica($"{held}"));
}

/// <summary>
/// Makes a query take 100 ms, and a server's other calls 10 ms. Users reach their server at once,
/// except for Ann, whose request and response would otherwise share one line in the pictures.
/// </summary>
DeliveryDecision? DelayCalls(Message message) => message switch
{
    { To: "Database", Body: GetPrice } => DeliveryDecision.Delay(50.Milliseconds),
    { From: "Database", Body: Price } => DeliveryDecision.Delay(50.Milliseconds),
    { To: "Database" or "Redis" } => DeliveryDecision.Delay(5.Milliseconds),
    { From: "Database" or "Redis" } => DeliveryDecision.Delay(5.Milliseconds),
    { From: "Ann" } or { To: "Ann" } => DeliveryDecision.Delay(1.Milliseconds),
    _ => null,
};

/// <summary>Creates a simulation with the shop's database and its latencies.</summary>
Simulation CreateShop()
{
    var sim = new Simulation(seed: 1, latency: TimeSpan.Zero, timeout: 1.Seconds);
    sim.Network.Install(DelayCalls);
    sim.AddDurableService("Database", Database);
    return sim;
}

/// <summary>Tells the pictures a cache's newest entry, and the key for new requests.</summary>
NodeState DescribeCache(MemoryCache cache, int? version = null, string? newestKey = null)
{
    newestKey ??= cache.Keys.Max(key => $"{key}") ?? "dune";
    var state = NodeState.Replica(cache.Get(newestKey)?.ToString());
    if (newestKey != "dune")
        state = state with { Role = newestKey };
    return version is null ? state : state with { Variable = $"looks up dune:v{version}" };
}

/// <summary>Tells the pictures a cache's newest entry.</summary>
NodeState DescribeCache(HybridCache cache) =>
    NodeState.Replica(cache.Entries<Price>().Values.LastOrDefault()?.ToString());

/// <summary>Says whether a customer's page differed from the database at that moment.</summary>
bool SawStalePrice(Client customer)
{
    var trace = customer.Simulation.Trace;
    var seenAt = trace.Events.LastOrDefault(e => e.Node == customer.Name).At;
    var held = trace.States.LastOrDefault(s => s.Node == "Database" && s.At <= seenAt);
    var hasPage = customer.IsFinished && customer.IsServed is true;
    return hasPage && customer.Result != $"sees {held.State.Value}";
}

/// <summary>Opens the product page, and returns a result such as "sees 20 EUR".</summary>
async Task<string> OpenPage(Caller user, string server = "Server") =>
    $"sees {await user.Call<Price>(server, new GetPrice(), 2.Seconds)}";

/// <summary>Saves a new price through a web server.</summary>
async Task<string> ChangePrice(Caller user, int euros, string server = "Server")
{
    await user.Call(server, new SetPrice(euros), 2.Seconds);
    return $"sets {euros} EUR";
}

/// <summary>Names a run's outcome by the page that Ann got.</summary>
void ShowOutcome(ControlPanel ui, Simulation sim, OutcomeKind ifFresh)
{
    var ann = sim.Clients.Single(client => client.Name == "Ann");
    if (ann.IsServed is false)
        ui.Outcome("no page", OutcomeKind.Refused);
    else if (SawStalePrice(ann))
        ui.Outcome("stale", OutcomeKind.Harm);
    else
        ui.Outcome("not stale", ifFresh);
}

/// <summary>Gives a bar that shows the old price one color, and any other bar a second.</summary>
int ColorOfPrice(string label) => label.Contains("20 EUR") ? 0 : 1;

/// <summary>The captions for each way in which Maya's change and Bob's fill can overlap.</summary>
Story[] noonStories =
[
    new Story("*Ann sees 20 EUR", "Bob's fill overwrites the new price, so Ann sees 20 EUR")
        .Then("Server holds 25 EUR")
        .Then("Server holds 20 EUR"),
    new Story("*Ann sees 20 EUR", "Bob's fill lands after Maya's removal, so Ann sees 20 EUR")
        .Then("Server → Maya: OK", "Maya has nothing to remove, because the cache is empty.")
        .Then("Database → Server: 20 EUR", "Bob's query returns, and fills in the old price.")
        .Then("Server holds 20 EUR")
        .Harm("Server → Ann: 20 EUR", "Ann hits the cache, because nothing has removed 20 EUR."),
    new Story("*Ann sees 25 EUR", "Maya removes the cached price, so Ann sees 25 EUR")
        .Then("Database → Server: 20 EUR", "Bob's query fills the cache.")
        .Then("Server holds 20 EUR")
        .Then("Server holds nothing")
        .Then("Server → Maya: OK", "Maya has removed 20 EUR.")
        .Then("Database → Server: 25 EUR", "Ann misses the cache, so she loads the new price."),
    new Story("*Ann sees 25 EUR", "The stale price lands under the old key, so Ann sees 25 EUR")
        .Then("Server → Maya: OK", "New requests now use dune:v2.")
        .Then("Database → Server: 20 EUR", "Bob fills dune:v1, the key that he started with.")
        .Then("Server holds *dune:v1*")
        .Then("Database → Server: 25 EUR", "Ann misses dune:v2, so she loads the new price."),
];

/// <summary>Draws the messages of a price change, and marks the gap on Bob's line.</summary>
Diagram DrawNoon(Simulation sim, Story[]? stories = null)
{
    var bobsLoad = sim.Trace.Where(e => e.Node == "Bob" && e.Message?.Body is GetPrice or Price);
    LifelinePeriod[] gaps = bobsLoad.Events is [var first, .., var last]
        ? [new("Bob", first.At, last.At, "gap")]
        : [];
    string[] order = sim.Trace.Names.Contains("Redis")
        ? ["Ann", "Bob", "Server B", "Database", "Redis", "Server A", "Maya"]
        : ["Ann", "Bob", "Maya", "Server", "Database"];
    var oldVersion = sim.Trace.States.FirstOrDefault(change => change.Node == "Redis")?.State.Value;
    return Lifelines.Of(sim.Trace.Where(e => e.Kind != TraceKind.Note), sim.Outcome, new()
    {
        Stories = stories ?? noonStories,
        ColorOf = label => label == oldVersion ? 0 : ColorOfPrice(label),
        Order = [.. order.Intersect(sim.Trace.Names)],
        Periods = gaps,
    });
}

/// <summary>Runs Bob's visit, Maya's price change and, four minutes later, Ann's visit.</summary>
Simulation RunNoon(Action<Service> webServer, int mayaStartsAtMs)
{
    var sim = CreateShop();
    sim.AddService("Server", webServer);
    sim.AddUser("Bob", bob => OpenPage(bob));
    sim.AddUser("Maya", after: mayaStartsAtMs.Milliseconds, maya => ChangePrice(maya, euros: 25));
    var ann = sim.AddUser("Ann", after: 4.Minutes, ann => OpenPage(ann));
    sim.Never("Ann sees a stale price", () => SawStalePrice(ann));
    sim.Eventually("Ann gets a page", () => ann.IsServed is true);
    sim.Run();
    return sim;
}

/// <summary>
/// The opening game. Bob's visit finds the cache empty, and Ann's comes after Maya's change. On a
/// busy day, the commit is slow, Cleo reads during it, and Ann comes at once, so a short TTL is no
/// fix.
/// </summary>
void RunPriceChange(Simulation sim, Action<Service> webServer, bool isBusy = false)
{
    var newEuros = isBusy ? 32 : 25;
    var queries = 0;
    TimeSpan? committedAt = null;
    sim.Network.Options = new() { Latency = 10.Milliseconds };
    sim.AddService("Server", webServer);
    sim.AddDurableService("Database", db =>
    {
        var held = new Price(20);
        db.Map((GetPrice query) =>
        {
            queries++;
            return held;
        });
        db.Map(async (SetPrice change) =>
        {
            if (isBusy)
                await db.Delay(50.Milliseconds);
            held = new Price(change.Euros);
            committedAt ??= sim.Now;
        });
        db.Show(() => NodeState.Replica($"{held}"));
    });
    sim.AddUser("Bob", bob => OpenPage(bob));
    var maya = sim.AddUser("Maya", after: 100.Milliseconds, maya => ChangePrice(maya, newEuros));
    if (isBusy)
        sim.AddUser("Cleo", after: 130.Milliseconds, cleo => OpenPage(cleo));

    // Even an error ends the change, if the server itself sends it after the commit.
    bool EndsChange(TraceEvent e) =>
        e is { Kind: TraceKind.Send, Message: { From: "Server", To: "Maya" } response }
        && response.Body is not Refusal { InjectedBy: not null }
        && e.At >= committedAt;

    var isStale = false;
    var isCacheUseless = false;
    TimeSpan[] pauses = isBusy ? [0.Seconds, 0.Seconds, 1.Seconds] : [0.Seconds];
    var ann = sim.AddUser("Ann", after: isBusy ? 300.Milliseconds : 4.Minutes, async ann =>
    {
        var page = "";
        foreach (var (visit, pause) in pauses.Index())
        {
            if (pause > TimeSpan.Zero)
                await ann.Delay(pause);
            var isChangeOver = maya.IsServed is true || sim.Trace.Events.Any(EndsChange);
            var queriesBefore = queries;
            page = await OpenPage(ann);
            isStale |= isChangeOver && page != $"sees {newEuros} EUR";
            isCacheUseless |= visit == 1 && queries > queriesBefore;
        }
        return page;
    });
    bool HasFault() => sim.Faults.Schedule.Faults.Count > 0;
    sim.Never("Ann sees the old price", () => isStale);
    sim.Never("the cache saves no query", () => isCacheUseless && !HasFault());
    sim.Eventually("Ann sees the new price",
        () => ann.Result == $"sees {newEuros} EUR" || HasFault());
    sim.RunFor(isBusy ? 10.Seconds : 4.Minutes + 10.Seconds);
}

/// <summary>
/// Maya changes the price on server A. However her request ends, server B must then show the
/// price that the database has.
/// </summary>
void RunSharedChange(Simulation sim, Action<Simulation> addServers)
{
    sim.Network.Options = new() { Latency = 10.Milliseconds };
    sim.AddDurableService("Database", Database);
    addServers(sim);
    sim.AddUser("Bob", bob => OpenPage(bob, "Server B"));
    var maya = sim.AddUser("Maya", after: 100.Milliseconds,
        maya => ChangePrice(maya, euros: 32, "Server A"));
    var isStale = false;
    var isCacheUseless = false;

    int CountQueries() => sim.Trace.Events.Count(e => e.Message is { To: "Database" });

    async Task<string> Visit(Client customer)
    {
        var isChanged = sim.StateOf<string>("Database") == "32 EUR" && maya.IsFinished;
        var page = await OpenPage(customer, "Server B");
        isStale |= isChanged && page != "sees 32 EUR";
        return page;
    }

    // Cleo comes after any expiry, and a write that is very late can land between her and Ann.
    sim.AddUser("Dan", after: 3.Seconds, Visit);
    sim.AddUser("Cleo", after: 1.Hours, Visit);
    var ann = sim.AddUser("Ann", after: 1.Hours + 2.Seconds, async ann =>
    {
        var queriesBefore = CountQueries();
        var page = await Visit(ann);
        isCacheUseless = CountQueries() > queriesBefore;
        return page;
    });
    bool HasFault() => sim.Faults.Schedule.Faults.Count > 0;
    sim.Never("a customer sees a stale price", () => isStale);
    sim.Never("the cache saves no query", () => isCacheUseless && !HasFault());
    sim.Eventually("Ann sees the new price", () => ann.Result == "sees 32 EUR" || HasFault());
    sim.RunFor(2.Hours);
}

/// <summary>The goal, the moves and the lessons of the opening game.</summary>
AttackOptions CreateGame(Action<Service> webServer) => new()
{
    Goal = "Let Maya save 25 EUR, and still show Ann 20 EUR four minutes later.",
    Faults = [FaultKind.Delay],
    OnlyShortDelays = true,
    OneFaultAtATime = true,
    Spared = ["Ann", "Bob", "Maya"],
    OtherScenario = sim => RunPriceChange(sim, webServer, isBusy: true),
    Picture = new()
    {
        Order = ["Ann", "Bob", "Maya", "Server", "Database"],
        ColorOf = ColorOfPrice,
    },
    Lessons =
    [
        (new Story("Ann sees the old price")
            .Then("Server → Maya: OK", "Maya removes nothing, because the cache is empty.")
            .Then("Server holds 20 EUR", "Bob's query returns, and fills in the old price.")
            .Harm("Server → Ann: 20 EUR", "Ann gets it from the cache."),
            "The old price was on its way to the cache, where Maya couldn't reach it."),
        (new Story("*Ann sees 25 EUR")
            .Then("Server → Maya: OK")
            .Then("Server → Bob: 25 EUR", "Bob's query was late, so it read the new price."),
            "That query hadn't read anything yet. Which message carries the old price?"),
        (new Story("*Ann sees 25 EUR")
            .Then("Server holds 20 EUR", "Bob fills the cache.")
            .Then("Server holds nothing", "Maya removes that entry.")
            .Then("Server → Ann: 25 EUR"),
            "Maya removes whatever is in the cache. Can the old price get there after her?"),
    ],
};

/// <summary>The captions for each moment at which Cleo can open the page.</summary>
Story[] poisonStories =
[
    new Story("*Ann sees 20 EUR")
        .Then("Server → Maya: OK", "New requests now use dune:v2.")
        .Then("Cleo → Server: *", "Cleo misses dune:v2, and joins Bob's old query.")
        .Harm("Server → Cleo: 20 EUR", "Her request stores Bob's 20 EUR under dune:v2."),
    new Story("*Ann sees 25 EUR")
        .Then("Server → Cleo: 20 EUR", "Cleo came before the key changed, so she fills dune:v1."),
    new Story("*Ann sees 25 EUR")
        .Then("Server → Cleo: 25 EUR", "Cleo's own query fills dune:v2."),
];

/// <summary>The lesson of the game in which you poison the versioned key.</summary>
var poisonLesson = "The new key holds the old price.";

/// <summary>Draws the first second of a run with Cleo's visit.</summary>
Diagram DrawVisit(Simulation sim, int cleoAtMs, bool stampedes)
{
    var ann = sim.Clients.Single(client => client.Name == "Ann");
    var title = $"Cleo comes at {cleoAtMs} ms, and four minutes later Ann {ann.Result}";
    var subtitle = stampedes
        ? "But no two requests share a query any more."
        : "The server's bars show its newest cache entry, and the key for new requests.";
    var trace = sim.Trace.Between(0.Seconds, 1.Seconds).Where(e => e.Kind != TraceKind.Note);
    string[] lines = ["Bob", "Cleo", "Maya", "Server", "Database"];
    return Lifelines.Of(trace.Among(lines), title, new()
    {
        Stories = poisonStories,
        Verdict = subtitle,
        Order = lines,
        ColorOf = ColorOfPrice,
    });
}
