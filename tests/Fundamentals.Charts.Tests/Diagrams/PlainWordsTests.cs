using System.Xml.Linq;
using Fundamentals.Clocks;
using Fundamentals.Faults;
using Fundamentals.Replication;
using Fundamentals.Simulator;

namespace Fundamentals.Charts.Tests.Diagrams;

/// <summary>A picture speaks of the reader's model, and not of how the library runs it.</summary>
public sealed class PlainWordsTests
{
    private readonly Simulation _sim = new(seed: 1);

    public PlainWordsTests() => _sim.RecordState();

    [Theory]
    [InlineData("OK", "Shop finishes.")]
    [InlineData("gets the ticket", "Shop gets the ticket.")]
    [InlineData("yes", "Shop ends with “yes”.")]
    public void Step_OfAUsersResult_IsASentence(string response, string sentence)
    {
        _sim.AddService("api", api => api.Map("order", () => response));
        _sim.AddUser("Shop", shop => shop.Call("api", "order"));
        _sim.RunUntilIdle();

        var steps = XElement.Parse(Lifelines.Of(_sim).Svg).Descendants().Where(each => each.Name.LocalName == "step");

        Assert.EndsWith(sentence, steps.Last().Attribute("says")!.Value);
    }

    [Fact]
    public void Failure_InAPeriodicJob_NamesNoTimer()
    {
        var hasRun = false;
        _sim.AddService("worker", worker => worker.Every(1.Seconds, () => { hasRun = true; }));
        _sim.Never("the job runs", () => hasRun);
        _sim.RunFor(2.Seconds);

        Assert.Contains("worker wakes up on a timer", Lifelines.Of(_sim).AltText);
    }

    [Fact]
    public void Failure_WithAStandIn_ShowsItsHintAndTheWriteThatMadeIt()
    {
        var search = FaultSearch.Run(Design, cancellationToken: TestContext.Current.CancellationToken);

        var diagram = Lifelines.Of(search);

        Assert.Matches(@"holds: [^\n]*stand-in", diagram.AltText);
        Assert.Matches(@"Messages: [^\n]*profile = full, hint for \w[;.]", diagram.AltText);

        static void Design(Simulation sim)
        {
            var options = new QuorumOptions { SloppyQuorum = true };
            sim.AddNodes(["a", "b", "c", "d", "e"], peers => new QuorumReplica(peers, options));
            var isStale = false;
            sim.AddUser("Ola", async ola =>
            {
                await ola.Call("a", new WriteRequest("profile", "full"));
                await ola.Delay(1.Seconds);
                isStale = (await ola.Call<ReadAnswer>("e", new ReadRequest("profile"))).Value is null;
            });
            sim.Never("a read misses an acknowledged write", () => isStale);
            sim.RunFor(4.Seconds);
        }
    }

    [Theory]
    [InlineData(false, "Dec 31 23:59:59")]
    [InlineData(true, "12-31T23:59:59")]
    public void Failure_WithAClockBeforeMidnight_ShowsTheDate(bool isHybrid, string stamp)
    {
        var isStored = false;
        _sim.AddService("store", store => store.Map((Put _) => { isStored = true; }));
        _sim.AddUser("writer", writer =>
        {
            var time = _sim.GetUtcNow() - 1.Seconds;
            return writer.Call("store", new Put(2, isHybrid ? new HybridTimestamp(time, 0, "writer") : time));
        });
        _sim.Never("an old stamp is stored", () => isStored);
        _sim.RunUntilIdle();

        Assert.Contains(stamp, Lifelines.Of(_sim).AltText);
    }

    private sealed record Put(int Value, object Stamp);
}
