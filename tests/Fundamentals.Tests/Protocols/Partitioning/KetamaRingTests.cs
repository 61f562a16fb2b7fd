using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using CsCheck;
using Fundamentals.Partitioning;
using Fundamentals.Tests.Anchors;

namespace Fundamentals.Tests.Partitioning;

public sealed class KetamaRingTests
{
    private static readonly KetamaRing Weighted = KetamaRing.Weighted(KetamaClient.Spymemcached, KetamaServers.All);

    /// <summary>Unweighted rings of any servers.</summary>
    private static readonly Gen<(string[] Servers, string[] Keys)> AnyServers =
        Gen.Select(Gen.String[Gen.Char.AlphaNumeric, 1, 12].ArrayUnique[2, 6], Gen.String[0, 20].Array[1, 60]);

    [Fact]
    [Trait("Runs", "InFull")]
    public void PointFor_MillionKeysOfLibketamasTest_HasItsMd5()
    {
        using var md5 = IncrementalHash.CreateHash(HashAlgorithmName.MD5);
        var lines = new StringBuilder("\n");
        for (var number = 0; number < KetamaServers.KeyCount; number++)
        {
            var key = number.ToString(CultureInfo.InvariantCulture);
            var point = Weighted.PointFor(key);
            lines.Append($"{KetamaRing.PositionOf(key)} {point.Position} {point.Node}\n");
            if (lines.Length < 100_000)
                continue;
            md5.AppendData(Encoding.ASCII.GetBytes(lines.ToString()));
            lines.Clear();
        }

        md5.AppendData(Encoding.ASCII.GetBytes(lines.ToString()));
        Assert.Equal(KetamaServers.Md5OfTheLines, Convert.ToHexString(md5.GetHashAndReset()));
        Assert.Equal(KetamaServers.PointCount, Weighted.Points.Count);
    }

    [Fact]
    [Trait("Needs", "Anchors")]
    public void NodeFor_KeysOfSpymemcachedsTest_IsItsServer()
    {
        var rows = KetamaServers.SpymemcachedRows();
        var ring = KetamaRing.Of(KetamaClient.Spymemcached, KetamaServers.All.Select(server => server.Server));

        Assert.Equal(400, rows.Count);
        Assert.Equal(rows, rows.Select(row => (row.Key, ring.NodeFor(row.Key))));
    }

    /// <summary>Where libmemcached 1.1.4 puts the keys 0, 233, 466, 699 and user-0 to user-15, with KETAMA_WEIGHTED (memcached_generate_hash).</summary>
    [Theory]
    [InlineData(false, "35443218325477684847")]
    [InlineData(true, "74271562228753663437")]
    public void NodeFor_ServersOfLibmemcached_IsWhereItPutsThem(bool portsDiffer, string lastDigitsOfTheHosts)
    {
        var ring = KetamaRing.Of(KetamaClient.Libmemcached, Enumerable.Range(1, 8).Select(i => $"10.0.1.{i}:{(portsDiffer ? 11210 + i : 11211)}"));

        Assert.Equal(lastDigitsOfTheHosts, string.Concat(new[] { "0", "233", "466", "699" }.Concat(Keys.Numbered("user-", 16)).Select(key => ring.NodeFor(key)["10.0.1.".Length])));
    }

    /// <summary>Weights with which libmemcached's roundings matter: 10.0.1.2 and 10.0.1.5 get 15 digests, where exact arithmetic gives 16.</summary>
    [Fact]
    public void NodeFor_WeightsThatRound_IsWhereLibmemcachedPutsThem()
    {
        var ring = KetamaRing.Weighted(KetamaClient.Libmemcached, ("10.0.1.1", 100), ("10.0.1.2", 10), ("10.0.1.3", 2), ("10.0.1.4", 3), ("10.0.1.5", 10));

        Assert.All(["user-109", "user-146", "user-184", "user-193", "user-195", "user-378"], key => Assert.Equal("10.0.1.1", ring.NodeFor(key)));
    }

    /// <summary>One key in eight would be on the same of eight servers by chance.</summary>
    [Fact]
    public void NodeFor_SameServersOtherClient_IsElsewhereForMostKeys()
    {
        string[] servers = [.. KetamaServers.All.Select(server => server.Server)];
        var (one, other) = (KetamaRing.Of(KetamaClient.Libmemcached, servers), KetamaRing.Of(KetamaClient.Spymemcached, servers));

        Assert.Equal(0.123, Keys.Numbered("user-", 10_000).Count(key => one.NodeFor(key) == other.NodeFor(key)) / 10_000.0, 0.001);
    }

    [Theory]
    [InlineData(KetamaClient.Libmemcached)]
    [InlineData(KetamaClient.Spymemcached)]
    public void Of_UsualPortWrittenOrNot_IsTheSameRing(KetamaClient client) => Assert.Equal(
        KetamaRing.Of(client, "a:11211", "b:11211", "c:11212").Points.Select(point => (point.Position, point.Node[0])),
        KetamaRing.Of(client, "a", "b", "c:11212").Points.Select(point => (point.Position, point.Node[0])));

    [Fact]
    public void Of_SameServerTwice_SaysWhich()
    {
        Assert.StartsWith("'a' and 'a:11211' are the same server", Assert.Throws<ArgumentException>(() => KetamaRing.Of(KetamaClient.Libmemcached, "a", "b", "a:11211")).Message, StringComparison.Ordinal);
        Assert.StartsWith("'a' and 'a:11211' are the same server", Assert.Throws<ArgumentException>(() => KetamaRing.Of(KetamaClient.Spymemcached, "a").Add("a:11211")).Message, StringComparison.Ordinal);
        Assert.StartsWith("There is no such client.", Assert.Throws<ArgumentOutOfRangeException>(() => KetamaRing.Of((KetamaClient)7, "a")).Message, StringComparison.Ordinal);
    }

    [Fact]
    public void AddAndRemove_NoWeights_MoveExactlyTheKeysOfThatServer() => AnyServers.Sample((servers, keys) =>
    {
        var after = KetamaRing.Of(KetamaClient.Libmemcached, servers);
        var before = KetamaRing.Of(KetamaClient.Libmemcached, servers[..^1]);
        MovementLaws.AddingTakesOnlyForTheNewNode(before, before.Add(servers[^1]), servers[^1], keys);
        MovementLaws.PlaceAlike(after, before.Add(servers[^1]), keys);
        foreach (var server in servers)
            MovementLaws.RemovingMovesExactlyTheKeysOfTheNode(after, after.Remove(server), server, keys);
    });

    /// <summary>The tests of the labs compare with the library itself.</summary>
    [Fact]
    [Trait("Runs", "InFull")]
    public void Points_EqualWeights_AreFewerWhereLibmemcachedRoundsDown()
    {
        static IEnumerable<int> SizesWithFewer(KetamaClient client) =>
            Enumerable.Range(1, 100).Where(size => KetamaRing.Of(client, Keys.Numbered("server-", size)).Points.Count < 160 * size);

        Assert.Equal([25, 47, 50, 55, 61, 71, 94, 100], SizesWithFewer(KetamaClient.Libmemcached));
        Assert.Empty(SizesWithFewer(KetamaClient.Spymemcached));
    }

    /// <summary>Removing a server changes everybody's share, and by rounding also how many points the others have.</summary>
    [Fact]
    public void Remove_WithWeights_ChangesPointsOfTheOthers()
    {
        var after = Weighted.Remove("10.0.1.8:11211");

        Assert.NotEqual(PointsPerServer(Weighted).Where(pair => pair.Key != "10.0.1.8:11211"), PointsPerServer(after));
    }

    /// <summary>floor(40 n share) digests of four points each; weights that are powers of two make shares that floats hold exactly.</summary>
    [Fact]
    public void Points_AnyWeights_AreFourForEachWholeDigest() => Gen.Int[0, 8].Array[1, 7].Sample(exponents =>
    {
        var servers = Keys.Numbered("server-", exponents.Length).Zip(exponents.Select(exponent => Math.Pow(2, exponent))).ToList();
        servers.Add(("last", Math.Pow(2, 11) - servers.Sum(server => server.Second)));
        var counts = PointsPerServer(KetamaRing.Weighted(KetamaClient.Libmemcached, servers));
        foreach (var (server, weight) in servers)
            Assert.Equal(4 * Math.Floor(40 * servers.Count * weight / Math.Pow(2, 11)), counts.GetValueOrDefault(server));
    });

    /// <summary>160 points a server: the deviation of 300 shares is known to some 4 %.</summary>
    [Fact]
    public void OwnedPositions_NoWeights_DeviateAsThoseOfARing()
    {
        const int Servers = 300;
        var points = KetamaRing.Of(KetamaClient.Libmemcached, Keys.Numbered("server-", Servers)).Points;
        var owned = points.Select((point, index) => (point.Node, Length: (uint)(point.Position - points[index == 0 ? points.Count - 1 : index - 1].Position)))
            .GroupBy(arc => arc.Node, (_, arcs) => arcs.Sum(arc => (double)arc.Length) / Math.Pow(2, 32) * Servers).ToList();

        var deviation = Math.Sqrt(owned.Average(share => (share - 1) * (share - 1)));

        Assert.Equal(1, deviation / RingStandardError.ClosedForm(Servers, 160), 0.15);
    }

    /// <summary>Points of two of these servers meet just after this key. libmemcached sorts them by server; spymemcached puts them into a map, where the later one stays.</summary>
    [Fact]
    public void NodeFor_WherePointsMeet_IsTheFirstServersOrTheLasts()
    {
        Assert.Equal("cache-91-1", KetamaRing.Of(KetamaClient.Libmemcached, Keys.Numbered("cache-91-", 90)).NodeFor("user-1148"));

        var meeting = KetamaRing.Of(KetamaClient.Spymemcached, Keys.Numbered("server-", 1000)).Points.GroupBy(point => point.Position).Where(group => group.Count() > 1).ToList();
        Assert.NotEmpty(meeting);
        Assert.All(meeting, group => Assert.Equal(group.MaxBy(point => int.Parse(point.Node["server-".Length..], CultureInfo.InvariantCulture)), group.First()));
    }

    private static Dictionary<string, int> PointsPerServer(KetamaRing ring) => ring.Points.CountBy(point => point.Node).OrderBy(pair => pair.Key, StringComparer.Ordinal).ToDictionary();
}
