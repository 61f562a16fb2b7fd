using System.Text;

// Payments. Saved edits use TimedOut.
enum PaymentResult { Paid, Declined, Unknown, NeedsReview, TimedOut = Unknown }

record Payments(List<string> Charges, HashSet<string>? Keys = null)
{
    public override string ToString()
    {
        var count = Charges.Count == 1 ? "1 charge" : $"{Charges.Count} charges";
        return Keys is { Count: > 0 } ? $"{count}, keys: {string.Join(", ", Keys)}" : count;
    }
}

List<string> GetCharges(Simulation sim) => sim.StateOf<Payments>("payment")?.Charges ?? [];

int CountChargedTwice(Simulation sim) =>
    GetCharges(sim).CountBy(paymentId => paymentId).Count(payment => payment.Value > 1);

void MapLookup(Simulation sim, Service app) => app.MapGet("/pay/{id}", request =>
    HttpReply.OfText(GetCharges(sim).Contains(request.RouteValue("id")) ? "paid" : "not paid"));

// Round 1.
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

// Many orders, one after another, over a network that loses messages.
record OrderStats(string Strategy, int NotConfirmed, int NotConfirmedButCharged, int ChargedTwice);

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

// Ten customers per second, for four seconds. The simulation hasn't run yet.
Simulation OpenShop(Func<Client, string, Task<PaymentResult>> pay, Action<Service> paymentApi)
{
    var link = new LinkOptions { Latency = 20.Milliseconds };
    var sim = new Simulation(seed: 1, new() { Link = link, Trace = false });
    sim.AddDurableService("payment", paymentApi);
    sim.AddUser("shop", shop => Task.WhenAll(Enumerable.Range(0, 40).Select(async number =>
    {
        await shop.Delay(number * 100.Milliseconds);
        await pay(shop, $"P{number}");
    })));
    return sim;
}

// Reads the service's records, and never charges.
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

// The catalog. The bars are read from each run's trace.
IEnumerable<(object Request, TimeSpan SentAt, TraceEvent Response)> ListCalls(Simulation sim) =>
    from sent in sim.Trace.Events
    where sent is { Kind: TraceKind.Send, Node: "shop" }
    join response in sim.Trace.Events.Where(e => e is { Kind: TraceKind.Deliver, Node: "shop" })
        on sent.Message!.Request equals response.Message!.Request
    select (sent.Message!.Body, sent.At, response);

Task GetProducts(Client shop, params IEnumerable<int> ids) => ids.Any()
    ? shop.Http().GetStringAsync($"http://catalog/?ids={string.Join(',', ids)}")
    : throw new ArgumentException("Put at least one product in the cart.");

DurationBar[] TimeCalls(string heading, Func<Client, Task> load, string region)
{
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
    const int MaxBars = 10; // More wouldn't fit in the picture.
    return bars.Length > MaxBars ? [new(total, $"{bars.Length} GETs", sim.Now)] : bars;
}

record BatchRequest(string Purpose, int Products);
record ProductBatch(int Bytes, DateTimeOffset ReadyAt) : ISized;

class BulkCatalog : IStateMachine // Each product is 2,000 bytes, and HTTP's headers add 100.
{
    public void Receive(INode node, Message message)
    {
        var products = message.Body is BatchRequest batch ? batch.Products : (int)message.Body;
        node.Reply(message, new ProductBatch(2000 * products + 100, node.Now));
    }
}

Task Download(Client shop, string purpose, int products)
{
    ArgumentOutOfRangeException.ThrowIfNegativeOrZero(products);
    return shop.Call<ProductBatch>("catalog", new BatchRequest(purpose, products));
}

DurationBar Extend(DurationBar bar, DurationBar phase) =>
    bar with { To = phase.To, Segments = [.. bar.Segments, phase with { From = bar.To }] };

DurationBar TimeDownloads(Simulation sim, string purpose)
{
    var calls = ListCalls(sim).Where(call => ((BatchRequest)call.Request).Purpose == purpose);
    var (start, runStart) = (calls.First().SentAt, sim.GetUtcNow() - sim.Now);
    var bar = new DurationBar(purpose, "GET", start) { From = start };
    foreach (var (_, sentAt, response) in calls)
    {
        var batch = (ProductBatch)response.Message!.Body;
        var transfer = (batch.Bytes / sim.Network.Options.BytesPerSecond).Seconds;
        var queueEnd = response.At - transfer - 2 * (batch.ReadyAt - runStart - sentAt);
        if (queueEnd > bar.To + 5.Milliseconds)
            bar = Extend(bar, new("", "queued behind other data", queueEnd) { IsIdle = true });
        bar = Extend(bar, new("", $"{batch.Bytes / 1000:N0} KB", response.At));
    }
    return bar;
}

DurationBar[] WithGoal(DurationBar bar, TimeSpan limit) =>
    [bar, new(bar.Group, "deadline", bar.From + limit) { IsDeadline = true, IsFault = true }];

// Round 2.
record Webhook(string Text, byte[] Mac)
{
    public string Order => Text.Replace(" is paid", "");

    public override string ToString() => Text;
}

// The cloud bill.
record Book(int Id, string Name, int Cents, string Description);

var words = """
    when a young detective returns to her island after twenty years she finds the harbor empty
    and every door locked this gripping novel follows three families through war love betrayal
    from quiet mountain villages into crowded cities where old secrets threaten their future with
    warmth humor an award winning author explores memory grief courage friendship in what critics
    call his finest work illustrated edition includes maps letters recipes notes for reading groups
    """.Split((char[])[' ', '\r', '\n'], StringSplitOptions.RemoveEmptyEntries);
string WriteBlurb(RandomStream random) =>
    string.Join(' ', Enumerable.Range(0, 250).Select(_ => random.Pick(words)))[..500];

var books = Enumerable.Range(1, 20)
    .Select(i => new Book(1000 + i, $"book {i}", 999 + 50 * i, WriteBlurb(new((ulong)i, "blurb"))))
    .ToArray();

// Going deeper.
Simulation Simulate(LinkOptions link, Func<Client, Task> runShop,
    params (string, IStateMachine)[] services) => Simulate(seed: 1, link, runShop, services);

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
