namespace Chapters.Tests.Advice;

/// <summary>Chapter 12's handlers, relay, log and saga keep the guarantees that the text claims for them.</summary>
[Trait("Runs", "InCi")]
public sealed class MessagingChapterTests(MessagingChapterTests.Chapter chapter)
    : IClassFixture<MessagingChapterTests.Chapter>
{
    private const string CallBank = "ChargeCard(app, orderId: message.Body);";
    private const string ChargeThenAck = $"await {CallBank}\n    Ack(app, message);";

    [Theory]
    [InlineData("AckLast", "DeduplicatingBank", true)]
    [InlineData("AckFirst", "DeduplicatingBank", false)]
    [InlineData("AckLast", "Bank", false)]
    public async Task Payment_UnderUnstagedFaults_ChargesOnceOnlyWithBothHalves(string handler, string bank, bool isSafe)
    {
        var failing = await chapter.RunAsync($$"""
            Unstaged.FailingSeeds({{Sweep.Of(300, 30)}}, 1.Seconds, faults =>
            {
                var orders = new HashSet<object>();
                async Task Handle(Service app, Deliver message)
                {
                    await {{handler}}(app, message);
                    orders.Add(message.Body);
                }
                var sim = RunQueue(faults, Handle, order => $"order {order}", ("bank", {{bank}}));
                return CountCharges(sim) != 20 || orders.Count != 20;
            })
            """);

        Assert.Equal(isSafe, string.IsNullOrEmpty(failing));
    }

    [Theory]
    [InlineData("throw;", "throw;", true)]
    [InlineData("throw;", "{ Ack(app, message); return; }", false)]
    [InlineData("await app.Call(\"dead", "_ = app.Call(\"dead", false)]
    public async Task PayOrDeadLetter_UnderUnstagedFaults_AcksOnlyWhatIsStored(string before, string after, bool isSafe)
    {
        var source = Change("cashier", before, after);

        var failing = await chapter.RunAsync($$"""
            {{source.Edit("PayOrDeadLetter", "Cashier")}}
            Unstaged.FailingSeeds({{Sweep.Of(300, 30)}}, 1.Seconds, faults =>
            {
                var store = new HashSet<string>();
                RunQueue(faults, (app, message) => Cashier(app, message, GiveUpByError),
                    order => order % 2 == 0 ? $"{order}" : $"{order} EUR",
                    ("database", Store(store, failsFirst: true)),
                    ("dead letters", Store(store, failsFirst: false)));
                return store.Count != 20;
            })
            """);

        Assert.Equal(isSafe, string.IsNullOrEmpty(failing));
    }

    // Another relay sends and deletes this one's row, and a new order arrives, while this one is stalled.
    [Theory]
    [InlineData("shop.Send(")]
    [InlineData("shop.Execute($\"DELETE")]
    public async Task Relay_StalledWhileAnotherRuns_LosesNoMessage(string stalledBefore)
    {
        var relay = Copy(Change("outbox-run", stalledBefore, $"stall?.Invoke(); {stalledBefore}"));

        Assert.Equal("a b", await chapter.RunAsync($$"""
            Action stall = null;
            {{relay}};
            var database = Worker.Start(shopSchema);
            stall = () =>
            {
                stall = null;
                RelayOutbox(database);
                database.Execute($"INSERT INTO outbox (message) VALUES ('b')");
            };
            SaveWithOutboxCopy(database, "a");
            string.Join(' ', database.Sent.Distinct())
            """));
    }

    // Consumers of one partition overlap, as they do when a stalled one wakes up after a rebalance, and some crash.
    [Fact]
    public async Task ConsumerGroup_StalledAndCrashingConsumers_SkipsNoEvent() => Assert.Empty(await chapter.RunAsync($$"""
        Unstaged.FailingSeeds({{Sweep.Of(300, 30)}}, 100.Milliseconds, faults =>
        {
            var (sim, log, handled) = (new Simulation(faults.Seed), new PartitionedLog(1), new HashSet<ShopEvent>());
            for (var order = 0; order < 20; order++)
                log.Append("key", new($"order {order}", "placed"));
            var group = new ConsumerGroup(log);
            foreach (var (i, start) in faults.CallTimes(4).Index())
            {
                sim.AddClient($"consumer {i}", async app =>
                {
                    await app.Delay(start);
                    await CatchErrors(group.Consume(0, async shopEvent =>
                    {
                        await app.Delay(faults.Random.Next(30).Milliseconds);
                        handled.Add(i > 0 && faults.Random.Chance(0.1) ? throw new IOException("Crash") : shopEvent);
                    }));
                });
            }
            sim.Run();
            return handled.Count != 20;
        })
        """) ?? "");

    // The shop crashes at each step, and for each of those, so does the consumer.
    [Fact]
    public async Task OutboxAndInbox_CrashedAnywhere_DebitOncePerSavedOrder() => Assert.Equal(
        "0 saved, 100 left; 1 saved, 80 left",
        await chapter.RunAsync("""
            IEnumerable<string> CrashConsumer(Worker shop)
            {
                var saved = shop.ExecuteScalar<long>($"SELECT COUNT(*) FROM orders");
                void Deliver(Worker payment)
                {
                    foreach (var orderId in shop.Sent.Skip(payment.Sent.Count))
                        DebitInTransaction(payment, orderId);
                }
                return Worker.KilledAtEveryStep(paymentSchema, Deliver, Deliver)
                    .Select(payment => $"{saved} saved, {GetBalance(payment)} left");
            }

            string.Join("; ", Worker.KilledAtEveryStep(shopSchema, shop => SaveWithOutbox(shop, "order 1"), RelayOutbox)
                .SelectMany(CrashConsumer).Distinct())
            """));

    [Theory]
    [InlineData("{order}", "60 euros, 0 points")]
    [InlineData("{operation} {order}", "60 euros, 2 points")]
    public async Task Inbox_SharedByTwoHandlers_NeedsTheOperationInItsKey(string key, string expected)
    {
        var award = Change("together", "account SET balance = balance - 20", "points SET total = total + 1");

        Assert.Equal(expected, await chapter.RunAsync($$"""
            {{award.Split("\n\n")[0].Edit("DebitInTransaction", "AwardPoint")}}
            var shared = Worker.Start(paymentSchema + "CREATE TABLE points AS SELECT 0 AS total;");
            string KeyOf(string operation, string order) => $"{{key}}";
            foreach (var order in new[] { "order 1", "order 2", "order 1" })
            {
                DebitInTransaction(shared, KeyOf("debit", order));
                AwardPoint(shared, KeyOf("award", order));
            }
            $"{GetBalance(shared)} euros, {shared.ExecuteScalar<long>($"SELECT total FROM points")} points"
            """));
    }

    [Theory]
    [InlineData("12-messages.ipynb", "ex6-stub", "[]")]
    [InlineData("solutions/12-messages.ipynb", "ex6-solution", "[Dune #8]")]
    public async Task Relay_WhenTheBrokerRejectsOneLine_GetsPastItOnlyInTheSolution(
        string notebook, string cell, string published)
    {
        var design = ReaderSession.SourceOf(notebook, cell).Split("Chapter12.")[0];
        if (cell == "ex6-stub")
            design = design.Edit("throw new NotSolvedException();", "");

        Assert.Equal(published, await chapter.RunAsync($$"""
            {{design}}
            var accepted = new List<object>();
            var flow = new Simulation(seed: 1);
            flow.AddDurableService("orders", db => OrderDatabase(db, [new(7, "Atlas"), new(8, "Dune")]));
            flow.AddService("relay", Relay);
            flow.AddDurableService("queue", app => app.Map((Publish publish) =>
            {
                if (publish.Body is OrderLine { Book: "Atlas" })
                    throw new IOException("The message is too large.");
                accepted.Add(publish.Body);
            }));
            flow.RunFor(1.Minutes);
            $"[{string.Join(", ", accepted)}]"
            """));
    }

    // The first handler is the prompt's, and the second doesn't wait for the receipt.
    [Theory]
    [InlineData($"Ack(app, message); await {CallBank}")]
    [InlineData($"var receipt = {CallBank} Ack(app, message); await receipt;")]
    public async Task Ack_NextToTheCharge_StillLeavesADangerousCrash(string steps) =>
        Assert.Contains("Moved can lose a charge", await chapter.RunAsync($"""
            {Change("payment", ChargeThenAck, steps).Edit("Task Ack", "Task MovedAck")}
            CrashAtEveryMoment(RunCheckout, ("moved", MovedAckLast))
            """));

    [Theory]
    [InlineData("Bank", "Crash", "Ann pays 40 euros instead of 20", "doesn't deduplicate")]
    [InlineData("DeduplicatingBank", "Crash", "Ann pays 20 euros.", "so charges nothing")]
    [InlineData("Bank", "Isolate", "Ann pays 40 euros instead of 20", "so redeliver")]
    public async Task Checkout_WithAnotherBankOrFault_SaysWhy(string bank, string fault, string title, string why)
    {
        var picture = await chapter.RunAsync($$"""
            var run = new Simulation(seed: 1, latency: 1.Milliseconds, timeout: 50.Milliseconds);
            AddShop(run, AckLast, {{bank}});
            run.At(8.5.Milliseconds, () => run.Faults.{{fault}}("payment"));
            run.At(30.Milliseconds, run.Faults.EndAll);
            run.RunFor(1.Seconds);
            DrawHandlers(run)
            """);

        Assert.StartsWith(title, picture);
        Assert.Matches($@"\(\d\) .*{why}", picture);
    }

    [Theory]
    [InlineData(2, 1)]
    [InlineData(500, 1)]
    [InlineData(2, 40)]
    public async Task DeliveryLimit_AtAnyTraffic_SetsAsideOnlyThePoison(int everyMs, int inFlight) => Assert.Equal(
        "in DLQ 1, paid 39",
        await chapter.RunAsync($$"""
            var stream = new Simulation(seed: 1, new() { CallTimeout = 50.Milliseconds });
            stream.AddNode("queue", new MessageQueue(["a", "b"], new() { MaxInFlight = {{inFlight}} }));
            foreach (var name in new[] { "a", "b" })
                stream.AddService(name, app => app.Map((Deliver order) => PayOrDeadLetter(app, order, GiveUpAfterFive)));
            stream.AddDurableService("database", Table);
            stream.AddDurableService("dead letters", Table);
            stream.AddClient("shop", shop => PublishOrders(shop, 40, {{everyMs}}.Milliseconds, malformed: [10]));
            stream.RunFor(30.Seconds);
            CountFates(stream)
            """));

    // The copies get other names, so that the other tests keep the chapter's relay.
    [Fact]
    public async Task Relay_ChangedAsThePromptSays_LosesAMessage()
    {
        var lines = chapter.Source("outbox-run").Edit("Outbox", "Swapped").Split('\n');
        Array.Reverse(lines, Array.FindIndex(lines, line => line.Contains("shop.Send", StringComparison.Ordinal)), 2);

        Assert.Matches("send: order 1 +1 +0", await chapter.RunAsync(string.Join('\n', lines)));
    }

    [Fact]
    public async Task GiveUpByError_WithPoisonAndAnOutage_DeadLettersOnlyThePoison() => Assert.Equal(
        "in DLQ 1, paid 39",
        await chapter.RunAsync($$"""
            {{Change("outage", "malformed: []", "malformed: [poison]")
                .Edit("RunOutage(", "RunPoisoned(int poison, ")}}
            string.Join("; ", (
                from order in Enumerable.Range(1, 40)
                from maxInFlight in new[] { 1, 40 }
                select CountFates(RunPoisoned(order, "", GiveUpByError, maxInFlight).Item2)).Distinct())
            """));

    [Fact]
    public async Task ConsumerGroup_AtAnySpeed_KeepsOrdersInSequenceOnlyIfKeyedByOrder() => Assert.Equal(
        "True False",
        await chapter.RunAsync("""
            bool IsAlwaysInSequence(Func<ShopEvent, string> keyOf) => Enumerable.Range(1, 200).All(seed =>
                RunGroup(PublishEvents(keyOf), consumerCount: 1 + seed % 3, (ulong)seed, jitterMs: 100) is { Count: 8 } bars
                && !bars.Exists(bar => bar.IsFault));

            $"{IsAlwaysInSequence(e => e.OrderId)} {IsAlwaysInSequence(e => e.Status)}"
            """));

    [Theory]
    [InlineData("nothing", "reserve charge ship")]
    [InlineData("reserve", "reserve")]
    [InlineData("charge", "reserve charge release")]
    [InlineData("ship", "reserve charge ship refund release")]
    public async Task RunSaga_CrashedAnywhere_CompensatesTheCompletedStepsInReverse(string rejects, string commands) =>
        Assert.Equal(commands, await chapter.RunAsync($$"""
            void Sell(Worker shop) => RunSaga(shop, new Services("{{rejects}}"));

            string.Join("; ", Worker.KilledAtEveryStep(sagaSchema, Sell, Sell)
                .Select(shop => string.Join(' ', shop.Sent.Distinct())).Distinct())
            """));

    [Fact]
    public async Task Saga_ChangedAsThePromptSays_RefundsNothing()
    {
        var changed = chapter.Source("saga-island").Edit("\"ship\"", "\"charge\"");

        Assert.Contains("The saga runs reserve, charge, release.", await chapter.RunAsync(changed));
    }

    // A changed cell gets other names, so that the other tests keep the chapter's code.
    private static string Copy(string source) =>
        new[] { "DebitInTransaction", "RelayOutbox", "SaveWithOutbox" }
            .Where(source.Contains)
            .Aggregate(source, (text, name) => text.Edit(name, $"{name}Copy"));

    private string Change(string cell, string before, string after) =>
        chapter.Source(cell).Edit(before, after);

    [Fact]
    public async Task Crash_RepeatsTheChargeBeforeALateAck_AndLosesItAfterAnEarlyOne()
    {
        const string Charge = "    await ChargeCard(app, orderId: message.Body);\n";
        const string Ack = "    Ack(app, message);\n";
        var handlers = chapter.Source("payment");
        var twice = await (await chapter.AttackAsync(handlers, "tuesday")).ClickAsync("sends “charge", "Crash");

        var moved = await chapter.AttackAsync(handlers.Edit(Charge + Ack, Ack + Charge), "tuesday");
        var replayed = await moved.ReplayAsync(twice);
        var never = await moved.ClickAsync("sends “ack", "Crash");
        await chapter.RunCellsAsync("payment");

        Assert.Contains("looks like a new order", twice.Text);
        Assert.Equal("holds", replayed.Status);
        Assert.Contains("nobody retries", never.Text);
    }

    public sealed class Chapter() : ReaderSession("12-messages.ipynb")
    {
        // Publishes 20 orders, each until it is confirmed, while faults hit the queue, the consumer and its services.
        private const string RunQueue = """
            Action<Service> Store(HashSet<string> saved, bool failsFirst) => db =>
            {
                var seen = new HashSet<object>();
                db.Map(async (object row) =>
                {
                    var isFirst = seen.Add(row);
                    if (failsFirst && isFirst)
                        await db.Delay(Timeout.InfiniteTimeSpan);
                    saved.Add($"{row}");
                });
            };

            string CountFates(Simulation sim) => string.Join(", ",
                FollowOrders(sim).CountBy(order => order.Fate).Select(fate => $"{fate.Key} {fate.Value}").Order());

            async Task CatchErrors(Task work) { try { await work; } catch (IOException) { } }

            Simulation RunQueue(Unstaged faults, Handler handler, Func<int, string> bodyOf,
                params (string Name, Action<Service> Startup)[] services)
            {
                var sim = new Simulation(faults.Seed, new() { CallTimeout = 50.Milliseconds, Trace = false });
                var options = new QueueOptions { VisibilityTimeout = 40.Milliseconds, MaxInFlight = 5 };
                sim.AddNode("queue", new MessageQueue("payment", options));
                sim.AddService("payment", app => app.Map((Deliver message) => handler(app, message)));
                foreach (var (name, startup) in services)
                    sim.AddDurableService(name, startup);
                foreach (var (order, start) in faults.CallTimes(20).Index())
                {
                    sim.AddClient($"shop {order}", async shop =>
                    {
                        await shop.Delay(start);
                        while (true)
                        {
                            try { await shop.Call("queue", new Publish(bodyOf(order)), 50.Milliseconds); return; }
                            catch (TimeoutException) { }
                        }
                    });
                }
                faults.Inject(sim, ["queue", "payment", .. services.Select(service => service.Name)]);
                sim.RunUntilIdle();
                return sim;
            }
            """;

        // One submission compiles much faster than twenty. Each cell's last expression is only there to be shown.
        public override async ValueTask InitializeAsync()
        {
            string[] declarations =
            [
                "consumer", "shop", "payment", "crash-grid", "slow-setup", "tables", "cashier", "draw-orders",
                "outage", "log", "log-setup", "group", "group-setup", "saga-services", "saga", "saga-draw",
            ];
            string[] experiments = ["storm-once", "together", "outbox-run", "away"];
            var sources = declarations.Select(Source)
                .Concat(experiments.Select(Source).Select(cell => cell[..cell.LastIndexOf("\n\n", StringComparison.Ordinal)]));

            await RunCellsAsync("setup");
            await RunAsync(string.Join('\n', [.. sources, UnstagedFaults.Cell, RunQueue]));
        }
    }
}
