using System.Net;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises.StayingUp;

/// <summary>How the checkout page's two dependencies behave for a number of customers.</summary>
internal sealed record CheckoutSituation(string Name, int Customers, Health Stock, Health Delivery)
{
    /// <summary>Enough customers to use up the savings of a retry budget, or to open a breaker.</summary>
    public const int Crowd = 50;

    private const int Few = 3;
    private const int CustomersPerHiccup = 20;

    // Enough to fill a breaker's long window with successes, or a budget without a cap with too many credits.
    private const int LongWarmUp = 250;

    /// <summary>Gets the situation in which both dependencies are healthy.</summary>
    public static CheckoutSituation Healthy { get; } = new("Nothing fails", Few, Health.Normal, Health.Normal);

    /// <summary>Gets the situations in order. Hiccups follow outages, so a design must start to retry again.</summary>
    public static IReadOnlyList<CheckoutSituation> All { get; } =
    [
        Healthy,
        new("Stock takes 200 ms", Few, Health.Slow, Health.Normal),
        new("Stock takes 200 ms, and delivery hangs", Few, Health.Slow, Health.Hanging),
        new("Delivery hangs after a long healthy period", Crowd, Health.Normal, Health.Hanging)
        {
            WarmUp = LongWarmUp,
        },
        new("Delivery responds with 503", Crowd, Health.Normal, Health.Unavailable),
        new("One request in 20 to delivery fails or hangs", 2 * CustomersPerHiccup, Health.Normal, Health.Normal)
        {
            Hiccups = [Health.Unavailable, Health.Hanging],
        },
        new("Stock takes 200 ms, and one GET in 20 hangs", CustomersPerHiccup, Health.Slow, Health.Normal)
        {
            Hiccups = [Health.Hanging],
        },
        new("One connection in 20 to delivery breaks", CustomersPerHiccup, Health.Normal, Health.Normal)
        {
            Hiccups = [Health.Disconnecting],
        },
        new("Delivery refuses connections", Few, Health.Normal, Health.Refusing),
        new("Stock reserves, and then responds with 500", Few, Health.Broken, Health.Normal),
        new("Stock reserves, and then the connection breaks", Few, Health.Disconnecting, Health.Normal),
        new("Stock refuses connections", Few, Health.Refusing, Health.Normal),
        new("Stock hangs", Few, Health.Hanging, Health.Normal),
    ];

    /// <summary>Gets how many customers find both dependencies healthy just before the situation begins.</summary>
    public int WarmUp { get; private init; }

    private Health[] Hiccups { get; init; } = [];

    /// <summary>Returns as much of the situation as it takes to measure the original, which keeps no state.</summary>
    public CheckoutSituation ShortenForOriginal()
    {
        // The original never gets past a slow stock to call delivery.
        var meetsHiccup = Hiccups.Length > 0 && Stock == Health.Normal;
        return this with { Customers = meetsHiccup ? CustomersPerHiccup : Few, WarmUp = 0 };
    }

    /// <summary>Returns how delivery treats the first request for a customer, who is numbered from 1.</summary>
    public Health FirstDeliveryFor(int customer)
    {
        var hasHiccup = Hiccups.Length > 0 && customer % CustomersPerHiccup == 0;
        return hasHiccup ? Hiccups[customer / CustomersPerHiccup % Hiccups.Length] : Delivery;
    }
}

/// <summary>How a dependency treats a request.</summary>
/// <param name="RoundTrip">The time until its caller has the response.</param>
/// <param name="Status">The response's status.</param>
internal sealed record Health(TimeSpan RoundTrip, HttpStatusCode Status = HttpStatusCode.OK)
{
    public static readonly Health Normal = new(20.Milliseconds);
    public static readonly Health Slow = new(200.Milliseconds);
    public static readonly Health Hanging = new(5.Seconds);
    public static readonly Health Unavailable = Normal with { Status = HttpStatusCode.ServiceUnavailable };
    public static readonly Health Broken = Normal with { Status = HttpStatusCode.InternalServerError };
    public static readonly Health Refusing = Normal with { ConnectionError = "is refused" };
    public static readonly Health Disconnecting = Normal with { ConnectionError = "loses its connection" };

    public bool Works => this == Normal || this == Slow;

    /// <summary>Gets what a picture says about a request that doesn't work.</summary>
    public string Failure => ConnectionError ?? (this == Hanging ? "hangs" : $"responds with {(int)Status}");

    private string? ConnectionError { get; init; }
}
