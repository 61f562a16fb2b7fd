namespace Chapters.Tests.Advice;

/// <summary>Chapter 18's solutions hold beyond their checks, and its starter does what the text says.</summary>
[Trait("Runs", "InCi")]
public sealed class OnCallChapterTests(OnCallChapterTests.Session session) : IClassFixture<OnCallChapterTests.Session>
{
    private const string Chapter = "18-on-call.ipynb";

    private static string Starter =>
        $"{ReaderSession.SourceOf(Chapter, "own-design")}\n{ReaderSession.SourceOf(Chapter, "own-search")}";

    private static string RepairedStarter => Starter.Edit("List<string>", "HashSet<string>");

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

    [Theory]
    [InlineData(1, true)]
    [InlineData(2, false)]
    public async Task LoadPhone_AfterEmptyServersJoin_FindsEveryRowOnlyWithOneOfThem(int added, bool findsAll) =>
        Assert.Equal($"{findsAll}", await session.RunAsync($$"""
            var sim = new Simulation(seed: 1);
            var oldRing = ConsistentHashRing.Of(Keys.Numbered("db ", 3));
            var newRing = ConsistentHashRing.Of(Keys.Numbered("db ", 3 + {{added}}));
            foreach (var db in newRing.Nodes)
                sim.AddDurableService(db, ProfileDatabase);
            var customers = Keys.Numbered("user-", 50);
            var user = sim.AddUser("api", async api =>
            {
                await Task.WhenAll(customers.Select(key => SavePhone(api, oldRing, key, phone: key)));
                var phones = await Task.WhenAll(customers.Select(key => LoadPhone(api, newRing, key)));
                return phones.SequenceEqual(customers);
            });
            sim.RunFor(5.Seconds);
            user.Result
            """));

    [Fact]
    public async Task Starter_AsPrinted_FindsTheDoubleReward() =>
        Assert.Contains("Invariant broken: a review is rewarded twice", await session.RunAsync(Starter));

    [Fact]
    public async Task Starter_RepairedAsTheTextSays_PassesWithoutADoubt() =>
        Assert.StartsWith("No failure", await session.RunAsync(RepairedStarter));

    [Fact]
    public async Task Starter_WhoseWorkerDoesNotWaitForTheDatabase_FindsTheLostReward()
    {
        var result = await session.RunAsync(RepairedStarter.Edit("await app.Call(\"db\"", "app.Send(\"db\""));

        Assert.Contains("“an accepted review is rewarded” is still false", result);
    }

    public sealed class Session() : ReaderSession("solutions/18-on-call.ipynb")
    {
        public override async ValueTask InitializeAsync()
        {
            await RunCellsAsync("setup", "ex4-quorum", "ex6-billing");
            await RunAsync(WithoutCheck("ex4-solution"));
        }

        private string WithoutCheck(string cellId) => Source(cellId).Split("Chapter18.")[0];
    }
}
