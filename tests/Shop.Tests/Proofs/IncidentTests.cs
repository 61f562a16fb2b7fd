using System.Text.RegularExpressions;
using static Shop.Tests.Proofs.Variant;

namespace Shop.Tests.Proofs;

/// <summary>The incidents fail for each bug and each wrong fix, and pass for each right one.</summary>
public sealed class IncidentTests
{
    // What the broken shop's first failure says, for each ticket.
    private static readonly string[] Symptoms =
    [
        "charged 2 times", "told that her card was declined", "sold 3", "no record of her order", "never heard of it",
        "She has 40", "hasn't shipped", "query 10 times", "20 EUR", "still waiting", "doesn't show that", "different trace",
    ];

    private static readonly Dictionary<string, ShopBuild> BrokenBuilds = [];

    public static TheoryData<int> Tickets => [.. Enumerable.Range(1, TicketTests.Classes.Length)];

    public static TheoryData<int, string> Right =>
        [.. Sweep.RowsOf(RightFixes.All).Select(fix => (fix.Ticket, fix.Name))];

    public static TheoryData<int, string> Wrong =>
        [.. Sweep.RowsOf(WrongFixes.All).Select(fix => (fix.Ticket, fix.Name))];

    [Theory]
    [MemberData(nameof(Tickets))]
    [Trait("Runs", "InFull")]
    public async Task BrokenShop_FailsWithTheTicketsSymptom_AndAlwaysTellsTheSameStory(int ticket)
    {
        var verdict = await Verdict.OfAsync(BrokenOn("Sqlite"), ticket);

        verdict.Is(Outcome.Fails, Symptoms[ticket - 1]);
        for (var run = 1; run < Sweep.Of(5, sample: 2); run++)
            Assert.Equal(verdict, await Verdict.OfAsync(BrokenOn("Sqlite"), ticket));
    }

    [Theory]
    [Trait("Runs", "InCi")]
    [InlineData(3, "read Products -> Stock = 2", "update Products (Stock = 1)")]
    [InlineData(9, "in the cache -> miss", "PriceCents = 2000", "from the cache -> it isn't there", "store product:1", "-> hit")]
    [InlineData(12, "insert into Queue  [Ann's trace]", "read Queue  [no trace]", "(201)  [NEW trace #1]")]
    public async Task BrokenShopsStory_ShowsTheTicketsSubject(int ticket, params string[] steps)
    {
        var story = (await Verdict.OfAsync(BrokenOn("Sqlite"), ticket)).Message;

        Assert.Matches(string.Join("(?s:.*)", steps.Select(Regex.Escape)), story);
    }

    [Fact]
    [Trait("Runs", "InCi")]
    public async Task Readme_ShowsARealFailure() => Assert.Contains(
        (await Verdict.OfAsync(BrokenOn("Sqlite"), 4)).Message.ReplaceLineEndings("\n"),
        File.ReadAllText(PathOf("README.md")));

    [Theory]
    [Trait("Runs", "InFull")]
    [MemberData(nameof(Tickets))]
    public async Task OnPostgres_TheBrokenShopFailsAndTheRepairedOnePasses(int ticket)
    {
        LabServers.Require();

        (await Verdict.OfAsync(BrokenOn("Postgres"), ticket)).Is(Outcome.Fails, Symptoms[ticket - 1]);
        (await Verdict.OfAsync(ShopBuild.Current with { Database = "Postgres" }, ticket)).Is(Outcome.Passes);
    }

    [Fact]
    [Trait("Runs", "InCi")]
    public async Task OnPostgres_TheHappyPathPasses()
    {
        LabServers.Require();

        (await Verdict.OfAsync(ShopBuild.Current with { Database = "Postgres" }, typeof(Incidents.HappyPath))).Is(Outcome.Passes);
    }

    [Theory]
    [Trait("Runs", "InFull")]
    [MemberData(nameof(Tickets))]
    public async Task RestoringOneBug_FailsItsTicket(int ticket) =>
        (await Verdict.OfAsync(WithBug(ticket).Build("Sqlite"), ticket)).Is(Outcome.Fails, Symptoms[ticket - 1]);

    [Theory]
    [Trait("Runs", "InFull")]
    [MemberData(nameof(Right))]
    public async Task RightFix_OnItsOwn_Passes(int ticket, string name)
    {
        var build = RightFixes.All.Single(fix => (fix.Ticket, fix.Name) == (ticket, name)).Make().Build("Sqlite");

        (await Verdict.OfAsync(build, ticket)).Is(Outcome.Passes);
        (await Verdict.OfAsync(build, typeof(Incidents.HappyPath), "An_order")).Is(Outcome.Passes);
    }

    [Theory]
    [Trait("Runs", "InFull")]
    [MemberData(nameof(Wrong))]
    public async Task WrongFix_Fails(int ticket, string name)
    {
        var (_, _, failure, make) = WrongFixes.All.Single(fix => (fix.Ticket, fix.Name) == (ticket, name));

        (await Verdict.OfAsync(make().Build("Sqlite"), ticket)).Is(Outcome.Fails, failure);
    }

    [Theory]
    [Trait("Runs", "InFull")]
    [InlineData("serializable, retried with a clean context", Outcome.Undecided, Outcome.Passes)]
    [InlineData("serializable, retried with a dirty context", Outcome.Undecided, Outcome.Fails)]
    [InlineData("a transaction", Outcome.Fails, Outcome.Fails)]
    [InlineData("a transaction that writes first", Outcome.Undecided, Outcome.Fails)]
    [InlineData("chapter 16's row lock", Outcome.Undecided, Outcome.Passes)]
    [InlineData("unquoted SQL", Outcome.Undecided, Outcome.Fails)]
    public async Task FixThatDependsOnTheDatabase_NeverPassesOnSqliteAlone(string name, Outcome onSqlite, Outcome onPostgres)
    {
        LabServers.Require();
        var build = (name switch
        {
            "serializable, retried with a clean context" => RightFixes.WithSerializableRetry("db.ChangeTracker.Clear();"),
            "serializable, retried with a dirty context" => RightFixes.WithSerializableRetry(""),
            "a transaction" => WrongFixes.WithTransaction(),
            "a transaction that writes first" => WithReadModifyWrite(),
            "chapter 16's row lock" => WithReadModifyWrite().Edit("Checkout.cs", "db.Products.SingleAsync", """
                db.Products.FromSql($@"SELECT * FROM ""Products"" FOR NO KEY UPDATE").SingleAsync
                """),
            _ => RightFixes.WithReservation("""
                var isReserved = await db.Database.ExecuteSqlAsync(
                    $"UPDATE Products SET Stock = Stock - {order.Quantity} WHERE Id = {order.ProductId} AND Stock >= {order.Quantity}") == 1;
                """),
        }).Build("Sqlite");

        (await Verdict.OfAsync(build, 3)).Is(onSqlite);
        (await Verdict.OfAsync(build with { Database = "Postgres" }, 3)).Is(onPostgres);
    }

    [Theory]
    [Trait("Runs", "InFull")]
    [InlineData("a cursor", Outcome.Passes, "", Outcome.Fails)]
    [InlineData("a transaction around the publish", Outcome.Undecided, "waits for itself", Outcome.Passes)]
    [InlineData("SKIP LOCKED", Outcome.Undecided, "SKIP LOCKED", Outcome.Passes)]
    public async Task RelayThatDependsOnTheDatabase_IsJudgedOnPostgres(string name, Outcome onSqlite, string why, Outcome onPostgres)
    {
        LabServers.Require();
        var build = (name switch
        {
            "a cursor" => Repaired
                .Edit("Outbox.cs", "m.ClaimedUntil <= now", "m.Id > _sent")
                .Edit("Outbox.cs", RightFixes.DeleteFromOutbox, "_sent = message.Id;")
                .Edit("Outbox.cs", "protected override", "long _sent; protected override"),
            "a transaction around the publish" => RightFixes.WithRelayInATransaction("unclaimed.OrderBy(m => m.Id)"),
            _ => RightFixes.WithRelayInATransaction(
                """db.Outbox.FromSql($@"SELECT * FROM ""Outbox"" LIMIT 1 FOR UPDATE SKIP LOCKED")"""),
        }).Build("Sqlite");

        (await Verdict.OfAsync(build, 5)).Is(onSqlite, why);
        (await Verdict.OfAsync(build with { Database = "Postgres" }, 5)).Is(onPostgres);
    }

    [Theory]
    [Trait("Runs", "InFull")]
    [InlineData(1, "a new key per call", "HttpClient.Timeout")]
    [InlineData(4, "no limit on the body", "TimeProvider")]
    [InlineData(7, "a timeout that the consumer doesn't catch", "covers the body")]
    [InlineData(10, "a timeout in a resilience handler", "turns it off")]
    public async Task WrongFix_GetsNoClueAboutAnotherMistake(int ticket, string name, string clue)
    {
        var build = WrongFixes.All.Single(fix => (fix.Ticket, fix.Name) == (ticket, name)).Make().Build("Sqlite");

        Assert.DoesNotContain(clue, (await Verdict.OfAsync(build, ticket)).Message);
    }

    private static ShopBuild BrokenOn(string database) =>
        BrokenBuilds.TryGetValue(database, out var build) ? build : BrokenBuilds[database] = Broken.Build(database);

    private static Variant WithReadModifyWrite() => Repaired.Edit(
        "Checkout.cs", "// One statement checks", "return true;", $"""
        db.Orders.Add(order); await db.SaveChangesAsync(); {WrongFixes.ReadModifyWrite}
        if (!isReserved) order.Status = OrderStatus.SoldOut;
        return isReserved;
        """);

    private static Variant WithBug(int ticket) => ticket switch
    {
        1 => Repaired.Edit("PaymentClient.cs", """request.Headers.Add("Idempotency-Key", order.Id.ToString());""", ""),
        2 => Repaired.Edit("PaymentClient.cs", "HttpStatusCode.PaymentRequired =>", ">= HttpStatusCode.PaymentRequired =>"),
        3 => Repaired.Edit("Checkout.cs", "// One statement checks", "- order.Quantity));", $"""
            {WrongFixes.ReadModifyWrite} var rows = isReserved ? 1 : 0;
            """),
        4 => Repaired.Edit("Checkout.cs", "await ReserveAsync", "await payments.ChargeAsync(order); await ReserveAsync"),
        5 => Repaired
            .Edit("Checkout.cs", "PaymentClient payments)", "PaymentClient payments, MessageQueue queue)")
            .Edit("Checkout.cs", "db.Outbox.Add(OutboxMessage.For(OrderPaid.From(order)));", "{ }")
            .Edit("Checkout.cs", "OrderWait.Record(", "TotalSeconds);", RightFixes.Publish),
        6 => Repaired.Edit("Fulfillment.cs", "db.Inbox.Add(new InboxEntry(order.OrderId));", ""),
        7 => Repaired.Edit("OrderConsumer.cs", "await OnFailureAsync(queue, message, error);", $"{RightFixes.Abandon} return false;"),
        8 => Repaired.WithBroken("Bestsellers.cs"),
        9 => Repaired.WithBroken("ProductCatalog.cs"),
        10 => Repaired.WithBroken("RecommendationsClient.cs"),
        11 => Repaired.WithBroken("OrderEndpoints.cs", "OrderHistory.cs"),
        _ => Repaired.Edit("OrderConsumer.cs", """message.GetHeader("traceparent")""", "(string?)null"),
    };
}
