// ---- Ann's payment ----

/// <summary>The scenario and the rules of Ann's payment, for a checkout and a service.</summary>
void PayForBook(Simulation sim, Func<Client, Task> checkout, Action<Service, List<string>> payments)
{
    var charges = new List<string>();
    int CountBobs() => charges.Count(charge => charge.Contains("payment 8"));
    int CountAnns() => charges.Count - CountBobs();
    sim.Network.Options = new() { Latency = 20.Milliseconds };
    var shop = sim.AddUser("Shop", checkout);
    sim.AddService("Payments", service =>
    {
        payments(service, charges);
        service.Show(() => $"Ann has paid {CountAnns() * 30} euros");
    });
    var isBobShopping = NetworkAttack.Vary(false, true);
    if (isBobShopping)
    {
        var bob = sim.AddUser("Bob's shop", after: 50.Milliseconds, PayForBob);
        sim.Never("Bob gets his book without paying",
            () => bob.Result == "has paid" && CountBobs() == 0);
    }
    sim.Never("Ann pays twice", () => CountAnns() > 1);
    sim.Never("Ann gets the book without paying", () => shop.IsFinished && CountAnns() == 0
        && shop.IsServed is true);
    sim.Eventually("the payment is confirmed", () => shop.IsFinished && shop.IsServed is true);
    sim.RunFor(1.Minutes);
}

/// <summary>Pays for Bob's book, unless an edit has given the request another form.</summary>
async Task<string> PayForBob(Client shop)
{
    if (!shop.Simulation.Trace.Events.Any(each => each.Message?.Body is "payment 7"))
        return "does nothing";
    await shop.Call("Payments", "payment 8");
    return "has paid";
}

/// <summary>The goal of the first game, its faults and what each attack teaches.</summary>
var paymentAttack = new AttackOptions
{
    Goal = "Make Ann pay twice.",
    Faults = [FaultKind.Loss, FaultKind.Crash],
    Lessons =
    [
        (new Story("Ann pays twice")
            .Then("Shop → Payments: payment 7")
            .Then("Payments crashes*", "Payments restarts with empty memory.")
            .Harm("Shop → Payments: payment 7", "The retry looks like a new payment."),
            "The shop sees only a timeout, so it retries. This needs no bad luck, because servers "
                + "restart with every deployment."),
        (new Story("Ann pays twice")
            .Then("Shop → Payments: payment 7", "The charge works.")
            .Then("Payments → Shop: OK (lost)", "The shop never hears that.")
            .Harm("Shop → Payments: payment 7", "The retry charges her again."),
            "To the shop, a lost response looks exactly like a lost request. It has to retry, "
                + "or Ann might pay and get no book, so the fix belongs in Payments."),
        (new Story("Shop finishes", "Ann pays once")
            .Then("Shop → Payments: payment 7")
            .Then("Payments crashes*", "The charge works, but then Payments crashes.")
            .Then("Shop → Payments: payment 7", "The retry changes nothing."),
            "This time, Payments recognizes the ID, and just answers “OK”."),
        (new Story("Shop finishes", "Ann pays once")
            .Then("Payments holds *30 euros", "The charge works.")
            .Then("Shop gives up on Payments")
            .Then("Shop → Payments: payment 7", "The retry changes nothing."),
            "This time, Payments recognizes the ID, and just answers “OK”."),
    ],
};

// ---- The slow dependency ----

/// <summary>What a good timeout teaches.</summary>
const string PoolLesson = "Waiting for Reviews no longer uses up the connections.";

/// <summary>Charts the requests that hold or wait for a connection, at each given second.</summary>
Picture DrawPool(
    List<double> seconds, List<(string Page, bool IsWaiting)[]> samples, int failed, int reviewed)
{
    ColumnLayer Layer(string name, string color, string page, bool isWaiting) =>
        new(name, color, samples.Select(sample => sample.Count(one => one == (page, isWaiting))));
    ColumnLayer[] layers =
    [
        Layer("product page, holding a connection", Palette.Waiting, "product page", false),
        Layer("checkout, holding a connection", Palette.Success, "checkout", false),
        Layer("checkout, waiting for one", Palette.Harm, "checkout", true),
    ];
    return ColumnChart.Of($"{failed} of 20 checkouts fail, and {reviewed} pages show reviews",
            new("requests") { Covers = [0, 20] }, "time (s)", seconds.ConvertAll(at => $"{at}"),
            layers, limit: ("all 10 connections", 10))
        .WithSubtitle("Reviews gets slow after 2 s.");
}

// ---- Tokyo ----

/// <summary>The layout of the attack on Tokyo.</summary>
var tokyoPicture = new LifelineOptions
{
    OpensOnMap = true,
    Places = [new("Ann", 0, 0), new("Frankfurt", 0, 1), new("Tokyo", 1, 1), new("Bob", 1, 0)],
    Order = ["Ann", "Frankfurt", "Tokyo", "Bob"],
};

/// <summary>The captions of each attack on Tokyo, and what it teaches.</summary>
(Story, string)[] tokyoLessons =
[
    (new Story("Bob is offered*")
        .Then("Tokyo gives up on Frankfurt", "Tokyo hears nothing, and trusts its copy.")
        .Harm("Tokyo → Bob: 1 left", "That copy has missed the sale."),
        "That's a stale read. The stripes mark Tokyo's copy as out of date."),
    (new Story("Nobody has bought*")
        .Then("Tokyo gives up on Frankfurt", "Tokyo hears the same silence.")
        .Harm("Tokyo → Bob: sold out", "This time, its guess is wrong."),
        "That guess is right only if Ann buys. Here's your fault on a day when she doesn't."),
    (new Story("Bob gets no answer")
        .Then("Tokyo gives up on Frankfurt", "Tokyo hears nothing."),
        "Bob isn't told anything false, but the page doesn't work, although Tokyo is running."),
];

// ---- Quorums ----

/// <summary>What fast and fresh reads teach.</summary>
const string QuorumLesson = "The writer does all the waiting, so any one replica can answer.";

/// <summary>Draws Ann's write and Bob's read to scale.</summary>
Diagram DrawQuorums(Simulation sim, double writeMs, double readMs)
{
    var title = $"Ann waits {writeMs:0} ms. Bob waits {readMs:0} ms, and {sim.Clients[^1].Result}";
    return Lifelines.Of(sim.Trace, title, new()
    {
        Order = ["Ann", "Frankfurt", "London", "Tokyo", "Bob"],
        MaxSentences = 0,
        Verdict = sim.Violation ?? "Bob's read finds the sale",
        IsFailure = sim.Violation is not null,
        ToScale = true,
        Until = 500.Milliseconds,
        OpensOnMap = true,
        Places =
        [
            new("Ann", 0, 0), new("London", 1, 0), new("Bob", 2, 0),
            new("Frankfurt", 0, 2), new("Tokyo", 2, 2),
        ],
    });
}

// ---- The forum ----

/// <summary>Draws the posts on their way between the cities, and what Cleo sees.</summary>
Diagram DrawForum(Client cleo)
{
    var overtaken = new Story("*: Yes!", "Cleo sees the reply, but not the question")
        .Harm("London → Tokyo: Yes!", "The reply arrives first.")
        .Harm("Tokyo → Cleo: Yes!", "Yes to what?")
        .Then("Frankfurt → Tokyo: Signed?", "The question arrives.");
    var heldBack = new Story("*: no posts", "The reply waits for its question")
        .Then("London → Tokyo: Yes!", "Tokyo holds the reply back.")
        .Then("Tokyo → Cleo: no posts")
        .Then("Frankfurt → Tokyo: Signed?", "The question arrives.")
        .Then("Tokyo holds Signed? Yes!");
    var trace = cleo.Simulation.Trace;
    return Lifelines.Of(trace.Among([.. trace.Nodes, cleo.Name]), $"Cleo's page: {cleo.Result}",
        new() { Stories = [overtaken, heldBack], Order = trace.Nodes });
}

// ---- The ring ----

/// <summary>What even shares on the ring teach.</summary>
const string RingLesson = "Many small arcs add up to even shares.";

/// <summary>Draws a ring before and after server E joins, with Ann's cart.</summary>
Diagram DrawRings(ConsistentHashRing before, ConsistentHashRing after)
{
    const string AnnsCart = "cart 2";
    RingPanel Show(string when, ConsistentHashRing ring) =>
        new($"{when}: Ann's cart is on {ring.NodeFor(AnnsCart)}", ring.Points)
        {
            Keys = [("Ann", KeyHash.Default.Of(AnnsCart))],
        };

    return RingDiagram.Of($"On a ring, adding E moves {after.OwnedShare("E"):0%} of the carts",
        NodeColors.Of(after.Nodes),
        Show("Before", before),
        Show("After", after) with { Before = before.Points });
}

// ---- The reservation ----

/// <summary>The captions of each attack on the reservation, and what it teaches.</summary>
(Story, string)[] reserveLessons =
[
    (new Story("A canceled order holds the book")
        .Then("Shop → Warehouse: Cancel*", "The order is canceled.")
        .Then("Shop → Warehouse: Reserve*")
        .Harm("Shop → Warehouse: Reserve*", "The copy reserves the book again."),
        "The warehouse has forgotten the cancellation by the time that the copy arrives."),
    (new Story("A canceled order holds the book")
        .Then("Shop gives up on Warehouse", "The shop stops waiting.")
        .Then("Shop → Warehouse: Cancel*", "The cancellation gets there first.")
        .Harm("Shop → Warehouse: Reserve*", "Then the book is reserved."),
        "A timeout doesn't stop a request that is on its way. Nobody can buy that book again, "
            + "and no log has an error that says so."),
    (new Story("Shop cancels", "The book stays on the shelf")
        .Then("Shop → Warehouse: Cancel*", "The order is canceled.")
        .Then("Shop → Warehouse: Reserve*", "This comes too late to reserve the book."), ""),
];
