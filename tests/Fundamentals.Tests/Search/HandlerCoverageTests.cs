using Fundamentals.Faults;
using Fundamentals.Simulator;

namespace Fundamentals.Tests.Faults.Search;

public sealed class HandlerCoverageTests
{
    [Fact]
    public void Run_APass_NamesOnlyTheHandlersThatNoRunReachedOnAnyReplica()
    {
        var search = Searches.RunWithOnly(Scenario, FaultKind.Loss);

        Assert.Contains("No run reached the handlers for “promote” in a and “Refund” in a.", $"{search}");

        static void Scenario(Simulation sim)
        {
            foreach (var name in (string[])["a", "b"])
            {
                sim.AddDurableService(name, db =>
                {
                    db.Map("write", () => { });
                    db.Map("undo", () => { });
                    db.Map("promote", () => { });
                    db.Map((Refund _) => { });
                });
            }

            sim.AddUser("Ann", async ann =>
            {
                try
                {
                    await ann.Call("a", "write");
                }
                catch (TimeoutException)
                {
                    await ann.Call("b", "undo");
                }
            });
            sim.RunFor(5.Seconds);
        }
    }

    private sealed record Refund;
}
