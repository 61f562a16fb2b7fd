using System.Xml.Linq;
using Fundamentals.Partitioning;

namespace Fundamentals.Charts.Tests.Diagrams;

public sealed class CascadeDiagramTests
{
    private const int Capacity = 4000;

    private static readonly string[] Nodes = ["ash", "birch", "cedar", "oak", "fir"];
    private static readonly string[] Carts = [.. Keys.Numbered("user-", 10_000)];

    [Fact]
    public void Of_WholeClusterFalls_StillHasEveryCrashWithItsCause_AndItPlaysThemInOrder()
    {
        string[] crashed = ["oak", "birch", "fir", "cedar", "ash"];

        var diagram = Draw(RingOf(vnodes: 1), crashed);

        var prose = new SvgLayout(diagram).Prose;
        Assert.Contains("1 oak crashes with 6%", prose);
        Assert.Contains("2 birch inherits 6% and crashes, overloaded at 41%", prose);
        Assert.Contains("5 ash inherits 87% and crashes, overloaded at 100%", prose);
        var captions = XElement.Parse(diagram.Svg).Descendants().Where(marker => marker.Name.LocalName == "frame")
            .Select(frame => frame.Attribute("says")!.Value).Distinct().ToList();
        Assert.Equal(crashed, captions[1..^1].Select(caption => caption.Split(' ')[1]));
        Assert.Equal("No node is left.", captions[^1]);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(3)]
    [InlineData(100)]
    public void Of_AnyRing_GivesEachSurvivorTheLoadThatTheRingDoes(int vnodes)
    {
        var ring = RingOf(vnodes);

        var diagram = Draw(ring, "cedar", "oak");

        new SvgLayout(diagram).AssertLegible("A cascade");
        var after = ring.Remove("cedar").Remove("oak");
        foreach (var (node, count) in Carts.CountBy(key => after.NodeFor(key)))
        {
            var fate = count > Capacity ? "is overloaded at" : "copes with";
            Assert.Matches($@"\n{node} .*{fate} {count / 100.0:0}%", diagram.AltText);
        }
    }

    [Theory]
    [InlineData("elm")]
    [InlineData("ash")]
    public void Of_CrashOfNoLiveNode_NamesIt(string node) =>
        Assert.Contains($"'{node}'", Assert.Throws<ArgumentException>(() => Draw(RingOf(1), "ash", node)).Message);

    private static ConsistentHashRing RingOf(int vnodes) =>
        ConsistentHashRing.Of(Nodes, new() { VirtualNodes = vnodes });

    private static Diagram Draw(ConsistentHashRing ring, params string[] crashed) =>
        CascadeDiagram.Of("Title", NodeColors.Of(Nodes), ring, Carts, Capacity, crashed);
}
