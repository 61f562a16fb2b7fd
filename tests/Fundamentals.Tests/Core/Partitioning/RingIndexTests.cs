using CsCheck;
using Fundamentals.Partitioning;

namespace Fundamentals.Tests.Partitioning;

public sealed class RingIndexTests
{
    /// <summary>Masks that spread points evenly, crowd them into the first slot, or put many at one position.</summary>
    private static readonly Gen<ulong> Masks = Gen.OneOf<ulong>(ulong.MaxValue, uint.MaxValue, 0xF000_0000_0000_0001, 0);

    [Fact]
    public void NodeAt_AroundEveryPoint_IsThatOfAPlainSearch() =>
        Gen.Select(Gen.Int[1, 8], Gen.Int[1, 12], Masks, Gen.ULong).Sample((nodeCount, points, mask, anywhere) =>
        {
            var options = new RingOptions { VirtualNodes = points, Hash = new MaskedHash(mask) };
            var ring = ConsistentHashRing.Of(Keys.Numbered("node-", nodeCount).Reverse(), options);

            AssertPlacesLikeAPlainSearch(ring, anywhere);
            AssertPlacesLikeAPlainSearch(ring.Add("new"), anywhere);
            AssertPlacesLikeAPlainSearch(ring.Add("new").Remove("node-0"), anywhere);
        });

    private static void AssertPlacesLikeAPlainSearch(ConsistentHashRing ring, ulong anywhere)
    {
        var points = ring.Nodes
            .SelectMany(node => Keys.Numbered($"{node}_", ring.Options.VirtualNodes)
                .Select(name => new RingPoint(ring.Options.Hash.Of(name), node)))
            .OrderBy(point => point.Position)
            .ThenBy(point => point.Node, StringComparer.Ordinal)
            .ToList();
        var nearPoints = points.SelectMany(point => new[] { point.Position - 1, point.Position, point.Position + 1 });
        foreach (var position in nearPoints.Concat([0UL, anywhere, ulong.MaxValue]))
        {
            var owner = points.FirstOrDefault(point => point.Position >= position, defaultValue: points[0]);
            Assert.Equal(owner.Node, ring.NodeAt(position));
        }
    }

    private sealed record MaskedHash(ulong Mask) : KeyHash
    {
        public override ulong OfUtf8(ReadOnlySpan<byte> utf8) => Default.OfUtf8(utf8) & Mask;
    }
}
