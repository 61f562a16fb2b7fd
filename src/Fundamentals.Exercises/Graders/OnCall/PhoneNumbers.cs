using Fundamentals.Exercises.Repairs;
using Fundamentals.Faults;
using Fundamentals.Partitioning;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises;

/// <summary>The second incident: a key moves to new servers from the one replica that missed its last write.</summary>
internal static class PhoneNumbers
{
    /// <summary>Both new servers become replicas of this key, so only one of its old replicas stays.</summary>
    internal const string AnnsKey = "user 5";

    internal static readonly ConsistentHashRing OldRing = ConsistentHashRing.Of("db 1", "db 2", "db 3");
    internal static readonly ConsistentHashRing NewRing = ConsistentHashRing.Of("db 1", "db 2", "db 3", "db 4", "db 5");

    public static PhoneDesign Original => (SavePhone, LoadPhone, MoveKey, ProfileDatabase);

    public static string Evidence => Logs.Of(
        start: new(9, 58, 31, 120),
        shoppers => RunVisit(shoppers, Original),
        new(Fault.LoseMessage("api", OldRing.PreferenceList(AnnsKey, 3)[2]), TimeSpan.Zero),
        new(Fault.LoseMessage("api", OldRing.NodeFor(AnnsKey), number: 2), TimeSpan.Zero));

    public static Exercise<Func<PhoneDesign>> Repair() => new RepairIt<PhoneDesign>(
        "18.4",
        "Repair the phone numbers",
        "How many replicas are sure to have a number once Ann is told “Saved”? Does every read of it allow for that?",
        "The quorums overlap only among the same three servers. A move is a read from the old three, "
            + "followed by a write to the new three.",
        "In MoveKey, get the row from a quorum of the old ring, and take the one with the latest WrittenAt.")
    {
        Original = Original,
        Scenario = RunVisit,
        StagedFaults = [RepeatFirstSave()],
        Promise = "every request succeeds in the end, and a load shows the number that was saved last",
        WhenSolved = "Here is what your repair costs.",
        SecondGoal = SecondGoal.OfAvailability(
            "everything carries on while any one server is down", "db 1", "db 2", "db 3", "db 4", "db 5"),
    };

    // The duplicates arrive between Ann's correction and the move.
    private static FaultSchedule RepeatFirstSave() => new(OldRing.Nodes.Select(db =>
        new ScheduledFault(Fault.DuplicateMessage("api", db, 200.Milliseconds), TimeSpan.Zero)));

    private static async Task<List<T>> AskQuorum<T>(Client api, ConsistentHashRing ring, string key, object request)
    {
        var pending = ring.PreferenceList(key, 3).Select(db => api.Call<T>(db, request, 300.Milliseconds)).ToList();
        List<T> responses = [];
        while (responses.Count < 2)
        {
            var first = await Task.WhenAny(pending);
            pending.Remove(first);
            var canDoWithout = responses.Count + pending.Count >= 2;
            if (first.IsFaulted && canDoWithout)
                continue;
            responses.Add(await first);
        }

        return responses;
    }

    private static Task<List<string>> SavePhone(Client api, ConsistentHashRing ring, string key, string phone) =>
        AskQuorum<string>(api, ring, key, new Put(key, new Row(phone, api.Now)));

    private static async Task<string> LoadPhone(Client api, ConsistentHashRing ring, string key) =>
        (await AskQuorum<Row>(api, ring, key, new Get(key))).MaxBy(row => row.WrittenAt)!.Phone;

    private static async Task MoveKey(Client api, ConsistentHashRing oldRing, ConsistentHashRing newRing, string key)
    {
        var row = await api.Call<Row>(oldRing.NodeFor(key), new Get(key));
        await Task.WhenAll(newRing.PreferenceList(key, 3).Select(db => api.Call(db, new Put(key, row))));
    }

    private static void ProfileDatabase(Service db)
    {
        var rows = new Dictionary<string, Row>();
        Row Find(string key) => rows.GetValueOrDefault(key, new Row("none", TimeSpan.MinValue));
        db.Map((Get get) => Find(get.Key));
        db.Map((Put put) =>
        {
            if (put.Row.WrittenAt > Find(put.Key).WrittenAt)
                rows[put.Key] = put.Row;
        });
    }

    private static void RunVisit(Shoppers shoppers, PhoneDesign design)
    {
        shoppers.SetLatency(10.Milliseconds);
        foreach (var name in NewRing.Nodes)
            shoppers.Simulation.AddDurableService(name, design.Database);
        new PhoneVisit(shoppers, design).Run();
    }

    private sealed record Row(string Phone, TimeSpan WrittenAt);

    private sealed record Put(string Key, Row Row);

    private sealed record Get(string Key);
}
