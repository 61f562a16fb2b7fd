using Fundamentals.Partitioning;

namespace Fundamentals.Tests.Compatibility;

public sealed class FormerPartitioningTests
{
    private static readonly IReadOnlyList<string> Users = Keys.Numbered("user-", 100);

    [Fact]
    public void KetamaRing_WithoutAClient_IsSpymemcachedsRing()
    {
        (string, double)[] weighted = [("a:1", 1), ("b:1", 3)];

        Assert.Equal(KetamaRing.Of(KetamaClient.Spymemcached, "a:1", "b:1").Points, KetamaRing.Of("a:1", "b:1").Points);
        Assert.Equal(KetamaRing.Weighted(KetamaClient.Spymemcached, weighted).Points, KetamaRing.Weighted(weighted).Points);
    }

    // A server's first point is the position of "name-0".
    [Fact]
    public void KetamaRing_WithoutAClient_HashesNamesAsGiven()
    {
        KetamaRing[] rings = [KetamaRing.Of("a"), KetamaRing.Of("b").Add("a").Remove("b"), KetamaRing.Of("b").Add("a", 2)];

        Assert.All(rings, ring => Assert.Contains(new RingPoint(KetamaRing.PositionOf("a-0"), "a"), ring.Points));
    }

    [Fact]
    public void Split_WithMost_LimitsTheKeysPerRange()
    {
        var whole = RangePartitioner.Of("a", "b");

        Assert.Equal(whole.Split(Users, max: 10).Ranges, whole.Split(Users, most: 10).Ranges);
    }

    [Fact]
    public void IPlacement_ImplementedByOldCode_IsMeasured()
    {
        var kind = new PartitionerKind("round robin", nodes => new RoundRobin(nodes));

        Assert.Equal([50, 50], kind.LoadOf(["a", "b"], Users).Nodes.Select(node => node.Keys));
        Assert.Equal("a", kind.FinderFor(["a", "b"])("key"));
        Assert.Equal(0.5, Movement.Between(new RoundRobin(["a"]), new RoundRobin(["a", "b"]), Users).Fraction);
        Assert.Throws<ArgumentException>(() => KeyLoad.Of(new RoundRobin(["a"])));
    }

    private sealed class RoundRobin(IReadOnlyList<string> nodes) : IPlacement
    {
        private readonly List<string> _placed = [];

        public IReadOnlyList<string> Nodes => nodes;

        public int Total => _placed.Count;

        public string Place(ReadOnlySpan<char> key)
        {
            _placed.Add(nodes[Total % nodes.Count]);
            return _placed[^1];
        }

        public void Release(string node) => _placed.Remove(node);

        public int LoadOf(string node) => _placed.Count(placed => placed == node);
    }
}
