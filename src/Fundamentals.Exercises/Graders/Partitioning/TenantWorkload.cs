using Fundamentals.Simulator;

namespace Fundamentals.Exercises;

/// <summary>One day's orders, from a huge tenant and many small ones.</summary>
/// <param name="Name">The kind of day, such as "sale day".</param>
/// <param name="Day">The day's number.</param>
/// <param name="HugeShare">The huge tenant's fraction of the orders.</param>
/// <param name="WholesaleShare">The fraction of the huge tenant's orders that a single customer places.</param>
/// <remarks>
/// IDs are numbers, so that no answer needs <see cref="string.GetHashCode()"/>, which differs between processes.
/// </remarks>
internal sealed record TenantWorkload(string Name, int Day, double HugeShare, double WholesaleShare = 0)
{
    public const int HugeTenant = 7;

    private const int TenantCount = 50;
    private const int OrdersPerDay = 2000;
    private const int CustomerCount = 100_000;
    private const int Wholesaler = 4711;

    public static IReadOnlyList<int> Tenants { get; } = [.. Enumerable.Range(1, TenantCount)];

    public static IReadOnlyList<TenantWorkload> All { get; } =
    [
        new("normal day", Day: 101, HugeShare: 0.4),
        new("sale day", Day: 102, HugeShare: 0.65),
        new("wholesale day", Day: 103, HugeShare: 0.55, WholesaleShare: 0.8),
    ];

    public IEnumerable<TenantOrder> ListOrders()
    {
        var random = new RandomStream(seed: 1, Name);
        int[] smallTenants = [.. Tenants.Except([HugeTenant])];
        for (var i = 0; i < OrdersPerDay; i++)
        {
            var tenant = random.Chance(HugeShare) ? HugeTenant : random.Pick(smallTenants);
            var isWholesale = tenant == HugeTenant && random.Chance(WholesaleShare);
            var customer = isWholesale ? Wholesaler : random.Next(CustomerCount);
            yield return new(tenant, customer, Id: (Day * OrdersPerDay) + i);
        }
    }
}

/// <summary>An order of a <see cref="TenantWorkload"/>.</summary>
internal sealed record TenantOrder(int Tenant, int Customer, int Id);
