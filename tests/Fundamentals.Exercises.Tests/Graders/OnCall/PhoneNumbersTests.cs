using Fundamentals.Exercises.Tests.Repairs;
using Fundamentals.Partitioning;
using Fundamentals.Simulator;
using Parts = (
    System.Func<Fundamentals.Simulator.Client, Fundamentals.Partitioning.ConsistentHashRing, string, string,
        System.Threading.Tasks.Task> Save,
    System.Func<Fundamentals.Simulator.Client, Fundamentals.Partitioning.ConsistentHashRing, string,
        System.Threading.Tasks.Task<string>> Load,
    System.Func<Fundamentals.Simulator.Client, Fundamentals.Partitioning.ConsistentHashRing,
        Fundamentals.Partitioning.ConsistentHashRing, string, System.Threading.Tasks.Task> Move,
    System.Action<Fundamentals.Simulator.Service> Database);

namespace Fundamentals.Exercises.Tests.OnCall;

public sealed class PhoneNumbersTests() : RepairTests<Parts>(Chapter18.RepairPhones, Stale)
{
    private const string Stale = "misses the saved number";

    private protected override Dictionary<string, Parts> Sound => new()
    {
        ["a quorum for the move"] = Store(moveReads: 2, moveWrites: 2),
        ["saving on all three"] = Store(writes: 3),
    };

    private protected override Dictionary<string, (string, Parts)> Tempting => new()
    {
        ["loading from all three"] = (Stale, Store(reads: 3)),
        ["writing the move to one"] = (Stale, Store(moveReads: 2, moveWrites: 1)),
        ["no move, and loading from all three"] = (Stale,
            Store(reads: 3) with { Move = (_, _, _, _) => Task.CompletedTask }),
        ["moving what the reachable replicas have"] = (Stale, Store() with { Move = MoveWhatAnswers }),
        ["staying on the old ring"] = ("new servers", Store(ring: PhoneNumbers.OldRing)),
    };

    private protected override Dictionary<string, string[]> Harms => new()
    {
        [StartingBug] =
            ["saved “555-0199”.* showed “555-0100”", "Send db 3: .*555-0100", "Send api: .*reading from db 3"],
        ["writing the move to one"] = ["showed “none”", "Deliver api: .*rebalancing", "Deliver api: .*db 5, db 4"],
        ["staying on the old ring"] = ["called db 3, db 1, db 2", "Send api"],
    };

    [Fact]
    public void AnnsKey_KeepsOnlyItsOldOwner() => Assert.Equal(
        [PhoneNumbers.OldRing.NodeFor(PhoneNumbers.AnnsKey)],
        PhoneNumbers.NewRing.PreferenceList(PhoneNumbers.AnnsKey, 3).Intersect(PhoneNumbers.OldRing.Nodes));

    [Fact]
    public void Logs_ShowTheOldNumberAfterTheNewOneIsSaved() =>
        Assert.Matches("(?s)saving 555-0199: OK.*loading: 555-0100", Chapter18.PhoneLogs);

    private static Parts Store(int writes = 2, int reads = 2, int moveReads = 1, int moveWrites = 3, ConsistentHashRing? ring = null) =>
        (
        (api, current, key, phone) => Ask(api, ring ?? current, key, new Row(phone, api.Now), writes),
        async (api, current, key) => (await Ask(api, ring ?? current, key, "get", reads)).Phone,
        async (api, from, to, key) => await Ask(api, to, key, await Ask(api, from, key, "get", moveReads), moveWrites),
        Database);

    private static async Task<Row> Ask(Client api, ConsistentHashRing ring, string key, object request, int quorum)
    {
        var pending = ring.PreferenceList(key, 3).Select(db => api.Call<Row>(db, request)).ToList();
        List<Row> rows = [];
        while (rows.Count < quorum)
        {
            var first = await Task.WhenAny(pending);
            pending.Remove(first);
            rows.Add(await first);
        }

        return rows.MaxBy(row => row.WrittenAt)!;
    }

    private static async Task MoveWhatAnswers(Client api, ConsistentHashRing from, ConsistentHashRing to, string key)
    {
        var reads = from.PreferenceList(key, 3).Select(db => api.Call<Row>(db, "get")).ToList();
        await Task.WhenAny(Task.WhenAll(reads));
        var rows = await Task.WhenAll(reads.Where(read => read.IsCompletedSuccessfully).DefaultIfEmpty(reads[0]));
        await Ask(api, to, key, rows.MaxBy(row => row.WrittenAt)!, quorum: 2);
    }

    private static void Database(Service db)
    {
        var held = new Row("none", TimeSpan.MinValue);
        db.Map("get", () => held);
        db.Map((Row row) => held = row.WrittenAt > held.WrittenAt ? row : held);
    }

    private sealed record Row(string Phone, TimeSpan WrittenAt);
}
