namespace Incidents;

/// <summary>The database spikes once a minute.</summary>
public sealed class Ticket08
{
    private const int Visitors = 10;

    [Fact]
    public Task A_crowd_on_the_front_page_causes_one_query() => Scenario.Run(world =>
    {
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
    },
    hasSeparateReplica: false);

    [Fact]
    public Task A_failed_query_is_not_cached() => Scenario.ForEachStep(world =>
    {
        var visitor = world.Customer("Visitor");
        world.Steps.Inject(Mishap.DatabaseError, step => step.Text.Contains("read Orders"));

        visitor.Get("/bestsellers");
        world.Steps.Resume();
        world.Wait(TimeSpan.FromSeconds(10));

        world.Require(
            visitor.Get("/bestsellers").Status == 200, "One query failed, and ten seconds later the page is still down.");
    });

    private static int QueriesByVisitors(World world) =>
        world.Steps.All.Count(step => step.IsRead && step.Actor.StartsWith("Visitor", StringComparison.Ordinal));

    private static void RequireOneQueryForACrowd(World world, string situation)
    {
        var before = QueriesByVisitors(world);
        var visitors = Enumerable.Range(1, Visitors).Select(number => world.Customer($"Visitor {number}")).ToList();

        var views = visitors.ConvertAll(visitor => visitor.Start(HttpMethod.Get, "/bestsellers"));
        var responses = visitors.Zip(views, (visitor, view) => visitor.Await(view)).ToList();

        var queries = QueriesByVisitors(world) - before;
        world.Require(responses.TrueForAll(response => response.Status == 200), "Every visitor should get the list.");
        world.Require(queries <= 1, $"{situation}, and {Visitors} visitors ran the expensive query {queries} times.");
    }
}
