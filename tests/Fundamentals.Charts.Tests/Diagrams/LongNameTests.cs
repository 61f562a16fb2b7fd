using System.Xml.Linq;
using Fundamentals.Charts.Diagrams;
using Fundamentals.Simulator;

namespace Fundamentals.Charts.Tests.Diagrams;

public sealed class LongNameTests
{
    private static readonly string[] Replicas =
        ["orders-database-eu-west-1a", "orders-database-eu-west-1b", "orders-database-eu-west-1c"];

    [Theory]
    [InlineData("orders-database-eu-west-1a", "orders-database-eu-west-1b", "orders-database-us-east-1a")]
    [InlineData("orders-database-eu-west-replica", "orders-database-us-east-replica")]
    [InlineData("OrdersDatabaseReplicaNumber1", "OrdersDatabaseReplicaNumber10", "OrdersDatabaseReplicaNumber")]
    [InlineData("orders-database-replica🍎", "orders-database-replica🍐")]
    public void FitName_NamesThatStartAlike_StayDistinctAndFit(params string[] names) => Assert.All(
        [98, 130, 188],
        width =>
        {
            var shown = names.Select(name => Font.Name.FitName(name, width, names)).ToList();

            Assert.Distinct(shown);
            Assert.All(shown, name => Assert.InRange(Font.Name.WidthOf(name), 1, width));
            Assert.All(shown, name => Assert.DoesNotContain('\uFFFD', name));
        });

    [Fact]
    public void Name_VeryLong_KeepsItsEnd() => Assert.EndsWith("x7", Words.Name(new string('x', 200) + "7"));

    [Theory]
    [InlineData("map")]
    [InlineData("timeline")]
    [InlineData("storyboard")]
    public void Picture_OfReplicas_LabelsEachDifferently(string kind)
    {
        var sim = new Simulation(seed: 1, latency: 10.Milliseconds, timeout: 1.Seconds);
        sim.RecordState();
        foreach (var name in Replicas)
        {
            sim.AddService(name, db =>
            {
                db.Map("load", () => "1 book");
                db.Show(() => NodeState.Replica("1 book"));
            });
        }

        sim.AddUser("Ann", async ann =>
        {
            foreach (var name in Replicas)
                await ann.Call<string>(name, "load");
        });
        sim.Run();

        var picture = kind == "storyboard"
            ? Storyboard.Of(sim.Trace, "Reads", (sim.Now, "The end"))
            : Lifelines.Of(sim.Trace, "Reads", new() { OpensOnMap = kind == "map" });

        var texts = XElement.Parse(picture.Svg).Descendants().Where(part => part.Name.LocalName == "text").ToList();
        Assert.All(Replicas, name => Assert.Contains(texts, text => text.Value.Contains($"…{name[^2..]}")));
    }
}
