using Fundamentals.Exercises.Tests.Repairs;
using Fundamentals.Histories;
using Fundamentals.Simulator;
using Booking = System.Func<Fundamentals.Simulator.Client, string, System.Threading.Tasks.Task<int>>;
using Parts = (
    System.Func<Fundamentals.Simulator.Client, string, System.Threading.Tasks.Task<int>> BookLocker,
    System.Action<Fundamentals.Simulator.Service> Database);

namespace Fundamentals.Exercises.Tests.OnCall;

public sealed class LockersTests() : RepairTests<Parts>(Chapter18.RepairLockers, Shared)
{
    private const string Shared = "the same locker";

    private protected override Dictionary<string, Parts> Sound => new()
    {
        ["no failover"] = ((api, parcel) => api.Call<int>("db 1", parcel), Database((_, free) => free[0])),
        ["odd and even"] = (FailOver(500), Database((db, free) => free.First(each => each % 2 == db.Name[^1] % 2))),
    };

    private protected override Dictionary<string, (string, Parts)> Tempting => new()
    {
        ["always waiting for the peer"] = (Shared, (FailOver(500), Database((_, free) => free[0], needsPeer: true))),
        ["that, with a longer timeout"] = (Shared, (FailOver(15_000), Database((_, free) => free[0], needsPeer: true))),
        ["a longer timeout"] = (Shared, (FailOver(30_000), Database((_, free) => free[0]))),
        ["a random locker"] = (Shared, (FailOver(500), Database((db, free) => db.Random.Pick(free)))),
        ["the parcel's last digit"] = (Shared,
            Original with { BookLocker = (_, parcel) => Task.FromResult(1 + (parcel[^1] - '0')) }),
        ["more lockers"] = ("doesn't exist",
            (FailOver(500), Database((db, free) => free[0] + (db.Name == "db 1" ? 0 : 100)))),
        ["refusing everyone"] = ("served", (FailOver(500), Database((_, _) => throw new UnavailableException("Full")))),
    };

    private protected override Dictionary<string, string[]> Harms => new()
    {
        [StartingBug] = ["Locker 1 .* parcel 81 and parcel 82", "Send db 2: Ann", "Send db 1: Bob"],
        ["more lockers"] = ["Locker 101 was given to parcel 81", "Send db 2"],
    };

    [Theory]
    [InlineData("no failover", "While db 1 is down, Ann's locker waits for it.")]
    [InlineData("odd and even", "Second goal met")]
    [Trait("Runs", "InCi")]
    public void Check_ASoundDesign_SaysWhetherItMeetsTheSecondGoal(string design, string verdict) =>
        Assert.Contains(verdict, Check(Sound[design]).Message);

    [Fact]
    [Trait("Runs", "InCi")]
    public void Check_FailingOverOnlyAfterATimeout_MissesTheSecondGoal()
    {
        var result = Check(Sound["odd and even"] with { BookLocker = FailOver(500, onErrors: false) });

        Assert.Contains("While db 1 is down and refuses connections, Ann's locker waits", result.Message);
    }

    [Fact]
    public void Logs_ShowBothCustomersGettingLockerOne() =>
        Assert.Matches("(?s)Ann's locker: 1 .*timed out.*Bob's locker: 1 ", Chapter18.LockerLogs);

    private static Booking FailOver(int timeoutMs, bool onErrors = true) => async (api, parcel) =>
    {
        try
        {
            return await api.Call<int>("db 1", parcel, timeout: timeoutMs.Milliseconds);
        }
        catch (Exception error) when (onErrors ? error.IsFailedCall() : error is TimeoutException)
        {
            return await api.Call<int>("db 2", parcel, timeout: timeoutMs.Milliseconds);
        }
    };

    private static Action<Service> Database(Func<Service, int[], int> choose, bool needsPeer = false) => db =>
    {
        var lockers = new Dictionary<string, int>();
        db.Map((Taken taken) => lockers.TryAdd(taken.Parcel, taken.Locker));
        db.Map(async (string parcel) =>
        {
            if (!lockers.TryGetValue(parcel, out var locker))
                lockers[parcel] = locker = choose(db, [.. Enumerable.Range(1, 10).Except(lockers.Values)]);
            var copy = db.Call(db.Name == "db 1" ? "db 2" : "db 1", new Taken(parcel, locker), 200.Milliseconds);
            await (needsPeer ? copy : Task.CompletedTask);
            return locker;
        });
    };

    private sealed record Taken(string Parcel, int Locker);
}
