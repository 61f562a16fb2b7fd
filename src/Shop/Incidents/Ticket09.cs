namespace Incidents;

/// <summary>The old price comes back.</summary>
public sealed class Ticket09
{
    private const string Page = "/products/1";

    [Fact]
    public Task A_slow_page_view_does_not_bring_back_the_old_price() => Scenario.ForEachStep(world =>
    {
        var (ann, maya) = (world.Customer("Ann"), world.Customer("Maya"));
        world.Steps.PauseBefore(step => step.Actor == "Ann");

        var view = ann.Start(HttpMethod.Get, Page);
        var change = StartPriceChange(maya);
        world.Wait(TimeSpan.FromSeconds(10));
        var earlyView = change.IsCompleted ? maya.Start(HttpMethod.Get, Page) : null;
        world.Steps.Resume();
        ann.Await(view);
        maya.Await(change);

        RequireNewPrice(world, maya.Get(Page));
        if (earlyView is not null)
            RequireNewPrice(world, maya.Await(earlyView));
    });

    [Fact]
    public Task A_slow_price_change_does_not_bring_back_the_old_price() => Scenario.ForEachStep(world =>
    {
        var (ann, maya) = (world.Customer("Ann"), world.Customer("Maya"));
        world.Steps.PauseBefore(step => step.Actor == "Maya");

        var change = StartPriceChange(maya);
        var view = ann.Start(HttpMethod.Get, Page);
        world.Steps.Resume();
        ann.Await(view);
        maya.Await(change);

        RequireNewPrice(world, maya.Get(Page));
    });

    [Fact]
    public Task The_page_is_cached_and_other_servers_follow_within_a_minute() => Scenario.Run(world =>
    {
        var (ann, maya) = (world.Customer("Ann"), world.Customer("Maya"));

        for (var view = 0; view < 10; view++)
        {
            ann.Get(Page, world.ServerB);
            world.Wait(TimeSpan.FromSeconds(3));
        }

        var queries = world.Steps.All.Count(step => step is { Actor: "Ann", IsRead: true });
        world.Require(queries <= 1, $"Ten views in 30 s made {queries} queries. The page is too busy for that.");

        maya.Await(StartPriceChange(maya));
        RequireNewPrice(world, maya.Get(Page));
        for (var view = 0; view < 3; view++)
        {
            world.Wait(TimeSpan.FromSeconds(20));
            ann.Get(Page, world.ServerB);
        }

        world.Wait(TimeSpan.FromSeconds(1));
        world.Story.Note("A minute passes, which is how long the other servers may take.");
        RequireNewPrice(world, ann.Get(Page, world.ServerB));
    });

    private static Task<Response> StartPriceChange(Customer merchandiser) =>
        merchandiser.Start(HttpMethod.Put, "/admin/products/1/price", new { PriceCents = 1500 });

    private static void RequireNewPrice(World world, Response page) => world.Require(
        (int?)page.Body?["priceCents"] == 1500,
        $"Maya's change from 20 to 15 EUR had finished, but the next page view got {page}.");
}
