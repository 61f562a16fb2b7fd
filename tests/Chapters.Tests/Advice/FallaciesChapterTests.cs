namespace Chapters.Tests.Advice;

/// <summary>Chapter 01's fixes keep the guarantees that the text claims for them.</summary>
[Trait("Runs", "InCi")]
public sealed class FallaciesChapterTests(FallaciesChapterTests.Chapter chapter)
    : IClassFixture<FallaciesChapterTests.Chapter>
{
    private const string Retry = "        result = await Pay(shop, paymentId);";

    // Customers click several times for one order. A run is wrong if a charge is repeated or is missing.
    private static readonly string FindWrongCharges = $$"""
        string FindWrongCharges(Func<Client, string, Task<PaymentResult>> pay, Action<Service> paymentApi) =>
            Unstaged.FailingSeeds({{Sweep.Of(40, 15)}}, 4.Seconds, faults =>
            {
                List<string> confirmed = [];
                async Task Click(Client shop, TimeSpan at, int click)
                {
                    await shop.Delay(at);
                    if (await pay(shop, $"order {click / 2}") == PaymentResult.Paid)
                        confirmed.Add($"order {click / 2}");
                }
                async Task RunShop(Client shop)
                {
                    faults.Inject(shop.Simulation, ["payment", "idle"]);
                    await Task.WhenAll(faults.CallTimes(20).Select((at, click) => Click(shop, at, click)));
                    await shop.Delay(1.Hours);
                }
                var link = new LinkOptions { Loss = 0.2, Latency = Latency.LogNormal(50.Milliseconds, 1.5) };
                var sim = new Simulation(faults.Seed, new() { Link = link });
                sim.AddDurableService("payment", paymentApi);
                sim.AddDurableService("idle", paymentApi);
                sim.AddClient("shop", RunShop);
                sim.Run();
                var charges = sim.StateOf<Payments>("payment")!.Charges;
                return confirmed is [] || charges.Distinct().Count() < charges.Count || confirmed.Except(charges).Any();
            });
        """;

    // The catalog moves amid faults and parallel calls. Once all is calm, only the next call may still fail.
    private static readonly string FindStuckClients = $$"""
        string FindStuckClients(bool evictOnError) => Unstaged.FailingSeeds({{Sweep.Of(60, 20)}}, 4.Seconds, faults =>
        {
            var (current, hasRecovered) = ("catalog-1", false);
            async Task RunShop(Client shop)
            {
                var (sim, client) = (shop.Simulation, new CatalogClient(shop, ttl: 1.Hours, evictOnError));
                async Task CallAt(TimeSpan at)
                {
                    await shop.Delay(at);
                    await client.TryCall();
                }
                faults.Inject(sim, ["registry", "catalog-2"], FaultKind.Crash, FaultKind.Isolate);
                sim.At(faults.CallTimes(1)[0], () => current = "catalog-2");
                sim.Network.Install(message =>
                    message.To == "catalog-1" && current != "catalog-1" ? DeliveryDecision.Drop("lost") : null);
                await Task.WhenAll(faults.CallTimes(12).Select(CallAt).Append(shop.Delay(6.Seconds)));
                hasRecovered = await client.TryCall() || await client.TryCall();
            }
            var run = new Simulation(faults.Seed);
            run.AddService("registry", app => app.Map((HttpCall _) => HttpReply.OfText(current)));
            run.AddService("catalog-1", app => app.Map((HttpCall _) => HttpReply.Of(200)));
            run.AddService("catalog-2", app => app.Map((HttpCall _) => HttpReply.Of(200)));
            run.AddClient("shop", RunShop);
            run.Run();
            return !hasRecovered;
        });
        """;

    [Theory]
    [InlineData("from shop", "Lose it", "holds", "that request will never arrive")]
    [InlineData("from shop", "Delay it", "broken", "The question overtook the payment")]
    [InlineData("from payment", "Lose it", "holds", "Asking saved the shop")]
    [InlineData("from payment", "Delay it", "holds", "Asking saved the shop")]
    public async Task Checkout_Attacked_FailsOnlyForALateRequest(string spot, string fault, string status, string text)
    {
        await chapter.RunCellsAsync("timeout-attack");

        var attacked = await chapter.Attack.ClickAsync(spot, fault);

        Assert.Equal(status, attacked.Status);
        Assert.Contains(text, attacked.Text);
    }

    [Theory]
    [InlineData("PaymentResult.Declined", "PaymentResult.Paid", "broken", "without paying")]
    [InlineData("PaymentResult.Declined", "await PayAndCheck(shop, paymentId)", "broken", "charged twice")]
    [InlineData("var status =", "await shop.Delay(10.Seconds); var status =", "broken", "“failed” payment")]
    [InlineData("return PaymentResult.Paid", "return PaymentResult.Unknown", "faulty", "Ann can pay")]
    [InlineData("PaymentResult.Declined", "PaymentResult.Unknown", "unbroken", "rules hold")]
    public async Task Checkout_Edited_IsSafeOnlyAsUnknown(string find, string edit, string status, string finding)
    {
        await chapter.RunAsync(chapter.Source("timeout-attack").Edit(find, edit));

        var attacked = await chapter.Attack.ShowMeAsync();

        Assert.Equal(status, attacked.Status);
        Assert.Contains(finding, attacked.Finding);
    }

    [Theory]
    [InlineData("before the charge", "48 h", "Ann is charged once")]
    [InlineData("after the charge", "12 h", "Ann is charged once")]
    [InlineData("after the charge", "24 h", "The retry looks like a new payment")]
    public async Task Outage_ChargesTwiceOnlyIfItOutlastsTheKey(string moment, string duration, string text)
    {
        await chapter.RunCellsAsync("settle", "outage-attack");

        var attacked = await chapter.MoveAsync(("Cut the link", moment), ("Outage", duration));

        Assert.Contains(text, attacked.Text);
    }

    [Theory]
    [InlineData("12.Hours", "12.Hours", true)]
    [InlineData("12.Hours", "36.Hours", false)]
    [InlineData("await LookUp(shop, paymentId)", "PaymentResult.Declined", false)]
    [InlineData("await LookUp(shop, paymentId)", "PaymentResult.Paid", false)]
    [InlineData("await LookUp(shop, paymentId)", "PaymentResult.Unknown", false)]
    [InlineData("if (shop.Now < ", "await shop.Delay(1000.Hours); if (shop.Now < ", false)]
    public async Task Outage_IsSurvivedOnlyByReconcilingInTime(string find, string edit, bool isGreen)
    {
        var fix = ReaderSession.ListingOf("01-fallacies.ipynb", "outage-why").Edit(find, edit);

        Assert.Equal(isGreen, await IsGreenAsync(chapter.Source("settle").Edit(Retry, fix), "outage-attack"));
    }

    // The last attempt before the deadline is the first to get through, and it takes ten minutes.
    [Theory]
    [InlineData("13.Hours", "Paid, charges: 1")]
    [InlineData("12.Hours", "Declined, charges: 1")]
    public async Task Reconciling_InAJobThatRunsOften_NeedsTheQuietPeriod(string lookUpFrom, string expected)
    {
        var fix = ReaderSession.ListingOf("01-fallacies.ipynb", "outage-why").Edit("13.Hours", lookUpFrom);

        Assert.Equal(expected, await chapter.RunAsync($$"""
            {{chapter.Source("settle").Edit(Retry, fix).Edit("10.Hours", "30.Seconds")}}
            var sim = new Simulation(seed: 1);
            var job = sim.AddUser("shop", async shop => $"{await SettlePayment(shop, "P7")}");
            sim.AddDurableService("payment", app =>
            {
                IdempotentPaymentApi(app);
                MapLookup(sim, app);
            });
            sim.Network.Install(message => message.From != "shop" || sim.Now > 12.Hours ? null
                : sim.Now < 12.Hours - 1.Minutes ? DeliveryDecision.Drop()
                : DeliveryDecision.Delay(10.Minutes));
            sim.RunFor(14.Hours);
            $"{job.Result}, charges: {GetCharges(sim).Count}"
            """));
    }

    [Theory]
    [InlineData("10.Hours", true)]
    [InlineData("1.Seconds", false)]
    public async Task Outage_WithOnlyLookups_IsSurvivedIfNoRequestCanStillArrive(string pause, bool isGreen)
    {
        var design = chapter.Source("settle").Edit("        result = await Pay(", "        result = await LookUp(")
            .Edit("Delay(10.Hours)", $"Delay(shop.Now < 10.Seconds ? {pause} : 10.Hours)");

        Assert.Equal(isGreen, await IsGreenAsync(design, "outage-attack"));
    }

    [Theory]
    [InlineData("if (!parcels.Contains(webhook.Order))", true)]
    [InlineData("if (parcels.Count < 1)", false)]
    [InlineData("if (webhook.Mac.Length == 32)", false)]
    [InlineData("if (webhook is null)", false)]
    public async Task Replay_IsStoppedOnlyByShippingEachPaidOrderOnce(string guard, bool isGreen)
    {
        await chapter.RunCellsAsync("sign");
        var endpoint = chapter.Source("forged-webhook").Edit("parcels.Add", $"{guard} parcels.Add");

        Assert.Equal(isGreen, await IsGreenAsync(endpoint, "webhooks"));
    }

    [Theory]
    [InlineData("15 s", "on", true)]
    [InlineData("15 s", "off", false)]
    [InlineData("5 s", "on", false)]
    [InlineData("30 s", "on", false)]
    public async Task AddressCache_NeedsEvictionAndAModerateTtl(string ttl, string evicts, bool isWon)
    {
        await chapter.RunCellsAsync("address-cache");

        var moved = await chapter.MoveAsync(("TTL", ttl), ("Forget the address after an error", evicts));

        Assert.Equal(isWon, moved.IsGoalMet);
    }

    [Fact]
    public async Task Rollout_OfAllItsOrders_IsSafeOnlyAsExpandAndContract()
    {
        await chapter.RunCellsAsync("rename", "rollout-order");
        List<string> safe = [];

        foreach (var order in (await chapter.MoveAsync()).Inputs[0].Options)
        {
            if ((await chapter.MoveAsync(("Rollout", order))).IsGoalMet == true)
                safe.Add(order);
        }

        Assert.Equal(["Shop adds price → Queue empties → Billing reads price → Shop drops cents"], safe);
    }

    [Theory]
    [InlineData("Use a binary format, MessagePack")]
    [InlineData("Compress with gzip")]
    public async Task Egress_WithAnotherSingleChange_StaysAboveATenth(string change)
    {
        await chapter.RunCellsAsync("rename", "egress");

        Assert.False((await chapter.MoveAsync((change, "on"))).IsGoalMet);
    }

    [Fact]
    [Trait("Runs", "InFull")]
    public async Task FanOut_WithRarerSlowResponses_SlowsAboutOnePageInTen()
    {
        await chapter.RunCellsAsync("tail-run");

        var chart = await chapter.RunAsync(chapter.Source("tail-chart").Edit("0.01", "0.001").Edit("[1, 25, 50, 100]", "[100]"));

        Assert.Matches(@"measured: (8|9|10|11)\.\d% at 100\. theory: .* 9\.5% at 100", chart);
    }

    [Fact]
    [Trait("Runs", "InFull")]
    public async Task Eviction_WithATenMinuteTtl_RecoversAsFast()
    {
        await chapter.RunCellsAsync("address-book");

        var chart = await chapter.RunAsync(chapter.Source("move-chart").Edit("60.Seconds, evictOnError: true", "600.Seconds, true"));

        Assert.Matches(@"TTL 600 s \+ evict: [^;]*; lowest 0 at 1 s", chart);
    }

    [Fact]
    public async Task Parse_WithThePromptsOptions_NamesTheMissingField()
    {
        var options = chapter.Source("upgrade-why").Split('`').Single(part => part.Contains("RespectRequired"));
        var declarations = chapter.Source("rename").Split("string[] messages")[0].Edit("JsonSerializerOptions.Web", options);

        var error = await chapter.RunAsync($$"""
            {{declarations}}
            var error = "";
            try { Parse<OldOrder>("{\"price\":1999}"); }
            catch (JsonException missing) { error = missing.Message; }
            error
            """);

        Assert.Contains("'cents'", error);
    }

    [Fact]
    public async Task Retries_UnderUnstagedFaults_ChargeOnceOnlyWithTheKeyCheck()
    {
        await chapter.RunAsync(FindWrongCharges);

        Assert.Equal("", await chapter.RunAsync("FindWrongCharges(PayWithRetries, IdempotentPaymentApi)"));
        Assert.NotEqual("", await chapter.RunAsync("FindWrongCharges(PayWithRetries, PaymentApi)"));
    }

    [Fact]
    [Trait("Runs", "InFull")]
    public async Task CatalogClient_UnderUnstagedFaultsWithTheRegistryUp_RecoversOnlyWithEviction()
    {
        await chapter.RunAsync($"{chapter.Source("address-book")}\n{FindStuckClients}");

        Assert.Equal("", await chapter.RunAsync("FindStuckClients(evictOnError: true)"));
        Assert.NotEqual("", await chapter.RunAsync("FindStuckClients(evictOnError: false)"));
    }

    [Fact]
    [Trait("Runs", "InFull")]
    public async Task ProductList_CompressedWhole_IsSeveralTimesLargerThanTheFieldsShown()
    {
        await chapter.RunCellsAsync("rename", "egress");

        Assert.Equal("True", await chapter.RunAsync("TransportCost.Compress(wholeEntities).Length > 2 * shownFields.Length"));
    }

    [Fact]
    public async Task Pay_OverManySeeds_HasChargedAboutHalfOfThoseItCannotConfirm() =>
        Assert.Equal("0.5", await chapter.RunAsync("""
            var runs = Enumerable.Range(1, 10)
                .Select(seed => PlaceOrders("", Pay, PaymentApi, seed: (ulong)seed)).ToList();
            $"{runs.Sum(run => run.NotConfirmedButCharged) / (double)runs.Sum(run => run.NotConfirmed):F1}"
            """));

    [Fact]
    public async Task KeyCheck_WithTheChartsHighestLoss_LeavesOrdersUnconfirmedButChargesNoneTwice() =>
        Assert.Equal("True 0", await chapter.RunAsync("""
            var stats = PlaceOrders("", PayWithRetries, IdempotentPaymentApi, loss: 0.3);
            $"{stats.NotConfirmedButCharged > 0} {stats.ChargedTwice}"
            """));

    [Fact]
    public async Task KeyCheck_TwoCustomersWithoutAKey_ChargesBoth() =>
        Assert.Equal("order 7, order 8", await chapter.RunAsync("""
            var sim = new Simulation(seed: 1);
            sim.AddDurableService("payment", IdempotentPaymentApi);
            foreach (var order in new[] { "order 7", "order 8" })
                sim.AddUser(order, shop => shop.Http().PostAsync("http://payment/pay", new StringContent(order)));
            sim.Run();
            string.Join(", ", sim.StateOf<Payments>("payment")!.Charges.Order())
            """));

    [Fact]
    public async Task CartPage_AsTheStubPrintsIt_FailsOnceTheCatalogMoves()
    {
        var verdict = await chapter.RunAsync(chapter.Source("ex6-stub").Edit("throw new NotSolvedException();", ""));

        Assert.Contains("24 of 30 customers get no page", verdict);
    }

    // ConnectCallback stands in for DNS, which HttpClient consults at the same point. The old server stays healthy.
    [Fact]
    [Trait("Runs", "InFull")]
    public async Task HttpClient_AfterTheAddressChanges_FollowsItOnlyWithAConnectionLifetime() =>
        Assert.Equal("old new", await chapter.RunAsync("""
            using System.Net.Sockets;

            async Task Serve(TcpListener listener, string name)
            {
                using var connection = await listener.AcceptTcpClientAsync();
                using var reader = new System.IO.StreamReader(connection.GetStream());
                var response = $"HTTP/1.1 200 OK\r\nContent-Length: {name.Length}\r\n\r\n{name}";
                while (await reader.ReadLineAsync() is { } line)
                {
                    if (line == "")
                        connection.Client.Send(System.Text.Encoding.ASCII.GetBytes(response));
                }
            }

            async Task<string> CallAfterAMove(SocketsHttpHandler handler)
            {
                using var listener = new TcpListener(System.Net.IPAddress.Loopback, 0);
                listener.Start();
                var port = ((System.Net.IPEndPoint)listener.LocalEndpoint).Port;
                var currentServer = "old";
                handler.UseProxy = false;
                handler.ConnectCallback = (_, _) =>
                {
                    _ = Serve(listener, currentServer);
                    return new(new TcpClient("127.0.0.1", port).GetStream());
                };
                using var http = new HttpClient(handler);
                await http.GetStringAsync("http://catalog.test");
                currentServer = "new";
                return await http.GetStringAsync("http://catalog.test");
            }

            var byDefault = await CallAfterAMove(new());
            var whenExpired = await CallAfterAMove(new() { PooledConnectionLifetime = TimeSpan.Zero });
            $"{byDefault} {whenExpired}"
            """));

    private async Task<bool> IsGreenAsync(string design, string gameCellId)
    {
        await chapter.RunAsync(design);
        await chapter.RunCellsAsync(gameCellId);
        var game = await chapter.MoveAsync();
        return (await game.JudgeAsync()).Kind == "unbroken";
    }

    public sealed class Chapter() : ReaderSession("01-fallacies.ipynb")
    {
        public override async ValueTask InitializeAsync()
        {
            await RunCellsAsync("setup", "payment-api", "buy-run", "retry-loop", "key-check");
            await RunAsync(UnstagedFaults.Cell);
        }
    }
}
