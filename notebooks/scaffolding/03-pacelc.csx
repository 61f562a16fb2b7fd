var rtt = RoundTrips.IbmCloud2024;
string[] cities = ["Frankfurt", "Washington DC", "Tokyo"]; // The map also has London and Sydney.

record Read;
record Copy(string Value, int Version)
{
    public override string ToString() => $"{Value} v{Version}";
}

void AddReplicas(Simulation sim, Action<Service> replica)
{
    foreach (var city in cities)
        sim.AddDurableService(city, replica);
}

void PlaceOnMap(Simulation sim, double jitter = 0, string[]? places = null)
{
    places ??= cities;
    foreach (var from in places)
    {
        foreach (var to in places)
            sim.Network.Link(from, to).Options = new() { Latency = rtt.OneWay(from, to, jitter) };
    }
}

Simulation BuildShop(Action<Service> replica)
{
    var sim = new Simulation(seed: 1, latency: 1.Milliseconds, timeout: 1.Seconds);
    AddReplicas(sim, replica);
    PlaceOnMap(sim);
    return sim;
}

// A caller is as far from each replica as its own city is.
Client AddCaller(Simulation sim, string name, string home, Func<Client, Task<string>> script)
{
    var user = sim.AddUser(name, at: home, script);
    foreach (var city in cities)
    {
        sim.Network.Link(name, city).Options = sim.Network.Link(home, city).Options;
        sim.Network.Link(city, name).Options = sim.Network.Link(city, home).Options;
    }
    return user;
}

const string IsTold = "is told “Frozen”";
const string Approves = "approves the order";
const string Refuses = "refuses the order";

string Decide(string status) => status switch
{
    "active" => Approves,
    "frozen" => Refuses,
    _ => $"sees “{status}”",
};

// Ann freezes the card in Frankfurt. Once her call is over, the thief waits and then pays.
void AddFreezeThenPay(
    Simulation sim, Func<Client, Task> freeze, Func<Client, Task<Copy>> check,
    string city = "Tokyo", int afterMs = 10)
{
    var freezeIsOver = new TaskCompletionSource();
    AddCaller(sim, "Ann", "Frankfurt", async app =>
    {
        try { await freeze(app); }
        finally { freezeIsOver.SetResult(); }
        return IsTold;
    });
    AddCaller(sim, "Checkout", city, async app =>
    {
        await freezeIsOver.Task;
        await app.Delay(afterMs.Milliseconds);
        var card = await check(app);
        return Decide(card.Value);
    });
}

string? ResultOf(Simulation sim, string name) => sim.Clients.First(app => app.Name == name).Result;

bool IsRobbed(Simulation sim) =>
    ResultOf(sim, "Ann") == IsTold && ResultOf(sim, "Checkout") == Approves;

// A request may fail unless all the faults strike one replica. An isolated city takes its
// customers with it.
bool MayFail(Simulation sim)
{
    var faults = sim.Faults.Schedule.Faults.Select(scheduled => scheduled.Fault).ToList();
    var struck = faults.SelectMany(fault => fault.Nodes.Concat(fault.Others)).Intersect(cities);
    return struck.Count() > 1 || faults.Exists(fault => fault.Kind is FaultKind.Isolate);
}

// In every round, a design must keep serving without any one replica.
void RequireService(Simulation sim)
{
    foreach (var app in sim.Clients)
    {
        var name = app.Name == "Checkout" ? "The checkout" : app.Name;
        sim.Never($"{name} gets an error",
            () => app is { IsFinished: true, IsServed: false } && !MayFail(sim));
    }
    sim.Eventually("everyone gets an answer",
        () => sim.Clients.All(app => app.IsFinished) || MayFail(sim));
}

// Refusing every card would stop the thief too, so Ann also shops on a day without a freeze.
void AddAnnsOwnPurchase(Simulation sim, Func<Client, Task<Copy>> check)
{
    var checkout = AddCaller(sim, "Checkout", "Frankfurt",
        async app => Decide((await check(app)).Value));
    sim.Eventually("an active card is approved", () => checkout.Result == Approves || MayFail(sim));
}

LifelinePeriod WaitOf(Client app)
{
    var own = app.Simulation.Trace.Events.Where(e => e.Node == app.Name);
    var start = own.FirstOrDefault(e => e.Kind is TraceKind.Send).At;
    var end = own.FirstOrDefault(e => e.Detail is Client.Done, own.LastOrDefault()).At;
    return new(app.Name, start, end, $"waits {(end - start).TotalMilliseconds:F0} ms");
}

// Lists the requests whose response came before the caller had moved on.
HashSet<long> FindAwaited(Trace trace)
{
    bool IsAwaited(TraceEvent response)
    {
        var askedAt = trace.Events.First(e => e.Message?.Request == response.Message!.Request).At;
        var nextStep = trace.Events.FirstOrDefault(e => e.Node == response.Node && e.At > askedAt
            && (e.Kind is TraceKind.Send || e.Detail is Client.Done));
        return response.At <= nextStep.At;
    }
    var responses = trace.Only(TraceKind.Deliver).Events.Where(e => !cities.Contains(e.Node));
    return [.. responses.Where(IsAwaited).Select(e => e.Message!.Request)];
}

int ColorOf(string copy) => copy.StartsWith("active") ? 0 : 1;

// The cities stand from west to east, with Ann and the checkout beside their own.
MapPlace[] PlaceCallers(string checkoutCity)
{
    string[] rows = ["Washington DC", "Frankfurt", "Tokyo"];
    return
    [
        new("Ann", Column: 0, Row: 1),
        .. rows.Select((city, row) => new MapPlace(city, Column: 1, row)),
        new("Checkout", Column: 2, Row: Array.IndexOf(rows, checkoutCity)),
    ];
}

// Draws a run to scale, with the writes and the responses that the callers waited for.
Diagram Draw(
    Simulation sim, string title, Story[] stories, TimeSpan until,
    Func<Message, bool>? hide = null, string[]? order = null, string? checkoutCity = null)
{
    var waits = sim.Clients.Where(app => app.Home != "").Select(WaitOf).ToList();
    var awaited = FindAwaited(sim.Trace);
    bool IsWrite(Message message) => message.Body is not Read && cities.Contains(message.To);
    bool IsShown(Message message) =>
        hide?.Invoke(message) != true && (IsWrite(message) || awaited.Contains(message.Request));
    bool IsIgnored(TraceEvent delivery) => delivery.Message is { From: "Ann", Body: Copy }
        && !sim.Trace.States.Any(change => change.Cause == delivery.Id);

    var trace = sim.Trace.Since(waits.Min(wait => wait.From))
        .Where(e => e.Kind is not TraceKind.Timeout && e.Detail is not Client.Done)
        .Where(e => e.Message is null || IsShown(e.Message));
    return Lifelines.Of(trace, title, new()
    {
        Stories = stories,
        OpensOnMap = checkoutCity is not null,
        // Two checkouts need another arrangement, which the map finds.
        Places = trace.Names.Contains("Second try") ? [] : PlaceCallers(checkoutCity ?? "Tokyo"),
        Order = order ?? ["Ann", .. cities],
        ToScale = true,
        Until = waits.Select(wait => wait.To).Append(until).Max(),
        Periods = waits,
        ColorOf = ColorOf,
        Routine = message => message.Body is Read,
        Ignored = delivery => IsIgnored(delivery) ? "not newer" : null,
    });
}
