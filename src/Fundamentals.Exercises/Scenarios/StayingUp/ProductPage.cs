using Fundamentals.Charts;
using Fundamentals.Networking;
using Fundamentals.Simulator;
using Polly;

namespace Fundamentals.Exercises;

/// <summary>
/// Simulates a product page for half an hour. Each of the page's six parts comes from its own service,
/// which normally responds in about 20 ms.
/// </summary>
public static partial class ProductPage
{
    /// <summary>The outcome when every part of the page is fresh.</summary>
    public const string Whole = "whole page";

    /// <summary>The outcome when at least one part uses a fallback.</summary>
    public const string Partial = "page with gaps";

    /// <summary>The outcome when the page fails or misses its deadline.</summary>
    public const string None = "no page";

    /// <summary>What a service answers.</summary>
    public const string Fresh = "fresh";

    private static readonly TimeSpan End = TimeSpan.FromMinutes(30);

    /// <summary>Gets the parts of the page, which are the names of the services as well.</summary>
    public static IReadOnlyList<string> Parts { get; } = ["title", "price", "stock", "reviews", "similar", "delivery"];

    /// <summary>Gets what a customer may get, from the best to the worst.</summary>
    public static IReadOnlyList<string> Outcomes { get; } = [Whole, Partial, None];

    /// <summary>Runs the half hour with your own faults and customers.</summary>
    /// <param name="design">
    /// Creates the function that loads a part by name. That function returns <see cref="Fresh"/> or a label for the
    /// fallback it used. If any part times out or is rejected, the page fails.
    /// </param>
    /// <param name="addFaults">Schedules faults for the <see cref="Parts"/> or their client, "shop".</param>
    /// <param name="customerEvery">The time between customers. Must be positive.</param>
    /// <param name="deadline">How long a customer waits for the page.</param>
    /// <returns>What each customer saw.</returns>
    public static PageLog Open(
        Func<Client, Func<string, Task<string>>> design, Action<Simulation> addFaults, TimeSpan customerEvery,
        TimeSpan deadline)
    {
        ArgumentNullException.ThrowIfNull(design);
        ArgumentNullException.ThrowIfNull(addFaults);
        ArgumentOutOfRangeException.ThrowIfLessThanOrEqual(customerEvery, TimeSpan.Zero);
        var latency = Latency.LogNormal(TimeSpan.FromMilliseconds(10), 0.3);
        var simulation = new Simulation(seed: 1, new SimulationOptions { Link = new() { Latency = latency } });
        foreach (var part in Parts)
            simulation.AddNode(part, new Service());
        var log = new PageLog();
        simulation.AddClient("shop", async shop =>
        {
            var load = design(shop);
            var visits = new List<Task>();
            for (; shop.Now < End; await shop.Delay(customerEvery))
                visits.Add(Visit(shop, load, deadline, log));
            await Task.WhenAll(visits);
        });
        addFaults(simulation);
        simulation.Run();
        log.Faults = FindFaults(simulation);
        return log;
    }

    private static async Task Visit(Client shop, Func<string, Task<string>> load, TimeSpan deadline, PageLog log)
    {
        var start = shop.Now;
        var loads = Parts.Select(async part => await load(part)).ToArray();
        Exception? failure = null;
        try
        {
            await Task.WhenAll(loads);
        }
        catch (Exception error) when (error is TimeoutException or ExecutionRejectedException or HttpRequestException or OperationCanceledException)
        {
            failure = error;
        }

        var parts = Array.ConvertAll(loads, part => part.IsCompletedSuccessfully ? part.Result : None);
        log.Add(new(start, parts, failure, IsLate: shop.Now - start > deadline));
    }

    private sealed class Service : IStateMachine
    {
        public void Receive(INode node, Message message) => node.Reply(message, Fresh);
    }
}

/// <summary>What the customers of a <see cref="ProductPage"/> got.</summary>
public sealed class PageLog
{
    private readonly List<PageVisit> _visits = [];

    /// <summary>Gets what each customer got, one of <see cref="ProductPage.Outcomes"/>, and when they came.</summary>
    public IReadOnlyList<(TimeSpan At, string Outcome)> Pages => [.. Visits.Select(visit => (visit.At, visit.Outcome))];

    /// <summary>Gets for each minute what most customers saw of each part: <see cref="ProductPage.Fresh"/>, the word for what was in its place, or <see cref="ProductPage.None"/>.</summary>
    public IEnumerable<(string Minute, IEnumerable<(string Part, string Seen)> Parts)> ByMinute =>
        from visit in _visits
        group visit.Outcome == ProductPage.None ? null : visit.Parts by (int)visit.At.TotalMinutes into minute
        orderby minute.Key
        select ($"{minute.Key}", ProductPage.Parts.Select((part, i) => (part, MostCommon(minute.Select(shown => shown?[i] ?? ProductPage.None)))));

    internal IReadOnlyList<FaultPeriod> Faults { get; set; } = [];

    internal IEnumerable<PageVisit> Visits => _visits.OrderBy(visit => visit.At);

    /// <summary>Counts the customers with an outcome.</summary>
    /// <param name="outcome">One of <see cref="ProductPage.Outcomes"/>.</param>
    public int Count(string outcome) => _visits.Count(visit => visit.Outcome == outcome);

    internal static string MostCommon(IEnumerable<string> words) => words.CountBy(word => word).MaxBy(word => word.Value).Key;

    internal void Add(PageVisit visit) => _visits.Add(visit);
}

/// <summary>One customer's page load. A part that failed is <see cref="ProductPage.None"/>.</summary>
internal sealed record PageVisit(TimeSpan At, string[] Parts, Exception? Error, bool IsLate)
{
    public string Outcome => Error is not null || IsLate ? ProductPage.None
        : Array.TrueForAll(Parts, part => part == ProductPage.Fresh) ? ProductPage.Whole
        : ProductPage.Partial;

    public string FirstGap => ProductPage.Parts[Array.FindIndex(Parts, part => part != ProductPage.Fresh)];

    public string FirstFailure => ProductPage.Parts[Array.IndexOf(Parts, ProductPage.None)];
}
