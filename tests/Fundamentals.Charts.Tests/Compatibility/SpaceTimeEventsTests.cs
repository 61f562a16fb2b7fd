using System.Text.Json.Nodes;
using Fundamentals.Charts.Tests.Tracing;
using Fundamentals.Simulator;

namespace Fundamentals.Charts.Tests.Compatibility;

public sealed class SpaceTimeEventsTests
{
    [Fact]
    public void Of_ATrace_DescribesEachEventByItsPoints()
    {
        var sim = new Simulation(seed: 1);
        sim.AddNode("left", new Store(other: "<right>"));
        sim.AddNode("<right>", new Store(other: "left"));
        sim.Faults.Partition("left", "<right>");
        sim.AddClient("ann", async ann => ann.Note($"a → b:<br>{await ann.Call("left", new Write("x", 1))}"));
        sim.Run();

        var figure = Figure.Parse(SpaceTimeChart.Of(sim.Trace));

        var data = figure["layout"]!["meta"]!["spaceTime"]!;
        Assert.Equal((1, "ms"), ((int)data["version"]!, (string?)data["unit"]));
        Assert.Equal(
            [
                "note ann at 2: a → b:<br>Ok { }",
                "message ann at 0 to left at 1: Write { Key = x, Value = 1 }",
                "message left at 1 to ann at 2: Ok { }",
                "message left at 1 to <right>, cut off: Replicate { Key = x, Value = 1 }",
            ],
            data["groups"]!.AsArray().SelectMany(group => Describe(figure, group!)));
    }

    [Fact]
    public void Steps_WhichHaveTheirOwnSlider_HaveNoEventData() =>
        Assert.DoesNotContain("spaceTime", SpaceTimeChart.Steps(TwoNodeStore.Run().Trace).Json);

    private static IEnumerable<string> Describe(JsonNode figure, JsonNode group)
    {
        var nodes = figure["layout"]!["meta"]!["spaceTime"]!["nodes"]!;
        var trace = figure["data"]![(int)group["trace"]!]!;
        foreach (var (i, label) in group["labels"]!.AsArray().Index())
        {
            var lost = group["undelivered"]?.AsArray().SingleOrDefault(message => (int)message!["index"]! == i);
            var place = (string?)group["kind"] != "message" ? Point(i)
                : lost is null ? $"{Point(4 * i)} to {Point((4 * i) + 2)}"
                : $"{Point(4 * i)} to {nodes[(int)lost["to"]!]}, {lost["reason"]}";
            yield return $"{group["kind"]} {place}: {label}";
        }

        string Point(int index) => $"{nodes[(int)(double)trace["y"]![index]!]} at {(double)trace["x"]![index]!}";
    }
}
