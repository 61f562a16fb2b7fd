namespace Incidents;

/// <summary>The database spikes once a minute.</summary>
public sealed partial class Ticket08
{
    private const int Visitors = 10;

    [Fact]
    public Task A_crowd_on_the_front_page_causes_one_query() => Scenario.Run(world =>
    {
        SellDuneAndRestart(world);
        world.Steps.ReadLatency = TimeSpan.FromSeconds(2);
        world.Story.Note("The bestsellers query takes two seconds, and the visitors all arrive at once.");

        RequireOneQueryForACrowd(world, "The cache was empty");
        world.Wait(TimeSpan.FromMinutes(2));
        world.Story.Note("Two minutes pass.");
        RequireOneQueryForACrowd(world, "The cached list was two minutes old");
    });

    [Fact]
    public Task The_list_is_cached_but_not_for_long() => Scenario.Run(world =>
    {
        var (visitor, ann) = (world.Customer("Visitor"), world.Customer("Ann"));

        for (var view = 0; view < 10; view++)
        {
            visitor.Get("/bestsellers");
            world.Wait(TimeSpan.FromSeconds(3));
        }

        var queries = QueriesByVisitors(world);
        world.Require(queries <= 1, $"Ten views in 30 s ran the expensive query {queries} times.");

        ann.Buy(ann.NewPurchase());
        for (var view = 0; view < 6; view++)
        {
            world.Wait(TimeSpan.FromSeconds(20));
            visitor.Get("/bestsellers");
        }

        var list = visitor.Get("/bestsellers").Body?.ToJsonString();
        world.Require(list == "[1]", "Two minutes after the first sale, the list still doesn't show it.");

        ann.Buy(ann.NewPurchase() with { ProductId = 2, Quantity = 2 });
        world.Story.Note("Two minutes pass without a visitor.");
        world.Wait(TimeSpan.FromSeconds(121));
        list = visitor.Get("/bestsellers").Body?.ToJsonString();
        world.Require(list == "[2,1]", "After a quiet spell, a visitor gets a list that is over two minutes old.");
    },
    hasSeparateReplica: false);

    [Fact]
    public Task A_failed_query_is_not_cached() => Scenario.ForEachStep(world =>
    {
        var visitor = world.Customer("Visitor");
        SellDuneAndRestart(world);
        world.Steps.Inject(Mishap.DatabaseError, step => step.Text.Contains("read Orders"));

        visitor.Get("/bestsellers");
        world.Steps.Resume();
        world.Wait(TimeSpan.FromSeconds(10));

        world.Require(
            ShowsTheList(visitor.Get("/bestsellers")), "One query failed, and ten seconds later the list is still down.");
    });

    [Theory]
    [InlineData("Ann", 2)] // Her query may be canceled, and then another visitor has to repeat it.
    [InlineData("Bob", 1)]
    public Task A_visitor_who_leaves_does_not_affect_the_others(string leaver, int maxQueries) => Scenario.Run(world =>
    {
        Customer[] visitors = [world.Customer("Ann"), world.Customer("Bob"), world.Customer("Cleo")];
        SellDuneAndRestart(world);
        world.Steps.ReadLatency = TimeSpan.FromSeconds(2);

        var views = Array.ConvertAll(visitors, visitor => visitor.Start(HttpMethod.Get, "/bestsellers"));
        world.Wait(TimeSpan.FromSeconds(1));
        visitors.Single(visitor => visitor.Name == leaver).Leave();

        foreach (var (visitor, view) in visitors.Zip(views).Where(pair => pair.First.Name != leaver))
            world.Require(ShowsTheList(visitor.Await(view)), $"{leaver} left, and {visitor.Name} didn't get the list.");
        var nextView = world.Customer("Dana").Get("/bestsellers");
        world.Require(ShowsTheList(nextView), $"{leaver} left, and the next visitor didn't get the list.");
        var queries = world.Steps.All.Count(step => step is { IsRead: true, IsByWorker: false, Server.Name: "B" });
        world.Require(queries <= maxQueries, $"{leaver} left, and the expensive query ran {queries} times.");
    });

    // With a sale, an empty list can't pass for the real one. The restart empties the cache, whatever fills it.
    private static void SellDuneAndRestart(World world)
    {
        var zoe = world.Customer("Zoe");
        var purchase = zoe.NewPurchase();
        zoe.Buy(purchase);
        world.Settle(until: () => world.HasShipped(purchase));
        world.Database.SyncReplica();
        world.Story.Clear();
        world.Story.Note("Dune is the only bestseller, and server A is shut down for a deployment.");
        world.ServerA.Kill();
    }

    private static bool ShowsTheList(Response page) => page.Status == 200 && page.Body?.ToJsonString() == "[1]";

    private static int QueriesByVisitors(World world) =>
        world.Steps.All.Count(step => step.IsRead && step.Actor.StartsWith("Visitor", StringComparison.Ordinal));

    private static void RequireOneQueryForACrowd(World world, string situation)
    {
        var before = QueriesByVisitors(world);
        var visitors = Enumerable.Range(1, Visitors).Select(number => world.Customer($"Visitor {number}")).ToList();

        var views = visitors.ConvertAll(visitor => visitor.Start(HttpMethod.Get, "/bestsellers"));
        var responses = visitors.Zip(views, (visitor, view) => visitor.Await(view)).ToList();

        var queries = QueriesByVisitors(world) - before;
        world.Require(responses.TrueForAll(ShowsTheList), "Every visitor should get the list.");
        world.Require(queries <= 1, $"{situation}, and {Visitors} visitors ran the expensive query {queries} times.");
    }
}
