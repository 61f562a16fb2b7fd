using System.Runtime.CompilerServices;
using Fundamentals.Faults;
using Fundamentals.Simulator;

namespace Fundamentals.Tests.Faults.Search;

public sealed class ModelCheckTests
{
    [Fact]
    public void Run_StateOutsideThatAResponseShows_Throws()
    {
        var orders = new HashSet<int>();

        AssertRejects("no state between calls", api => api.Map("buy", () => orders.Add(7)));
    }

    [Fact]
    public void Run_StateOutsideThatOnlyAGoalReads_Throws()
    {
        var isBought = false;

        AssertRejects(
            "no state between calls",
            api => api.Map("buy", () => { isBought = true; }),
            sim => sim.Eventually("it's bought", () => isBought));
    }

    [Theory]
    [InlineData("12345678")]
    [InlineData("3fa85f64-5717-4562-b3fc-2c963f66afa6")]
    public void Run_StateOutsideBesideSomethingLikeAGuid_Throws(string order)
    {
        var seen = new HashSet<string>();

        AssertRejects("no state between calls", api => api.Map("buy", () => $"{order} is new: {seen.Add(order)}"));
    }

    [Theory]
    [InlineData("order ")]
    [InlineData("id")]
    public void Run_ACounterOutsideThatIsAsLongAsAKey_Throws(string prefix)
    {
        var number = 10_000_000;

        AssertRejects("no state between calls", api => api.Map("buy", () => $"{prefix}{++number}"));
    }

    [Fact]
    public void Run_KeysThatHappenToHaveNoLetter_AreNotTakenForACounter()
    {
        var keys = new Queue<string>(["40218867", "93310452"]);

        Assert.Null(SearchShop(api => api.Map("buy", () => keys.TryDequeue(out var key) ? key : "7c9e6679")).Failure);
    }

    [Fact]
    public void Run_AGuidInAMessage_IsNotTakenForState() =>
        Assert.Null(SearchShop(api => api.Map("buy", Guid.NewGuid)).Failure);

    [Fact]
    public void Run_AMessageThatChangesOnlyAfterAFault_Throws() => AssertRejects("changed after it was sent", api =>
    {
        var orders = new List<int>();
        api.Map("buy", () =>
        {
            orders.Add(7);
            return orders;
        });
    });

    [Fact]
    public void Run_AUserWhoStartsAfterTheEnd_Throws() => AssertRejects(
        "let Bob start earlier", Sell, sim => sim.AddUser("Bob", after: 1.Minutes, bob => bob.Call("api", "buy")));

    [Fact]
    public void Run_AJobThatNeverRuns_Throws() => AssertRejects(
        "the period of cron's job", Sell, sim => sim.AddService("cron", cron => cron.Every(1.Hours, () => { })));

    [Fact]
    public void Run_AJobThatAlwaysThrows_Throws() => AssertRejects(
        "always throws", Sell, sim => sim.AddService("cron", cron => cron.Every(1.Seconds, Refuse)));

    [Fact]
    public void Run_ANullReferenceWithoutFaults_Throws() => AssertRejects(
        "NullReferenceException",
        api => api.Map((string request) => new StrongBox<string?>(request is "buy" ? "" : null).Value!.Length),
        sim => sim.AddUser("Bob", bob => bob.Call("api", "browse")));

    [Fact]
    public void Run_AnAssertionThatFailsInAHandler_FailsTheSearchAndItsTest()
    {
        var search = SearchShop(api =>
        {
            var orders = 0;
            api.Map("buy", () => Assert.Equal(1, ++orders));
        });

        Assert.Contains("an assertion fails in api", search.Failure);
        Assert.Equal([FaultKind.Duplicate], search.Kinds());
        Assert.Contains("Assert.Null(sim.Violation);", search.ToTest());
    }

    [Fact]
    public void Run_ADeliberateException_StaysAnErrorResponse()
    {
        var search = SearchShop(Sell, sim =>
        {
            sim.AddService("admin", admin => admin.Map("delete", Refuse));
            sim.AddUser("Bob", bob => bob.Call("admin", "delete"));
        });

        Assert.Null(search.Failure);
        Assert.Contains("Doubt: Bob ends with a timeout or an error in every run", $"{search}");
    }

    [Fact]
    public void Run_AServiceThatNobodyCalls_IsOnlyMentioned()
    {
        var search = SearchShop(Sell, sim =>
        {
            sim.AddService("spare", Sell);
            sim.Never("harm is done", () => false);
        });

        search.AssertPassed();
        Assert.Contains("spare never gets a message", $"{search}");
    }

    [Fact]
    public void Run_NoServiceThatAnybodyCalls_IsADoubt()
    {
        var search = Searches.Run(sim =>
        {
            sim.AddService("api", Sell);
            sim.Never("harm is done", () => false);
            sim.RunFor(5.Seconds);
        });

        Assert.Contains("No service gets a message", Assert.Single(search.Doubts));
    }

    [Fact]
    public void Run_AHandlerThatFailsEveryone_IsNamed() =>
        Assert.Contains("api throws InvalidOperationException", SearchShop(api => api.Map("buy", Refuse)).Failure);

    private static void Sell(Service api) => api.Map("buy", () => { });

    private static void Refuse() => throw new InvalidOperationException("Not allowed.");

    private static void AssertRejects(string advice, Action<Service> api, Action<Simulation>? addMore = null) =>
        Assert.Contains(advice, Assert.ThrowsAny<Exception>(() => SearchShop(api, addMore)).Message);

    private static FaultSearch SearchShop(Action<Service> api, Action<Simulation>? addMore = null) =>
        Searches.Run(sim =>
        {
            sim.AddService("api", api);
            sim.AddUser("Ann", ann => ann.Call("api", "buy"));
            addMore?.Invoke(sim);
            sim.RunFor(10.Seconds);
        });
}
