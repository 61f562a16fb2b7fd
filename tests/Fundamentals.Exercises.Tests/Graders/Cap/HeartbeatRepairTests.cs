using Fundamentals.Exercises.Tests.Repairs;
using Fundamentals.Faults;
using Fundamentals.Simulator;
using Parts = (
    System.Func<Fundamentals.Simulator.Client, System.Threading.Tasks.Task<bool>> BuySeat,
    System.Action<Fundamentals.Simulator.Service> Server);

namespace Fundamentals.Exercises.Tests.Cap;

public sealed class HeartbeatRepairTests() : RepairTests<Parts>(Chapter02.RepairHeartbeatStore, "sold twice")
{
    private static readonly string[] Cities = ["Paris", "Oslo", "Tokyo"];

    private protected override Dictionary<string, Parts> Sound => new()
    {
        ["one decider"] = (app => app.Call<bool>("Paris", app.Name), Vote),
        ["a majority of votes"] = (AskMajority, Vote),
    };

    private protected override Dictionary<string, (string, Parts)> Tempting => new()
    {
        ["waiting for the gossip"] = ("sold twice", (WaitAndAskAgain, Gossip)),
        ["failing over after a long silence"] = ("sold twice", (FailOver, Vote)),
        ["reading and then writing"] = ("sold twice", (ReadThenWrite, Vote)),
        ["a flag"] = ("a buyer gets the seat", (app => app.Call<bool>("Paris", app.Name), Flag)),
        ["selling only to Ann"] = ("a buyer gets the seat", (app => Task.FromResult(app.Name == "Ann"), Vote)),
        ["refusing everyone"] = ("a buyer gets the seat", (_ => Task.FromResult(false), Vote)),
        ["every vote"] = ("a buyer gets the seat",
            (async app => !(await AskAll<bool>(app, app.Name)).Contains(false), Vote)),
    };

    private protected override Dictionary<string, string[]> Harms => new()
    {
        [StartingBug] = ["Bob in Tokyo and Ann in Oslo each got a ticket", "Send Tokyo: Bob", "Send Oslo: Ann"],
        ["every vote"] = ["nobody got a ticket", "Deliver Ann: .*Tokyo .false", "Deliver Bob: .*Tokyo .true"],
        ["selling only to Ann"] = ["Bob in Paris heard “Sold out”"],
    };

    [Theory]
    [InlineData("Paris", "While Paris is cut off, Bob gets none in Tokyo.")]
    [InlineData("Oslo", "While Oslo is cut off, Ann gets none in Paris.")]
    [Trait("Runs", "InCi")]
    public void Check_OneDecider_PassesButMissesTheSecondGoal(string decider, string miss)
    {
        var result = Check((app => app.Call<bool>(decider, app.Name), Vote));

        Assert.Equal(CheckStatus.Solved, result.Status);
        Assert.Contains(miss, result.ToString());
    }

    [Fact]
    public void Check_TheOriginal_StripesTheReplicaThatMissedTheSale() =>
        Assert.Matches(@"1 left from 0 ms \(out of date .*\); sold to", Check(Original).Diagram!.AltText);

    [Fact]
    public void FindHarm_ATimeoutThatCountsAsNo_MarksOnlyThatBuyer() => AssertStagedHarm(
        (TakeSilenceForNo, Vote),
        new(new ScheduledFault(Fault.LoseMessage("Paris", "Ann"), TimeSpan.Zero)),
        "nobody got a ticket",
        "Timeout Ann: Ann is told “Sold out”");

    private static async Task<bool> TakeSilenceForNo(Client app)
    {
        try
        {
            return await app.Call<bool>("Paris", app.Name, timeout: 300.Milliseconds);
        }
        catch (TimeoutException)
        {
            return false;
        }
    }

    private static Task<T[]> AskAll<T>(Client app, object request) =>
        Task.WhenAll(Cities.Select(city => app.Call<T>(city, request)));

    private static async Task<bool> AskMajority(Client app) =>
        (await AskAll<bool>(app, app.Name)).Count(vote => vote) >= 2;

    private static async Task<bool> WaitAndAskAgain(Client app)
    {
        await app.Call<bool>(app.Home, app.Name);
        await app.Delay(2.Seconds);
        return await app.Call<bool>(app.Home, app.Name);
    }

    private static async Task<bool> FailOver(Client app)
    {
        try
        {
            return await app.Call<bool>("Paris", app.Name, timeout: 20.Seconds);
        }
        catch (TimeoutException)
        {
            return await app.Call<bool>("Oslo", app.Name);
        }
    }

    private static async Task<bool> ReadThenWrite(Client app)
    {
        if ((await AskAll<string>(app, "owner?")).Any(owner => owner != "" && owner != app.Name))
            return false;
        await AskAll<bool>(app, app.Name);
        return true;
    }

    private static void Vote(Service replica)
    {
        string? choice = null;
        replica.Map("owner?", () => choice ?? "");
        replica.Map((string buyer) => (choice ??= buyer) == buyer);
    }

    private static void Flag(Service replica)
    {
        var sales = 0;
        replica.Map((string _) => sales++ == 0);
    }

    // Replicas that disagree settle on the first name in the alphabet.
    private static void Gossip(Service replica)
    {
        var buyers = new SortedSet<string>(StringComparer.Ordinal);
        replica.Map((string[] news) => buyers.UnionWith(news));
        replica.Map((string buyer) =>
        {
            if (buyers.Count == 0)
                buyers.Add(buyer);
            foreach (var city in Cities)
                replica.Send(city, buyers.ToArray());
            return buyers.Min == buyer;
        });
    }
}
