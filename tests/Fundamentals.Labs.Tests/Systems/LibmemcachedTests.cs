using Fundamentals.Partitioning;

namespace Fundamentals.Labs.Tests.Systems;

[Trait("Runs", "InCi")]
public sealed class LibmemcachedTests
{
    private static readonly string[] Keys = [.. Enumerable.Range(1, 1000).Select(i => $"größe:{i}")];

    [Fact]
    [Trait("Runs", "InFull")]
    public void ServersFor_KetamaWeightedOnUpTo100Servers_AreThoseOfKetamaRing()
    {
        Assert.SkipUnless(Libmemcached.IsInstalled, "No libmemcached. On Debian and Ubuntu: apt-get install libmemcached-dev");
        Assert.All(Enumerable.Range(1, 100), servers =>
        {
            string[] hosts = [.. Enumerable.Range(1, servers).Select(i => $"cache{i}")];
            var ring = KetamaRing.Of(KetamaClient.Libmemcached, hosts);

            Assert.Equal(Keys.Select(key => ring.NodeFor(key)), Libmemcached.ServersFor(Keys, hosts, LibmemcachedBehavior.KetamaWeighted));
        });
    }

    [Fact]
    public void ServersFor_MoreHostsThanTheLibrarySurvives_IsRefused() =>
        Assert.Throws<ArgumentException>("hosts", () => Libmemcached.ServersFor(Keys, [.. Enumerable.Range(1, 101).Select(i => $"cache{i}")], LibmemcachedBehavior.KetamaWeighted));

    [Fact]
    public void ServersFor_HostWithAPort_SaysWhatToGive() => Assert.Equal(
        "Expected 1 to 100 host names without ports, but got [a, b:11212]. (Parameter 'hosts')",
        Assert.Throws<ArgumentException>(() => Libmemcached.ServersFor(Keys, ["a", "b:11212"], LibmemcachedBehavior.None)).Message);
}
