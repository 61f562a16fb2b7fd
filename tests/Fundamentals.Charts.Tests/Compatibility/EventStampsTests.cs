using Fundamentals.Charts.Tests.Tracing;
using Fundamentals.Simulator;

namespace Fundamentals.Charts.Tests.Compatibility;

public sealed class EventStampsTests
{
    [Fact]
    public void Stamp_OfEachEvent_StandsThereAndInTheText()
    {
        var picture = Stamped(happened => happened.Kind is TraceKind.Send ? $"sent {happened.Id}" : null);
        var texts = Figure.Parse(picture)["layout"]!["annotations"]!.AsArray().Select(label => label!["text"].Text()).Where(text => text.StartsWith("<b>sent", StringComparison.Ordinal));

        Assert.Equal(["<b>sent 1</b>", "<b>sent 3</b>", "<b>sent 4</b>"], texts.Order(StringComparer.Ordinal));
        Assert.EndsWith("Event labels: ann at 0 ms: sent 1; left at 1 ms: sent 3; left at 1 ms: sent 4.", picture.AltText, StringComparison.Ordinal);
    }

    [Fact]
    public void Stamp_OfNoEvent_ChangesNothing() => Assert.Equal(Stamped(null).Json, Stamped(_ => null).Json);

    private static Picture Stamped(Func<TraceEvent, string?>? stamp)
    {
        var sim = new Simulation(seed: 1);
        sim.AddNode("left", new Store("right"));
        sim.AddNode("right", new Store("left"));
        sim.AddClient("ann", ann => ann.Call("left", new Write("cart", 1)));
        sim.RunUntilIdle();
        return SpaceTimeChart.Of(sim.Trace, "t", new SpaceTimeOptions { Stamp = stamp });
    }
}
