using Fundamentals.Charts.Tests.Tracing;
using Fundamentals.Networking;
using Fundamentals.Simulator;

namespace Fundamentals.Charts.Tests.Compatibility;

public sealed class LabelTests
{
    [Fact]
    public void Labels_OfManyPictures_NeverOverlapEachOther()
    {
        foreach (var seed in new ulong[] { 1, 2, 3, 4, 5 })
        {
            var layout = Figure.Parse(SpaceTimeChart.Of(Cluster.Run(60, seed).Trace))["layout"]!;
            var (first, last) = (layout["xaxis"]!["range"]![0]!.GetValue<double>(), layout["xaxis"]!["range"]![1]!.GetValue<double>());
            var boxes = layout["annotations"]!.AsArray().Select(label =>
            {
                // A line is 84 pixels high with five of them; the paper is some 670 wide, and a letter at least 5.
                var (x, y) = ((label!["x"]!.GetValue<double>() - first) / (last - first) * 670, label["y"]!.GetValue<double>() * 84);
                var width = label["text"].Text().Replace("<b>", "").Replace("</b>", "").Length * 5.0;
                return (Left: x - (width / 2), Right: x + (width / 2), Top: y - 7, Bottom: y + 7);
            }).ToList();

            Assert.True(boxes.Count >= 5);
            for (var i = 0; i < boxes.Count; i++)
            {
                for (var j = 0; j < i; j++)
                    Assert.False(boxes[i].Left < boxes[j].Right && boxes[j].Left < boxes[i].Right && boxes[i].Top < boxes[j].Bottom && boxes[j].Top < boxes[i].Bottom, $"seed {seed}: labels {j} and {i} overlap");
            }
        }
    }

    [Fact]
    public void Labels_OfAShortStory_AreAtEveryMessage()
    {
        var sim = new Simulation(seed: 1, new SimulationOptions { Link = new LinkOptions { Latency = Latency.Exponential(TimeSpan.FromMilliseconds(5)) } });
        sim.AddNode("left", new Store("right"));
        sim.AddNode("right", new Store("left"));
        sim.AddClient("ann", ann => ann.Call("left", new Write("cart", 1)));
        sim.AddClient("bob", bob => bob.Call("right", new Write("cart", 2)));
        sim.RunUntilIdle();

        var labels = Figure.Parse(SpaceTimeChart.Of(sim.Trace))["layout"]!["annotations"]!.AsArray().Select(label => label!["text"].Text());

        Assert.Equal(["Ok", "Ok", "Replicate(cart, 1)", "Replicate(cart, 2)", "Write(cart, 1)", "Write(cart, 2)"], labels.Order(StringComparer.Ordinal));
    }

    [Fact]
    public void Label_OfAPartition_StaysWithinItsBand()
    {
        var sim = TwoNodeStore.Run();
        sim.AddClient("bob", async bob =>
        {
            await bob.Delay(TimeSpan.FromMilliseconds(4));
            await bob.Call("right", new Read("x"));
        });
        sim.Run();

        var layout = Figure.Parse(SpaceTimeChart.Of(sim.Trace))["layout"]!;
        var label = Assert.Single(layout["annotations"]!.AsArray(), one => one!["text"].Text() == "<b>Partition left | right</b>")!;

        // The band goes from 4 to 8 ms; the paper is some 670 pixels wide, and a letter at least 5.
        var half = 22 * 5.0 / 2 / 670 * (layout["xaxis"]!["range"]![1]!.GetValue<double>() - layout["xaxis"]!["range"]![0]!.GetValue<double>());
        Assert.InRange(label["x"]!.GetValue<double>(), 4 + half, 8 - half);
    }
}
