using System.Text;

// ---- Payments ----

/// <summary>What the shop knows about a payment.</summary>
enum PaymentResult { Paid, Declined, Unknown, NeedsReview }

/// <summary>The payment service's records, which the rules and the pictures can see.</summary>
record Payments(List<string> Charges, HashSet<string>? Keys = null)
{
    public override string ToString()
    {
        var count = Charges.Count == 1 ? "1 charge" : $"{Charges.Count} charges";
        return Keys is { Count: > 0 } ? $"{count}, keys: {string.Join(", ", Keys)}" : count;
    }
}

/// <summary>Lists the ID of each charge that the payment service has made so far.</summary>
List<string> GetCharges(Simulation sim) => sim.StateOf<Payments>("payment")?.Charges ?? [];

/// <summary>Counts the payments that were charged more than once.</summary>
int CountChargedTwice(Simulation sim) =>
    GetCharges(sim).CountBy(paymentId => paymentId).Count(payment => payment.Value > 1);

/// <summary>Adds the endpoint that says whether a payment has been charged.</summary>
void MapLookup(Simulation sim, Service app) => app.MapGet("/pay/{id}", request =>
    HttpReply.OfText(GetCharges(sim).Contains(request.RouteValue("id")) ? "paid" : "not paid"));

/// <summary>Looks a payment up in the service's records, and never charges.</summary>
async Task<PaymentResult> LookUp(Caller shop, string paymentId)
{
    using var http = shop.Http(timeout: 200.Milliseconds);
    try
    {
        var body = await http.GetByteArrayAsync($"http://payment/pay/{paymentId}");
        return Encoding.UTF8.GetString(body) switch
        {
            "paid" => PaymentResult.Paid,
            "not paid" => PaymentResult.Declined,
            _ => PaymentResult.Unknown,
        };
    }
    catch (Exception error) when (error.IsFailedCall())
    {
        return PaymentResult.Unknown;
    }
}

/// <summary>How many of a run's orders went wrong, and in what way.</summary>
record OrderStats(string Strategy, int NotConfirmed, int NotConfirmedButCharged, int ChargedTwice);

/// <summary>Pays for many orders in a row, over a network that loses messages.</summary>
OrderStats PlaceOrders(string strategy, Func<Client, string, Task<PaymentResult>> pay,
    Action<Service> paymentApi, double loss = 0.05, ulong seed = 6, int orders = 1000)
{
    List<string> unconfirmed = [];

    async Task RunShop(Client shop)
    {
        foreach (var paymentId in Enumerable.Range(1, orders).Select(number => $"P{number}"))
        {
            if (await pay(shop, paymentId) != PaymentResult.Paid)
                unconfirmed.Add(paymentId);
        }
    }

    var sim = new Simulation(seed, new() { Link = new() { Loss = loss }, Trace = false });
    sim.AddDurableService("payment", paymentApi);
    sim.AddUser("shop", RunShop);
    sim.Run();
    var chargedAnyway = unconfirmed.Intersect(GetCharges(sim)).Count();
    return new(strategy, unconfirmed.Count, chargedAnyway, CountChargedTwice(sim));
}

// ---- Round 1 ----

/// <summary>Round 1's scenario and rules: the shop makes one payment with this checkout.</summary>
void RunCheckout(Simulation sim, Func<Caller, string, Task<PaymentResult>> pay)
{
    sim.Network.Options = new() { Latency = 90.Milliseconds };
    var paymentId = NetworkAttack.Vary("P7", "P31");
    var shop = sim.AddUser("shop", async shop => $"reports {await pay(shop, paymentId)}");
    sim.AddDurableService("payment", app =>
    {
        var charges = new List<string>();
        app.MapPost("/pay", request =>
        {
            charges.Add(request.Payload.Text);
            return HttpReply.OfText("paid");
        });
        MapLookup(sim, app);
        app.Show(() => new Payments(charges));
    });

    bool Reports(PaymentResult result) => shop.Result == $"reports {result}";
    bool HasFault() => sim.Faults.Schedule.Faults.Count > 0;
    sim.Never("Ann is charged for a “failed” payment",
        () => Reports(PaymentResult.Declined) && GetCharges(sim).Count > 0);
    sim.Never("Ann is charged twice", () => GetCharges(sim).Count > 1);
    sim.Never("Ann gets the book without paying",
        () => Reports(PaymentResult.Paid) && !GetCharges(sim).Contains(paymentId));
    sim.Eventually("Ann can pay", () => Reports(PaymentResult.Paid) || HasFault());
    sim.RunFor(1.Minutes);
}

/// <summary>Round 1's goal, its faults and what each attack teaches.</summary>
var checkoutAttack = new AttackOptions
{
    Goal = "Take Ann's money, but make the shop tell her “Payment failed”.",
    Faults = [FaultKind.Loss, FaultKind.Delay],
    Without = [FaultKind.Duplicate],
    OneFaultAtATime = true,
    Lessons =
    [
        (new Story("Ann is charged for*")
            .Then("payment → shop: 200 not paid", "That's true, for now.")
            .Then("shop reports Declined", "Ann sees “Payment failed”.")
            .Harm("payment holds 1 charge*", "Only now is Ann charged."),
            "No message was lost, and nobody lied. The question overtook the payment."),
        (new Story("shop reports Paid")
            .Then("payment holds 1 charge*", "Ann pays.")
            .Then("shop → payment: GET*", "The shop hears nothing in time, so it asks.")
            .Then("shop reports Paid"),
            "Asking saved the shop. When would the service answer “not paid”?"),
        (new Story("shop reports Declined")
            .Then("shop → payment: POST* (*)", "The service never hears of this payment.")
            .Then("shop reports Declined", "Ann sees “Payment failed”, and that's true."),
            "The shop is right, because that request will never arrive. How could it know that?"),
    ],
};

// ---- Round 2 ----

/// <summary>The payment service's call to the shop, such as “order 7 is paid”.</summary>
record Webhook(string Text, byte[] Mac)
{
    /// <summary>The order that the text is about, such as “order 7”.</summary>
    public string Order => Text.Replace(" is paid", "");

    public override string ToString() => Text;
}

/// <summary>Draws round 2.</summary>
Diagram DrawWebhooks(Simulation sim, bool hasFreeBook, bool isBookMissing)
{
    var title = hasFreeBook ? "Eve gets a book that she hasn't paid for"
        : isBookMissing ? "A paid order never ships"
        : "Only the two paid books ship";
    var refusal = new Story(title).Then("shop → Eve: 401", "That isn't this text's MAC.");
    var realCall = new Story(title)
        .Then("payment → shop: order 8 is paid", "The real webhook ships Eve's book.");
    var replay = hasFreeBook
        ? realCall.Harm("Eve → shop: order 8 is paid", "Her message ships it again.")
        : realCall.Then("Eve → shop: order 8 is paid", "Her message changes nothing.");
    return Lifelines.Of(sim.Trace, title, new()
    {
        Order = ["payment", "shop", "Eve"],
        Hide = message => message.To == "payment",
        Stories = [refusal, replay],
    });
}

// ---- Latency ----

/// <summary>Lists the shop's calls in a finished run, each with its response.</summary>
IEnumerable<(object Request, TimeSpan SentAt, TraceEvent Response)> ListCalls(Simulation sim)
{
    var events = sim.Trace.Events.Where(each => each.Node == "shop").ToList();
    return
        from sent in events.Where(each => each.Kind == TraceKind.Send)
        join response in events.Where(each => each.Kind == TraceKind.Deliver)
            on sent.Message!.Request equals response.Message!.Request
        select (sent.Message!.Body, sent.At, response);
}

/// <summary>Fetches products from the catalog, in one HTTP call.</summary>
Task GetProducts(Client shop, params IEnumerable<int> ids)
{
    if (!ids.Any())
        throw new ArgumentException("Put at least one product in the cart.");
    return shop.Http().GetStringAsync($"http://catalog/?ids={string.Join(',', ids)}");
}

/// <summary>Loads a cart from the catalog in a region, and returns a bar for each call.</summary>
DurationBar[] TimeCalls(string heading, Func<Client, Task> load, string region)
{
    const int MaxBars = 10; // More wouldn't fit in the picture.
    var link = new LinkOptions { Latency = RoundTrips.IbmCloud2024.OneWay("Frankfurt", region) };
    var sim = new Simulation(seed: 1, new() { Link = link, CallTimeout = 10.Minutes });
    sim.AddService("catalog", app => app.MapGet("/", request => HttpReply.OfText("the products")));
    sim.AddClient("shop", load);
    sim.Run();

    var total = $"{heading}: {sim.Now.TotalMilliseconds:F0} ms";
    DurationBar[] bars =
    [
        .. from call in ListCalls(sim)
           let ids = Uri.UnescapeDataString(((HttpCall)call.Request).Path.Split('=')[1])
           select new DurationBar(total, $"GET {ids}", call.Response.At) { From = call.SentAt },
    ];
    return bars.Length > MaxBars ? [new(total, $"{bars.Length} GETs", sim.Now)] : bars;
}

// ---- Bandwidth ----

/// <summary>Asks the catalog for a number of products. The purpose names a bar.</summary>
record BatchRequest(string Purpose, int Products);

/// <summary>The catalog's response, whose size decides how long the network needs for it.</summary>
record ProductBatch(int Bytes, DateTimeOffset ReadyAt) : ISized;

/// <summary>A catalog that answers at once, with as many bytes as the products take.</summary>
class BulkCatalog : IStateMachine
{
    const int BytesPerProduct = 2000;
    const int HeaderBytes = 100;

    public void Receive(INode node, Message message)
    {
        var products = message.Body is BatchRequest batch ? batch.Products : (int)message.Body;
        node.Reply(message, new ProductBatch(BytesPerProduct * products + HeaderBytes, node.Now));
    }
}

/// <summary>Downloads a number of products from the catalog, in one call.</summary>
Task Download(Client shop, string purpose, int products)
{
    ArgumentOutOfRangeException.ThrowIfNegativeOrZero(products);
    return shop.Call<ProductBatch>("catalog", new BatchRequest(purpose, products));
}

/// <summary>Returns one bar for the downloads with this purpose, and their time in queue.</summary>
DurationBar TimeDownloads(Simulation sim, string purpose)
{
    DurationBar Extend(DurationBar bar, DurationBar phase) =>
        bar with { To = phase.To, Segments = [.. bar.Segments, phase with { From = bar.To }] };

    var shortestVisibleWait = 5.Milliseconds;
    var calls = ListCalls(sim).Where(call => ((BatchRequest)call.Request).Purpose == purpose);
    if (!calls.Any())
        throw new InvalidOperationException($"{purpose} downloads nothing, so it has no bar.");
    var runStart = sim.GetUtcNow() - sim.Now;
    var start = calls.First().SentAt;
    var bar = new DurationBar(purpose, "GET", start) { From = start };
    foreach (var (_, sentAt, response) in calls)
    {
        var batch = (ProductBatch)response.Message!.Body;
        var roundTrip = 2 * (batch.ReadyAt - runStart - sentAt);
        var transfer = (batch.Bytes / sim.Network.Options.BytesPerSecond).Seconds;
        var queueEnd = response.At - transfer - roundTrip;
        if (queueEnd > bar.To + shortestVisibleWait)
            bar = Extend(bar, new("", "queued behind other data", queueEnd) { IsIdle = true });
        bar = Extend(bar, new("", $"{batch.Bytes / 1000:N0} KB", response.At));
    }
    return bar;
}

/// <summary>Returns a bar, and a mark where it has to end.</summary>
DurationBar[] WithGoal(DurationBar bar, TimeSpan limit) =>
    [bar, new(bar.Group, "deadline", bar.From + limit) { IsDeadline = true, IsFault = true }];

/// <summary>What a good batch size teaches.</summary>
const string BatchLesson =
    "The batches are small enough to let Ann in, and large enough to keep the link busy.";

/// <summary>Draws the import and Ann's click, each with its deadline.</summary>
Diagram DrawImport(DurationBar import, TimeSpan maxImport, DurationBar click, TimeSpan maxWait)
{
    var waitSeconds = (click.To - click.From).TotalSeconds;
    var queuedSeconds = click.Segments
        .Where(phase => phase.IsIdle)
        .Sum(phase => (phase.To - phase.From).TotalSeconds);
    return DurationBars.Of(
        $"Ann waits {waitSeconds:F2} s, and spends {queuedSeconds:F2} s of that in a queue",
        until: 6.Seconds,
        [.. WithGoal(import, maxImport), .. WithGoal(click, maxWait)]);
}

// ---- Topology and deployments ----

/// <summary>What a good address cache teaches.</summary>
const string AddressLesson =
    "An error reveals a dead server, and the TTL covers one that still answers.";

/// <summary>Charts each call's result, with an old server that dies and one that stays.</summary>
Picture DrawCalls(List<string> ifItDies, List<string> ifItStays, int lookups)
{
    var errors = ifItDies.Count(call => call == "error");
    var oldPrices = ifItStays.Count(call => call == "old price");
    return DotChart.OfUnits($"Errors: {errors}. Old prices: {oldPrices}. Lookups: {lookups}",
            [("ok", Palette.Success), ("old price", Palette.Waiting), ("error", Palette.Harm)],
            ("The old server\ndies", ifItDies),
            ("The old server\nkeeps answering", ifItStays))
        .WithSubtitle("One call per second for a minute. The catalog moves after six seconds.");
}

/// <summary>What a win in round 3 teaches.</summary>
const string RolloutLesson = "Billing can read every message that may still arrive.";

/// <summary>Charts the invoices after each step of a rollout.</summary>
Picture DrawRollout(List<(string, IEnumerable<(string, string)>)> steps, string? firstWrongStep)
{
    var title = firstWrongStep is null
        ? "Every invoice is right"
        : $"After “{firstWrongStep}”, books are free";
    return GridChart.Of(title, "invoice for", "after each step",
        ["19.99 euros", "", "0 euros"], steps);
}

// ---- The cloud bill ----

/// <summary>A product as the shop stores it.</summary>
record Book(int Id, string Name, int Cents, string Description);

/// <summary>Makes up a description of 500 characters, which compresses like real prose.</summary>
string WriteBlurb(RandomStream random)
{
    var words = """
        when a young detective returns to her island after twenty years she finds the harbor empty
        and every door locked this gripping novel follows three families through war love betrayal
        from quiet mountain villages into crowded cities where old secrets threaten their future
        with warmth humor an award winning author explores memory grief courage friendship in what
        critics call his finest work illustrated edition includes maps letters recipes notes for
        reading groups
        """.Split((char[])[' ', '\r', '\n'], StringSplitOptions.RemoveEmptyEntries);
    return string.Join(' ', Enumerable.Range(0, 250).Select(_ => random.Pick(words)))[..500];
}

/// <summary>The 20 books on the shop's product list.</summary>
var books = Enumerable.Range(1, 20)
    .Select(i => new Book(1000 + i, $"book {i}", 999 + 50 * i, WriteBlurb(new(i, "blurb"))))
    .ToArray();

/// <summary>What cutting the bill teaches.</summary>
const string EgressLesson = "The cheapest byte is the one that you don't send.";

/// <summary>Charts the monthly bill before and after a change to the response.</summary>
Picture DrawBill(int bytes, int usdBefore, int usdAfter) => ColumnChart.Of(
    $"{bytes:N0} bytes per response cost USD {usdAfter:N0} a month",
    new("egress", "USD per month"), "product list", ["today", "with your changes"],
    [new("the bill", Palette.Waiting, [usdBefore, usdAfter])], ("a tenth", usdBefore / 10));

// ---- Wire formats ----

/// <summary>What a rounded order ID teaches.</summary>
const string OrderIdLesson = "A double can't hold this number, so it becomes its neighbor.";

/// <summary>Draws an order's ID on its way to the browser and back.</summary>
Diagram DrawOrderId(long id, string json, long parsed, bool isLucky)
{
    string Shorten(string text) => text.Length > 6 ? $"…{text[^5..]}" : text;
    var title = parsed != id ? "Ann's click asks for another order"
        : isLucky ? "This even ID just fits in a double, so Ann is lucky"
        : "Ann gets her own order";
    return new SystemDiagram(title)
        .Service("Shop", (0, 0), "C#")
        .Service("Browser", (1, 1), "JavaScript")
        .Arrow("Shop", "Browser", Shorten(json), $"The shop lists Ann's order as {json}.")
        .Arrow("Browser", "Shop", Shorten($"{parsed}"), $"The browser asks for order {parsed}.")
        .Draw();
}

// ---- Going deeper ----

/// <summary>What a win with an outage teaches.</summary>
const string OutageLesson = "The shop's retries outlived the key.";

/// <summary>Says how a payment ended after an outage, and whether that did harm.</summary>
(bool IsHarm, string Title) JudgeSettlement(Simulation sim) =>
    (sim.Outcome, GetCharges(sim).Count) switch
    {
        (_, > 1) => (true, "Ann is charged twice"),
        ("shop reports Paid", 1) => (false, "Ann is charged once"),
        ("shop reports Declined", 0) => (false, "Ann isn't charged, and the order is canceled"),
        ("shop reports Paid", 0) => (true, "Ann gets the book without paying"),
        ("shop reports Declined", 1) => (true, "Ann is charged for a “failed” payment"),
        _ => (true, "The payment is never settled"),
    };

/// <summary>Draws the attempts to settle a payment during an outage.</summary>
Diagram DrawOutage(Simulation sim, bool startsBeforeCharge)
{
    var title = JudgeSettlement(sim).Title;
    var lostResponse = new Story(title)
        .Then("payment → shop: * (cut off)", "Ann has paid, but the shop doesn't know.");
    var lostRequest = new Story(title)
        .Then("shop → payment: * (cut off)", "The request never arrives.");
    var opening = startsBeforeCharge ? lostRequest : lostResponse;
    Story[] stories =
    [
        lostResponse
            .Then("payment forgets its keys", "The key is 24 hours old.")
            .Harm("payment holds 2 charges*", "The retry looks like a new payment."),
        opening.Then("shop → payment: GET /pay/P7", "The shop asks, which can't charge her."),
        opening.Then("shop → payment: POST /pay P7", "This retry gets through."),
        opening,
    ];
    var trace = sim.Trace.Where(each => each.Kind is not TraceKind.Timeout);
    return Lifelines.Of(trace, title, new() { Stories = stories });
}

/// <summary>Runs the shop against some services, over links of the given quality.</summary>
Simulation Simulate(LinkOptions link, Func<Client, Task> runShop,
    params (string, IStateMachine)[] services) => Simulate(seed: 1, link, runShop, services);

/// <summary>Runs the shop against some services, with a seed of your choice.</summary>
Simulation Simulate(ulong seed, LinkOptions link, Func<Client, Task> runShop,
    params (string Name, IStateMachine Service)[] services)
{
    var sim = new Simulation(seed, new() { Link = link, CallTimeout = 10.Minutes });
    sim.RecordState();
    foreach (var (name, service) in services)
        sim.AddNode(name, service);
    sim.AddClient("shop", runShop);
    sim.Run();
    return sim;
}
