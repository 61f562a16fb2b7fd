namespace Chapters.Tests.Advice;

/// <summary>
/// The core solutions of chapters 00 to 04 also work where their checks don't look: with a second user, and with a
/// server that responds with an error instead of falling silent.
/// </summary>
[Trait("Runs", "InCi")]
public sealed class ModelAnswerTests(ModelAnswerTests.Solutions solutions) : IClassFixture<ModelAnswerTests.Solutions>
{
    private const string FailFast = """
        Simulation CreateSimulation() => new(seed: 1, latency: 5.Milliseconds, timeout: 1.Seconds);

        void FailFast<TRequest>(Service server) where TRequest : notnull
        {
            string Refuse(TRequest request) => throw new UnavailableException("Starting up.");
            server.Map((TRequest request) => Refuse(request));
        }
        """;

    private static readonly string SessionToken = $$"""
        {{AnswerOf("04-consistency-models", "ex6-solution")}}

        void BrokenReplica(Service db)
        {
            FailFast<Read>(db);
            FailFast<Copy>(db);
        }

        Simulation BuildShop(params string[] broken)
        {
            var sim = CreateSimulation();
            foreach (var name in new[] { "Primary", "Replica A", "Replica B" })
                sim.AddDurableService(name, broken.Contains(name) ? BrokenReplica : DatabaseServer);
            return sim;
        }
        """;

    [Fact]
    public async Task VersionedPrimary_WithTwoWriters_PassesTheSearch()
    {
        var verdict = await solutions.RunAsync($$"""
            {{solutions.Source("ex4-parts")}}
            {{AnswerOf("00-start-here", "ex4-solution")}}

            FaultSearch.Run(sim =>
            {
                sim.AddDurableService("left", VersionedPrimary);
                sim.AddDurableService("right", VersionedReplica);
                sim.AddUser("Ann", ann => ann.Call("left", new Write("apples")));
                sim.AddUser("Bob", bob => bob.Call("left", new Write("pears")));
                sim.Eventually("the replicas agree", () => sim.StateOf<string>("left") == sim.StateOf<string>("right"));
                sim.RunFor(10.Seconds);
            })
            """);

        Assert.StartsWith("No failure", verdict);
    }

    [Fact]
    public async Task PayOrder_FirstServerFailsFast_ChargesEachOrderOnceThroughTheSecond()
    {
        var charges = await solutions.RunAsync($$"""
            {{AnswerOf("01-fallacies", "ex5-solution")}}

            var sim = CreateSimulation();
            var charges = new List<string>();
            sim.AddService("pay-1", FailFast<PayRequest>);
            sim.AddService("pay-2", PaymentServer);
            sim.AddDurableService("ledger", db => Ledger(db, charges));
            sim.AddUser("Ann", shop => Task.WhenAll(PayOrder(shop, "order 7"), PayOrder(shop, "order 7")));
            sim.AddUser("Bob", shop => PayOrder(shop, "order 8"));
            sim.Run();
            string.Join(", ", charges.Order())
            """);

        Assert.Equal("order 7, order 8", charges);
    }

    [Fact]
    public async Task BuySeat_ReplicasFailFast_AnswersOnlyWhileAMajorityVotes()
    {
        await solutions.RunAsync($$"""
            {{AnswerOf("02-cap", "ex5-solution")}}

            async Task<string> TryBuy(Client app)
            {
                try
                {
                    return await BuySeat(app) ? "wins" : "loses";
                }
                catch (UnavailableException)
                {
                    return "must retry";
                }
            }

            string Sell(params string[] broken)
            {
                var sim = CreateSimulation();
                foreach (var city in new[] { "Paris", "Oslo", "Tokyo" })
                    sim.AddDurableService(city, broken.Contains(city) ? FailFast<Buy> : TicketServer);
                sim.AddUser("Ann", TryBuy);
                sim.AddUser("Bob", after: 500.Milliseconds, TryBuy);
                sim.Run();
                return sim.Outcome;
            }
            """);

        Assert.Equal("Ann wins, and Bob loses", await solutions.RunAsync("""Sell("Paris")"""));
        Assert.Equal("Ann must retry, and Bob must retry", await solutions.RunAsync("""Sell("Paris", "Oslo")"""));
    }

    [Fact]
    public async Task LoadAddress_ReplicasFailFast_ReadsFromTheNextServer()
    {
        await solutions.RunAsync($$"""
            {{SessionToken}}

            string Visit(params string[] broken)
            {
                var sim = BuildShop(broken);
                var ann = sim.AddUser("Ann", async app =>
                {
                    var cookies = new Dictionary<string, int>();
                    await SaveAddress(app, "Oak St", cookies);
                    return await LoadAddress(app, cookies);
                });
                sim.Run();
                var lastRead = sim.Trace.Events.Last(happened => happened.Message?.Body is Read);
                return $"{ann.Result} from {lastRead.Message!.To}";
            }
            """);

        Assert.Equal("Oak St from Replica B", await solutions.RunAsync("""Visit("Replica A")"""));
        Assert.Equal("Oak St from Primary", await solutions.RunAsync("""Visit("Replica A", "Replica B")"""));
    }

    [Fact]
    public async Task LoadAddress_ForAUserWhoOnlyReads_NeverGoesBackward()
    {
        var shown = await solutions.RunAsync($$"""
            {{SessionToken}}

            var sim = BuildShop();
            sim.Faults.Hold("Primary", "Replica B");
            sim.At(500.Milliseconds, () => sim.Faults.Crash("Replica A"));
            sim.AddUser("Ann", app => SaveAddress(app, "Oak St", []));
            var bob = sim.AddUser("Bob", after: 100.Milliseconds, async app =>
            {
                var cookies = new Dictionary<string, int>();
                var first = await LoadAddress(app, cookies);
                await app.Delay(1.Seconds);
                return $"{first}, then {await LoadAddress(app, cookies)}";
            });
            sim.Run();
            bob.Result
            """);

        Assert.Equal("Oak St, then Oak St", shown);
    }

    // Ann corrects a typo in a second tab before the first tab has its response, and Replica A has only the typo.
    [Theory]
    [InlineData("Math.Max", "Oak St")]
    [InlineData("Overwrite", "Oak Rd")]
    public async Task SaveAddress_ResponsesOvertakeEachOther_NeedsTheHigherToken(string merge, string expected)
    {
        var shown = await solutions.RunAsync($$"""
            int Overwrite(int version, int token) => version;
            {{SessionToken.Edit("Math.Max", merge)}}

            var sim = BuildShop();
            var cookies = new Dictionary<string, int>();
            sim.AddUser("slow tab", app => SaveAddress(app, "Oak Rd", cookies));
            sim.Network.Connect("slow tab", "Primary", new() { Latency = 80.Milliseconds });
            sim.At(90.Milliseconds, () => sim.Faults.Hold("Primary", "Replica A"));
            sim.AddUser("fast tab", after: 100.Milliseconds, app => SaveAddress(app, "Oak St", cookies));
            var reload = sim.AddUser("reload", after: 1.Seconds, app => LoadAddress(app, cookies));
            sim.Run();
            reload.Result
            """);

        Assert.Equal(expected, shown);
    }

    /// <summary>Gets a solution without its last line, whose search other tests run.</summary>
    private static string AnswerOf(string chapter, string cellId)
    {
        var source = ReaderSession.SourceOf($"solutions/{chapter}.ipynb", cellId);
        return source[..source.LastIndexOf('\n')];
    }

    public sealed class Solutions() : ReaderSession("solutions/00-start-here.ipynb")
    {
        public override async ValueTask InitializeAsync()
        {
            await RunCellsAsync("setup");
            await RunAsync(FailFast);
        }
    }
}
