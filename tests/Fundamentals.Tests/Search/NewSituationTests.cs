using Fundamentals.Faults;
using Fundamentals.Histories;
using Fundamentals.Simulator;

namespace Fundamentals.Tests.Faults.Search;

public sealed class NewSituationTests
{
    [Theory]
    [InlineData(4)]
    [InlineData(6)]
    public void Run_ACleanUpThatTrustsTheLastRefusal_IsFoundWhateverTheNumberOfAttempts(int attempts)
    {
        var search = Searches.Run(sim =>
        {
            var isCommitted = false;
            sim.AddDurableService("catalog", catalog => catalog.Map("commit", () => isCommitted = true));
            var ann = sim.AddUser("Ann", user => Commit(user, attempts));
            sim.Never("a committed file is deleted", () => isCommitted && ann.Result == "deletes the file");
            sim.RunFor(10.Seconds);
        });

        Assert.Contains("a committed file is deleted", search.Failure);
    }

    [Theory]
    [InlineData(700)]
    [InlineData(3333)]
    public void Run_AWriteBetweenAnotherUsersReadAndWrite_TakesOneDelay(int secondStartMs)
    {
        var search = Searches.RunWithOnly(sim => CountTwice(sim, secondStartMs.Milliseconds), FaultKind.Delay);

        Assert.Contains("an update is lost", search.Failure);
        Assert.Single(search.Schedule.Faults);
    }

    [Fact]
    public void Run_ClocksThatMustAgree_AreNeverWrongInOppositeDirections()
    {
        var search = Searches.RunWithOnly(Scenario, FaultKind.Skew);

        search.AssertPassed();

        static void Scenario(Simulation sim)
        {
            var gap = TimeSpan.Zero;
            sim.AddService("follower", follower => follower.Map((DateTimeOffset sent) =>
            {
                gap = (follower.Now - sent).Duration();
                return gap < 500.Milliseconds;
            }));
            sim.AddService("leader", leader => leader.Every(1.Seconds, () => leader.Call("follower", leader.Now)));
            sim.AssumeClocksWithin(1.Seconds);
            sim.Never("the clocks differ by more than assumed", () => gap > 1500.Milliseconds);
            sim.RunFor(10.Seconds);
        }
    }

    private static async Task<string> Commit(Client user, int attempts)
    {
        var wasRefused = false;
        for (var attempt = 0; attempt < attempts; attempt++)
        {
            var call = await Task.WhenAny(user.Call("catalog", "commit"));
            if (call.IsCompletedSuccessfully)
                return "commits";
            wasRefused = call.Exception!.InnerException is UnavailableException { HadNoEffect: true };
            await user.Delay(200.Milliseconds);
        }

        return wasRefused ? "deletes the file" : "keeps the file";
    }

    // Only a write raises the fence, so an old write still gets in after the next holder's read.
    private static void CountTwice(Simulation sim, TimeSpan secondStart)
    {
        var stored = new Write(Token: 0, Count: 0);
        var accepted = 0;
        sim.AddDurableService("db", db =>
        {
            db.Map("read", () => stored.Count);
            db.Map((Write write) =>
            {
                if (write.Token < stored.Token)
                    return;
                stored = write;
                accepted++;
            });
        });
        sim.AddUser("Ann", ann => Increment(ann, token: 1));
        sim.AddUser("Bob", after: secondStart, bob => Increment(bob, token: 2));
        sim.Never("an update is lost", () => stored.Count < accepted);
        sim.RunFor(10.Seconds);
    }

    private static async Task Increment(Client user, int token)
    {
        var count = await user.Call<int>("db", "read", timeout: 100.Milliseconds);
        await user.Call("db", new Write(token, count + 1));
    }

    private sealed record Write(int Token, int Count);
}
