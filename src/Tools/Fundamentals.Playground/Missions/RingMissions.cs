namespace Fundamentals.Playground.Missions;

/// <summary>The missions on the hash ring.</summary>
internal static class RingMissions
{
    private const string Newcomer = "oslo";

    public static Mission CacheMiss { get; } = new("cache-miss", "Lose a key by adding a node", Preset.Memcached)
    {
        Brief = "Every key is in the cache. Make one of them disappear without crashing anything.",
        Hint = "A node that joins takes over parts of the ring, but it starts out empty.",
        Lesson = "The key's new owner never received it. Consistent hashing limits the damage, because only the keys "
            + "on the arcs that changed hands move. A cache refills them on a miss, but a database has to migrate "
            + "them.",
        Chapter = "10-partitioning",
        Goals =
        [
            new("A read from a node that you added finds nothing for a key that was written.", world =>
                world.Judge.StaleReads.Any(read => read.Result is null && IsAdded(read.Route.Node))),
        ],
        Steps =
        [
            new($"Add {Newcomer}", $"join.{Newcomer}"),
            new($"Read a key that {Newcomer} now owns", world =>
                NewcomersKey(world) is { } key ? $"read.{key}" : null),
        ],
    };

    public static Mission StaleCache { get; } = new("stale-cache", "Bring back an old value", Preset.Memcached)
    {
        Brief = "Each key lives on one node, so there are no replicas to fall behind. Make Bob read an overwritten "
            + "value anyway.",
        Hint = "A node keeps its copy of a key after it stops being the owner.",
        Lesson = "The first owner kept its old copy while another node took the update, and then it became the owner "
            + "again. A node that keeps leaving and rejoining can do this to a real cache, which is one reason to "
            + "give entries an expiry time.",
        Chapter = "10-partitioning",
        Goals =
        [
            new("A read returns a value that was overwritten.", world =>
                world.Judge.StaleReads.Any(read => read.Result is not null)),
        ],
        Steps =
        [
            new($"Add {Newcomer}", $"join.{Newcomer}"),
            new($"Write a key that {Newcomer} now owns", world =>
                NewcomersKey(world) is { } key ? $"write.{key}" : null),
            new($"Remove {Newcomer}", $"leave.{Newcomer}"),
            new("Read that key", world => $"read.{world.Clients.Requests.Last(request => request.IsWrite).Route.Key}"),
        ],
    };

    private static bool IsAdded(string node) => !RingCluster.FirstMembers.Contains(node, StringComparer.Ordinal);

    private static string? NewcomersKey(World world) =>
        world.Cluster.Targets.FirstOrDefault(key => world.Cluster.RouteTo(key).Node == Newcomer);
}
