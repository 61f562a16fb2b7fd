namespace Chapters.Tests.Advice;

/// <summary>Chapter 01's payment call reports only what the payment service has said.</summary>
[Trait("Runs", "InCi")]
public sealed class PaymentCallTests(PaymentCallTests.Chapter chapter) : IClassFixture<PaymentCallTests.Chapter>
{
    private string PayOnSharedClient => chapter.Source("buy-run")
        .Edit("Pay(Caller shop", "PayWith(HttpClient http")
        .Edit("using var http = shop.Http(timeout: 200.Milliseconds);", "");

    [Theory]
    [InlineData(200, "Paid after 1", "paid")]
    [InlineData(402, "Declined after 1", "declined")]
    [InlineData(200, "Unknown after 6", "<h1>Back soon</h1>")] // Where a gateway's redirect ends.
    [InlineData(202, "Unknown after 6")]
    [InlineData(302, "Unknown after 6")]
    [InlineData(400, "NeedsReview after 1")]
    [InlineData(402, "NeedsReview after 1", "<h1>Hosting bill overdue</h1>")]
    [InlineData(408, "Unknown after 6")]
    [InlineData(409, "Unknown after 6")] // The first attempt is still in flight.
    [InlineData(429, "Unknown after 6")] // A rate limiter doesn't know what an earlier attempt did.
    [InlineData(500, "Unknown after 6")]
    [InlineData(502, "Unknown after 6")]
    [InlineData(503, "Unknown after 6")]
    [InlineData(504, "Unknown after 6")]
    public async Task PayWithRetries_GivenAResponse_RetriesOnlyUnknowns(int status, string expected, string body = "") =>
        Assert.Equal(expected, await chapter.RunAsync($"""
            PayOnce(PayWithRetries, _ => HttpReply.OfText("{body}", {status}))
            """));

    [Fact]
    public async Task PayWithRetries_GatewayFailsAfterTheCharge_IsPaidWithOneCharge()
    {
        var result = await chapter.RunAsync("""
            var chargedKeys = new HashSet<string>();
            HttpReply ChargeThenFail(HttpCall request) => chargedKeys.Add(request.Payload["Idempotency-Key"]!)
                ? HttpReply.Of(502)
                : HttpReply.OfText("paid");
            $"{PayOnce(PayWithRetries, ChargeThenFail)}, charges: {chargedKeys.Count}"
            """);

        Assert.Equal("Paid after 2, charges: 1", result);
    }

    // Stripe can send 400, 401 and 429 before it looks at the key, and it replays a 500 for as long as it has the key.
    [Fact]
    public async Task PayWithRetries_RefusedAfterAnAttemptThatMayHaveCharged_IsDeclinedOnlyByA402()
    {
        var results = await chapter.RunAsync("""
            string RefuseRetries(int status)
            {
                var statuses = new Queue<int>([504, .. Enumerable.Repeat(status, 5)]);
                return PayOnce(PayWithRetries, _ => HttpReply.OfText("declined", statuses.Dequeue()));
            }

            int[] refusals = [400, 401, 402, 403, 404, 409, 424, 429, 500];
            string.Join("; ", refusals.GroupBy(RefuseRetries).Select(same => $"{string.Join(' ', same)}: {same.Key}"))
            """);

        Assert.Equal(
            "400 401 403 404 424: NeedsReview after 2; 402: Declined after 2; 409 429 500: Unknown after 6", results);
    }

    [Theory]
    [InlineData(400, "NeedsReview after 1")]
    [InlineData(401, "NeedsReview after 1")]
    [InlineData(409, "Paid after 3")]
    public async Task SettlePayment_RefusedTwice_GoesOnOnlyIfARetryCanHelp(int status, string expected) =>
        Assert.Equal(expected, await chapter.RunAsync($"""
            {chapter.Source("settle")}
            var replies = new Queue<HttpReply>([HttpReply.Of({status}), HttpReply.Of({status}), HttpReply.OfText("paid")]);
            PayOnce(SettlePayment, _ => replies.Dequeue())
            """));

    // The simulator can't break a connection, so this gives Pay a real HttpClient, without a timeout, on loopback.
    [Theory]
    [InlineData("")]
    [InlineData(@"HTTP/1.1 200 OK\r\nContent-Length: 4\r\n\r\npa")]
    [InlineData(@"HTTP/1.1 200 OK\r\nContent-Type: text/html; charset=windows-1252\r\nContent-Length: 5\r\n\r\nSorry")]
    [InlineData(@"HTTP/1.1 502 Bad Gateway\r\nContent-Type: text/html; charset=utf8\r\nContent-Length: 5\r\n\r\nSorry")]
    public async Task Pay_RealResponseIsCutOffOrInAnUnknownCharset_IsUnknown(string sent)
    {
        var source = chapter.Source("buy-run");
        var pay = source[source.IndexOf("async Task<PaymentResult> Pay", StringComparison.Ordinal)..];

        var result = await chapter.RunAsync($$"""
            using System.Net.Sockets;

            class LoopbackShop(int port)
            {
                public HttpClient Http(TimeSpan timeout) => new(new SocketsHttpHandler
                {
                    UseProxy = false,
                    ConnectCallback = (_, _) => new(new TcpClient("127.0.0.1", port).GetStream()),
                });
            }

            {{pay.Edit("Pay(Caller", "PayOverTcp(LoopbackShop")}}

            var listener = new TcpListener(System.Net.IPAddress.Loopback, 0);
            listener.Start();
            var port = ((System.Net.IPEndPoint)listener.LocalEndpoint).Port;
            var payment = PayOverTcp(new LoopbackShop(port), "order 1");
            using (listener)
            using (var service = await listener.AcceptSocketAsync())
            {
                await service.ReceiveAsync(new byte[1000]);
                service.Send("{{sent}}"u8);
            }
            (await payment).ToString()
            """);

        Assert.Equal("Unknown", result);
    }

    // The handler retries three times by default, as chapter 08 says.
    [Fact]
    public async Task Pay_TwiceAtOnceOnOneClientWithTheStandardHandler_KeepsEachKeyAndIsUnknownAfterATimeout()
    {
        var result = await chapter.RunAsync($$"""
            {{PayOnSharedClient}}

            var keysSeen = new List<string>();
            var slowDay = new Simulation(seed: 1);
            slowDay.AddService("payment", app => app.MapPost("/pay", async request =>
            {
                keysSeen.Add(request.Payload["Idempotency-Key"]!);
                await app.Delay(1.Minutes);
                return HttpReply.OfText("paid");
            }));
            var buyer = slowDay.AddUser("shop", async shop =>
            {
                var http = CreateStandardClient(shop);
                return string.Join(' ', await Task.WhenAll(PayWith(http, "order 7"), PayWith(http, "order 8")));
            });
            slowDay.RunUntilIdle();
            $"{buyer.Result}: {string.Join(' ', keysSeen.Order().CountBy(key => key))}"
            """);

        Assert.Equal("Unknown Unknown: [order 7, 4] [order 8, 4]", result);
    }

    // The outage outlasts the handler's four attempts, so the chapter's loop has to retry on top of them.
    [Theory]
    [InlineData("IdempotentPaymentApi", "Paid Paid, each charged once: True")]
    [InlineData("PaymentApi", "Paid Paid, each charged once: False")]
    public async Task PayWithRetries_TwiceAtOnceOnOneClientWithTheStandardHandler_NeedsOnlyTheKeyCheck(
        string api, string expected)
    {
        var payWithRetries = chapter.Source("retry-loop")
            .Edit("PayWithRetries(Caller shop", "RetryWith(Caller shop, HttpClient http")
            .Edit("Pay(shop", "PayWith(http");

        Assert.Equal(expected, await chapter.RunAsync($$"""
            {{PayOnSharedClient}}
            {{payWithRetries}}

            var outage = new Simulation(seed: 1);
            outage.AddDurableService("payment", {{api}});
            outage.Network.Install(message =>
                message.From == "payment" && outage.Now < 2.Minutes ? DeliveryDecision.Drop() : null);
            var buyer = outage.AddUser("shop", async shop =>
            {
                var http = CreateStandardClient(shop);
                var results = await Task.WhenAll(RetryWith(shop, http, "order 7"), RetryWith(shop, http, "order 8"));
                return string.Join(' ', results);
            });
            outage.RunUntilIdle();
            var charges = outage.StateOf<Payments>("payment")!.Charges;
            $"{buyer.Result}, each charged once: {charges.Order().SequenceEqual(["order 7", "order 8"])}"
            """));
    }

    public sealed class Chapter() : ReaderSession("01-fallacies.ipynb")
    {
        public override async ValueTask InitializeAsync()
        {
            await RunCellsAsync("setup", "payment-api", "buy-run", "retry-loop", "key-check");
            await RunAsync(StandardClient.Cell);
            await RunAsync("""
                string PayOnce(Func<Client, string, Task<PaymentResult>> pay, Func<HttpCall, HttpReply> handler)
                {
                    PaymentResult? result = null;
                    var requestCount = 0;
                    var sim = new Simulation(seed: 1, new() { CallTimeout = 10.Minutes });
                    sim.AddService("payment", app => app.Map((HttpCall request) =>
                    {
                        requestCount++;
                        return handler(request);
                    }));
                    sim.AddClient("shop", async shop => result = await pay(shop, "order 1"));
                    sim.Run();
                    return $"{result} after {requestCount}";
                }
                """);
        }
    }
}
