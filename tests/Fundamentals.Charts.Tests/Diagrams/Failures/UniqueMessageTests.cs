using System.Xml.Linq;
using Fundamentals.Faults;
using Fundamentals.Simulator;

namespace Fundamentals.Charts.Tests.Diagrams;

public sealed class UniqueMessageTests
{
    [Fact]
    public void Failure_WithAnInvalidationThatFindsNothing_LabelsIt()
    {
        var search = FaultSearch.Run(InvalidateBeforeWriting);

        var labels = XDocument.Parse(Lifelines.Of(search).Svg).Descendants().Where(part => part.Name.LocalName == "text");

        Assert.Contains(labels, label => label.Value.Contains("drop", StringComparison.Ordinal));
    }

    private static void InvalidateBeforeWriting(Simulation sim)
    {
        var shared = "old";
        sim.AddDurableService("Redis", redis =>
        {
            redis.Map("get", () => shared);
            redis.Map("set new", () => { shared = "new"; });
            redis.Show(() => NodeState.Replica(shared));
        });
        sim.AddService("Writer", app => app.Map("save", async () =>
        {
            await app.Call("Reader", "drop");
            await app.Call("Redis", "set new");
        }));
        sim.AddService("Reader", app =>
        {
            string? local = null;
            app.Map("drop", () => { local = null; });
            app.Map("read", async () => local ??= await app.Call<string>("Redis", "get"));
            app.Show(() => NodeState.Replica(local));
        });
        sim.AddUser("Bob", bob => bob.Call("Reader", "read"));
        var maya = sim.AddUser("Maya", after: 1.Seconds, maya => maya.Call("Writer", "save"));
        var isStale = false;
        sim.AddUser("Ann", after: 4.Seconds, async ann =>
        {
            var isSaved = maya.IsServed is true;
            isStale = await ann.Call<string>("Reader", "read") == "old" && isSaved;
        });
        sim.Never("Ann reads the old value", () => isStale);
        sim.RunFor(10.Seconds);
    }
}
