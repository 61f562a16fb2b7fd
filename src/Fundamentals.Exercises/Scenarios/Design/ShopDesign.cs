using Fundamentals.Simulator;

namespace Fundamentals.Exercises;

/// <summary>A design for the whole shop. <see cref="Scorecard.Of"/> runs it.</summary>
/// <param name="Name">The name shown on scorecards.</param>
/// <param name="Carts">The design of the cart service.</param>
/// <param name="Stock">The design of the stock service.</param>
/// <param name="Payments">The design of the payment service.</param>
/// <param name="Feed">The design of the feed service.</param>
public sealed record ShopDesign(
    string Name, ServiceDesign Carts, ServiceDesign Stock, ServiceDesign Payments, ServiceDesign Feed)
{
    /// <summary>Gets the reference design that keeps all data in Frankfurt.</summary>
    public static ShopDesign OneRegion { get; } = Uniform("One region", ReplicationMode.SingleRegion, ReadFrom.Leader);

    /// <summary>Gets the reference design that runs every service on Raft and reads from the leader.</summary>
    public static ShopDesign AllRaft { get; } = Uniform("All Raft", ReplicationMode.Raft, ReadFrom.Leader);

    /// <summary>Gets the reference design in which every region reads and writes its own CRDT replica.</summary>
    public static ShopDesign AllLocal { get; } = Uniform("All local", ReplicationMode.Crdt, ReadFrom.LocalReplica);

    internal ServiceDesign? this[ShopService service] => service switch
    {
        ShopService.Carts => Carts,
        ShopService.Stock => Stock,
        ShopService.Payments => Payments,
        _ => Feed,
    };

    /// <summary>Returns the invariants that the shop requires of a service, whatever a design states.</summary>
    /// <param name="service">The service.</param>
    public static Never RequiredOf(ShopService service) => service switch
    {
        ShopService.Carts => Never.LoseWrite,
        ShopService.Stock => Never.LoseWrite | Never.LoseWriteInDisaster | Never.Oversell,
        ShopService.Payments => Never.LoseWrite | Never.LoseWriteInDisaster | Never.ChargeTwice | Never.ChargeWithoutRecord,
        _ => Never.None,
    };

    private static ShopDesign Uniform(string name, ReplicationMode replication, ReadFrom reads)
    {
        var basis = new ServiceDesign(replication, reads) { Retries = 2, Backoff = 100.Milliseconds };
        return new(
            name,
            Carts: basis with { Invariants = RequiredOf(ShopService.Carts) },
            Stock: basis with { Invariants = RequiredOf(ShopService.Stock) },
            Payments: basis with { Invariants = RequiredOf(ShopService.Payments), IdempotencyKey = true, RecordFirst = true },
            Feed: basis with { CacheTtl = 30.Seconds, MaxInFlight = 3 });
    }
}

/// <summary>The shop's services. Each has a database of its own and an app server in every region.</summary>
public enum ShopService
{
    /// <summary>Customers add items to carts and view them, from any region.</summary>
    Carts,

    /// <summary>Customers check and reserve products of which there are too few.</summary>
    Stock,

    /// <summary>Customers pay for orders and check their status.</summary>
    Payments,

    /// <summary>Customers read feeds of reviews, which are expensive to query, and occasionally post.</summary>
    Feed,
}

/// <summary>What goes wrong during a run. Traffic lasts from 2 s to 14 s, and every incident starts at 5 s.</summary>
public enum ShopIncident
{
    /// <summary>Nothing.</summary>
    NormalDay,

    /// <summary>Frankfurt is cut off from the other regions for 3 s.</summary>
    Partition,

    /// <summary>Every cache is emptied.</summary>
    ColdCache,

    /// <summary>The payment service's database rejects writes for 3 s.</summary>
    ReadOnlyLedger,

    /// <summary>For 6 s, 10% of the messages that enter or leave a region are lost.</summary>
    PacketLoss,

    /// <summary>
    /// Each app server crashes once, just after it has sent a charge or a write, and restarts after 500 ms. At 8 s,
    /// Frankfurt's database crashes for 3 s and keeps its disk.
    /// </summary>
    ServerCrashes,

    /// <summary>
    /// Frankfurt is cut off for 3 s as in <see cref="Partition"/>, and then destroyed with all its data. A service that
    /// has no replica left can never refill its caches, so they stop answering too.
    /// </summary>
    RegionLoss,
}
