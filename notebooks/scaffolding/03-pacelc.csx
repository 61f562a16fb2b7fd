// ---- The shop ----

/// <summary>Round trips that were measured between real data centers.</summary>
var rtt = RoundTrips.IbmCloud2024;

/// <summary>The cities that have a replica. The map also has London and Sydney.</summary>
string[] cities = ["Frankfurt", "Washington DC", "Tokyo"];

/// <summary>Asks a replica for its copy.</summary>
record Read;

/// <summary>The card's status, with a version. Sending one to a replica is a write.</summary>
record Copy(string Value, int Version)
{
    public override string ToString() => $"{Value} v{Version}";
}

/// <summary>Runs the same replica in each of the cities.</summary>
void AddReplicas(Simulation sim, Action<Service> replica)
{
    foreach (var city in cities)
        sim.AddDurableService(city, replica);
}

/// <summary>Gives the links between cities their measured latency, which jitter varies.</summary>
void PlaceOnMap(Simulation sim, double jitter = 0, string[]? places = null)
{
    places ??= cities;
    foreach (var from in places)
    {
        foreach (var to in places)
            sim.Network.Link(from, to).Options = new() { Latency = rtt.OneWay(from, to, jitter) };
    }
}

/// <summary>Creates a simulation with a replica in each city, at the real distances.</summary>
Simulation BuildShop(Action<Service> replica)
{
    var sim = new Simulation(seed: 1, latency: 1.Milliseconds, timeout: 1.Seconds);
    AddReplicas(sim, replica);
    PlaceOnMap(sim);
    return sim;
}

/// <summary>Adds a user who is as far from each replica as the home city is.</summary>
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

/// <summary>Ann's result once her freeze has completed.</summary>
const string IsTold = "is told “Frozen”";

/// <summary>A checkout's result if it finds the card active.</summary>
const string Approves = "approves the order";

/// <summary>A checkout's result if it finds the card frozen.</summary>
const string Refuses = "refuses the order";

/// <summary>Returns what a checkout does with the status that it has read.</summary>
string Decide(string status) => status switch
{
    "active" => Approves,
    "frozen" => Refuses,
    _ => $"sees “{status}”",
};

/// <summary>Ann freezes the card. Once her call is over, the thief waits and then pays.</summary>
void AddFreezeThenPay(
    Simulation sim, Func<Client, Task> freeze, Func<Client, Task<Copy>> check,
    string city = "Tokyo", int afterMs = 10)
{
    var freezeIsOver = new TaskCompletionSource();
    AddCaller(sim, "Ann", "Frankfurt", async app =>
    {
        try
        {
            await freeze(app);
        }
        finally
        {
            freezeIsOver.SetResult();
        }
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

// ---- Rules that the rounds share ----

/// <summary>Returns how the user with this name has ended.</summary>
string? ResultOf(Simulation sim, string name) => sim.Clients.First(app => app.Name == name).Result;

/// <summary>Returns whether the thief's order is approved although Ann is told “Frozen”.</summary>
bool IsRobbed(Simulation sim) =>
    ResultOf(sim, "Ann") == IsTold && ResultOf(sim, "Checkout") == Approves;

/// <summary>
/// Returns whether the run's faults excuse an error, because they strike several replicas, or
/// isolate a city along with its customers.
/// </summary>
bool MayFail(Simulation sim)
{
    var faults = sim.Faults.Schedule.Faults.Select(scheduled => scheduled.Fault).ToList();
    var struck = faults.SelectMany(fault => fault.Nodes.Concat(fault.Others)).Intersect(cities);
    return struck.Count() > 1 || faults.Exists(fault => fault.Kind is FaultKind.Isolate);
}

/// <summary>Adds the rule that a design keeps serving without any one replica.</summary>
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

/// <summary>Lets Ann shop with an active card, so that refusing every card is no fix.</summary>
void AddAnnsOwnPurchase(Simulation sim, Func<Client, Task<Copy>> check)
{
    var checkout = AddCaller(sim, "Checkout", "Frankfurt",
        async app => Decide((await check(app)).Value));
    sim.Eventually("an active card is approved", () => checkout.Result == Approves || MayFail(sim));
}

// ---- Drawing ----

/// <summary>Finds the time from a user's first request to its result.</summary>
LifelinePeriod WaitOf(Client app)
{
    var own = app.Simulation.Trace.Events.Where(each => each.Node == app.Name);
    var start = own.FirstOrDefault(each => each.Kind is TraceKind.Send).At;
    var end = own.FirstOrDefault(each => each.Detail is Client.Done, own.LastOrDefault()).At;
    return new(app.Name, start, end, $"waits {(end - start).TotalMilliseconds:F0} ms");
}

/// <summary>Lists the requests whose response came before the caller had moved on.</summary>
HashSet<long> FindAwaited(Trace trace)
{
    bool IsAwaited(TraceEvent response)
    {
        var id = response.Message!.Request;
        var request = trace.Events.First(each => each.Message?.Request == id);
        var nextStep = trace.Events
            .Where(each => each.Node == response.Node && each.At > request.At)
            .FirstOrDefault(each => each.Kind is TraceKind.Send || each.Detail is Client.Done);
        return response.At <= nextStep.At;
    }

    var responses = trace.Only(TraceKind.Deliver).Events.Where(each => !cities.Contains(each.Node));
    return [.. responses.Where(IsAwaited).Select(response => response.Message!.Request)];
}

/// <summary>Gives an active card one color in the pictures, and a frozen card another.</summary>
int ColorOf(string copy) => copy.StartsWith("active") ? 0 : 1;

/// <summary>Lays out the cities from west to east, with each caller beside its own.</summary>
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

/// <summary>Draws a run to scale, with the writes and the responses that were awaited.</summary>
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
        .Where(each => each.Kind is not TraceKind.Timeout && each.Detail is not Client.Done)
        .Where(each => each.Message is null || IsShown(each.Message));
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

/// <summary>How a verdict draws the run that breaks a fix.</summary>
var verdictOptions = new AttackOptions { Picture = new() { ColorOf = ColorOf } };

// ---- Round 1 ----

/// <summary>Returns how many milliseconds Ann's freeze needs to reach a city.</summary>
double LagMs(string city) => Math.Ceiling(rtt.Between("Frankfurt", city).TotalMilliseconds / 2);

/// <summary>Says why a thief in this city has won round 1.</summary>
string ExplainRace(string city) =>
    $"The freeze needs {LagMs(city)} ms to reach {city}, and you were faster.";

/// <summary>Draws round 1, with the checkout in the given city.</summary>
Diagram DrawRace(Simulation sim, string city)
{
    var title = IsRobbed(sim) ? "Your order is approved" : "Your order is refused";
    Story[] stories =
    [
        new Story(title).Harm($"{city} → Checkout: active", $"{city} hasn't heard yet."),
        new Story(title)
            .Then("Tokyo holds frozen", $"The freeze reaches Tokyo after {LagMs("Tokyo")} ms.")
            .Then($"{city} → Checkout: frozen", $"{city} already knows."),
        new Story(title).Then($"{city} → Checkout: frozen", $"{city} already knows."),
    ];
    return Draw(sim, title, stories, until: 170.Milliseconds, checkoutCity: city);
}

// ---- Round 2 ----

/// <summary>The layout of round 2's picture.</summary>
var cardPicture = new LifelineOptions
{
    OpensOnMap = true,
    Places = PlaceCallers(checkoutCity: "Tokyo"),
    Order = ["Ann", .. cities],
    ColorOf = ColorOf,
    Hide = message => message.Body is Read,
};

/// <summary>The captions of each attack in round 2, and what it teaches.</summary>
(Story, string)[] cardLessons =
[
    (new Story("Ann gets an error", title: "Ann gets an error, and your order is approved")
        .Then("Ann times out*", "She needs one more response.")
        .Harm("Checkout approves*", "It heard only “active”."),
        "Ann can't tell whether her card is frozen, and the checkout missed the freeze."),
    (new Story("Ann gets an error").Then("Ann times out*", "She needs one more response."),
        "Ann can't tell whether her card is frozen."),
    (new Story("The checkout gets an error")
        .Then("Checkout times out*", "It needs one more response."),
        "Now it's the read that can't do without any replica."),
    (new Story("*order is approved")
        .Then("Ann is told*", "Ann's write has completed.")
        .Harm("Checkout approves*", "It heard only “active”."),
        "Ann and the checkout listened to different replicas."),
    (new Story("*Checkout refuses the order")
        .Then("* crashes*")
        .Then("Tokyo → Ann: OK")
        .Then("Ann is told*", "Ann has all the responses that she needs."),
        "That crash came too late. Try the circle on one of the freeze's arrows."),
];

// ---- Round 3 ----

/// <summary>The title of a win in round 3.</summary>
const string GoesBackward = "The card is frozen, and then it's active again";

/// <summary>What a win in round 3 teaches.</summary>
const string TriesLesson = "The second try missed a write that the first had already seen.";

/// <summary>Says how the two tries ended, for a picture's title and the game's outcome.</summary>
(string Title, string Label, OutcomeKind Kind) JudgeTries(Simulation sim) =>
    (ResultOf(sim, "First try"), ResultOf(sim, "Second try")) switch
    {
        (Refuses, Approves) => (GoesBackward, "reverts", OutcomeKind.Harm),
        (Refuses, Refuses) => ("Both tries are refused", "frozen", OutcomeKind.Safe),
        (Approves, _) => (sim.Outcome, "misses it", OutcomeKind.Harm),
        ("times out", "times out") =>
            ("Neither try gets an answer, so neither is misled", "no answer", OutcomeKind.Refused),
        _ => (sim.Outcome, "no answer", OutcomeKind.Refused),
    };

/// <summary>Draws round 3, with the responses that each try waited for.</summary>
Diagram DrawTries(Simulation sim)
{
    Story[] stories =
    [
        new Story(GoesBackward)
            .Then("Frankfurt → First try: frozen v2")
            .Then("First try refuses*", "Frankfurt already has the freeze.")
            .Harm("Washington DC → Second try: active v1", "This quorum leaves Frankfurt out."),
        new Story("Both tries are refused")
            .Then("First try → Frankfurt: frozen v2")
            .Then("First try refuses*", "It has written the freeze back first.")
            .Then("* → Second try: frozen v2"),
        new Story("Both tries are refused")
            .Then("First try refuses*", "Frankfurt already has the freeze.")
            .Then("* → Second try: frozen v2"),
    ];
    return Draw(sim, JudgeTries(sim).Title, stories, until: 350.Milliseconds,
        hide: message => message.Body is not Copy || message is { From: "Second try" },
        order: ["Ann", "First try", .. cities, "Second try"]);
}

// ---- Round 4 ----

/// <summary>The title of a win in round 4.</summary>
const string FreezeIsLost = "Ann is told “Frozen”, but your order is approved";

/// <summary>The title of a run in which the freeze survives.</summary>
const string FreezeHolds = "Your order is refused";

/// <summary>What a win in round 4 teaches.</summary>
const string ClockLesson = "Ann got her “OK”s, but the freeze is lost.";

/// <summary>Says how the freeze ended, for a picture's title and the game's outcome.</summary>
(string Title, string Label, OutcomeKind Kind) JudgeFreeze(Simulation sim) =>
    (ResultOf(sim, "Ann"), ResultOf(sim, "Checkout")) switch
    {
        (IsTold, Approves) => (FreezeIsLost, "robbed", OutcomeKind.Harm),
        (IsTold, Refuses) => (FreezeHolds, "frozen", OutcomeKind.Safe),
        _ => (sim.Outcome, "no answer", OutcomeKind.Refused),
    };

/// <summary>Draws round 4, without the checkout's read repair.</summary>
Diagram DrawFreeze(Simulation sim)
{
    bool IsRepair(Message message) =>
        message is { From: "Checkout", Body: Copy } or { To: "Checkout", Body: "OK" };
    Story[] stories =
    [
        new Story(FreezeIsLost)
            .Then("Ann → Washington DC: frozen v*", "Her version doesn't beat the replica's.")
            .Then("Washington DC → Ann: OK")
            .Harm("Washington DC → Checkout: active v*", "No replica has kept the freeze."),
        new Story(FreezeHolds).Then("Washington DC holds frozen v*", "Her version is higher."),
    ];
    return Draw(sim, JudgeFreeze(sim).Title, stories, until: 1750.Milliseconds, hide: IsRepair);
}
