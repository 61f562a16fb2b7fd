namespace Chapters.Tests.Advice;

/// <summary>Chapter 18's solutions hold for customers and events that their checks don't have.</summary>
[Trait("Runs", "InCi")]
public sealed class OnCallChapterTests(OnCallChapterTests.Session session) : IClassFixture<OnCallChapterTests.Session>
{
    // Like Stripe, the bank repeats a key's first result, even a decline.
    private const string WalletScenario = """
        string RunWallet(bool declinesFirstKey, Action<Simulation, List<int>> stage)
        {
            var sim = new Simulation(seed: 1);
            List<int> entries = [20, -17];
            Dictionary<string, bool> isDeclined = [];
            sim.AddService("billing", Billing);
            sim.AddDurableService("replica", WalletReplica);
            sim.AddDurableService("primary", db => WalletPrimary(db, entries));
            sim.AddDurableService("bank", bank => bank.Map((Charge charge) =>
            {
                isDeclined.TryAdd(charge.Key, declinesFirstKey && isDeclined.Count == 0);
                if (isDeclined[charge.Key])
                    throw new InvalidOperationException("card_declined");
            }));
            stage(sim, entries);
            sim.RunFor(10.Seconds);
            return $"{isDeclined.Count(key => !key.Value)} charged, {entries.Sum()} euros";
        }
        """;

    [Fact]
    public async Task TopUpKeys_OfTwoCustomersWithEqualWallets_Differ()
    {
        var result = await session.RunAsync("""
            var sim = new Simulation(seed: 1);
            var charged = new Dictionary<string, int>();
            sim.AddService("billing for Ann", app => TopUpRegularly(app, "Ann"));
            sim.AddService("billing for Bob", app => TopUpRegularly(app, "Bob"));
            sim.AddDurableService("replica", db => db.Map("load", () => new Wallet(Euros: 4, TopUps: 1)));
            sim.AddDurableService("primary", db => db.Map((Credit _) => { }));
            sim.AddDurableService("bank", bank => bank.Map((Charge charge) => charged.TryAdd(charge.Key, 1)));
            sim.RunFor(5.Seconds);
            $"{charged.Count} charges"
            """);

        Assert.Contains("2 charges", result);
    }

    [Fact]
    public async Task TopUp_WhenARefundArrivesBeforeItsCredit_IsChargedOnce() =>
        Assert.Equal("1 charged, 24 euros", await session.RunAsync("""
            RunWallet(declinesFirstKey: false, (sim, entries) =>
            {
                sim.Faults.Begin(Fault.CrashBeforeSending("billing", "primary", downtime: 1.Seconds));
                sim.At(1.5.Seconds, () => entries.Add(1));
            })
            """));

    [Theory]
    [InlineData("", "0 charged, 3 euros")]
    [InlineData("""await support.Call("primary", new Credit("Ann's top-up 1", Euros: 0));""", "1 charged, 23 euros")]
    public async Task TopUp_AfterADecline_ResumesOnlyOnceThatKeyIsRecorded(string record, string expected) =>
        Assert.Equal(expected, await session.RunAsync($$"""
            RunWallet(declinesFirstKey: true, (sim, _) =>
                sim.AddUser("support", after: 3.Seconds, async support => { {{record}} }))
            """));

    [Fact]
    public async Task MoveKey_ForManyCustomers_KeepsCorrectionsThatOneServerMissed() =>
        Assert.Equal("20 of 20", await session.RunAsync("""
            var sim = new Simulation(seed: 1);
            var oldRing = ConsistentHashRing.Of(["db 1", "db 2", "db 3"]);
            var newRing = oldRing.Add("db 4").Add("db 5");
            foreach (var db in newRing.Nodes)
                sim.AddDurableService(db, ProfileDatabase);
            var customers = Keys.Numbered("user-", 20);
            var user = sim.AddUser("api", async api =>
            {
                await Task.WhenAll(customers.Select(key => SavePhone(api, oldRing, key, "typo")));
                using (sim.Faults.Crash("db 1"))
                using (sim.Faults.Refuse("db 1"))
                    await Task.WhenAll(customers.Select(key => SavePhone(api, oldRing, key, phone: key)));
                await Task.WhenAll(customers.Select(key => MoveKey(api, oldRing, newRing, key)));
                var phones = await Task.WhenAll(customers.Select(key => LoadPhone(api, newRing, key)));
                return $"{customers.Zip(phones).Count(pair => pair.First == pair.Second)} of {customers.Count}";
            });
            sim.RunFor(5.Seconds);
            user.Result
            """));

    public sealed class Session() : ReaderSession("solutions/18-on-call.ipynb")
    {
        public override async ValueTask InitializeAsync()
        {
            await RunCellsAsync("setup", "ex4-quorum", "ex6-billing");
            await RunAsync(WithoutCheck("ex4-solution") + WithoutCheck("ex6-solution") + WalletScenario);
        }

        private string WithoutCheck(string cellId) => Source(cellId).Split("Chapter18.")[0];
    }
}
