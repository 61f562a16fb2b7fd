using Fundamentals.Exercises.Tests.Repairs;
using Fundamentals.Simulator;
using Database = System.Action<Fundamentals.Simulator.Service, System.Collections.Generic.List<string>>;
using JobDesign = (
    System.Action<Fundamentals.Simulator.Service>,
    System.Action<Fundamentals.Simulator.Service>,
    System.Action<Fundamentals.Simulator.Service, System.Collections.Generic.List<string>>);

namespace Fundamentals.Exercises.Tests.Replication;

public sealed class DeliveryJobRepairTests() : RepairTests<JobDesign>(Chapter06.RepairDeliveryJob, Disappears)
{
    private const string Disappears = "an order disappears", Unlisted = "confirmed without being on the list";
    private const string Unserved = "every customer is served";

    private protected override Dictionary<string, JobDesign> Sound => new()
    {
        ["fencing"] = (Lock(), Worker(), Fence(Math.Max)),
        ["fencing with a longer, renewed lease"] = (Lock(seconds: 10), Worker(Renews), Fence(Math.Max)),
        ["a conditional write"] = (Lock(), Worker(), CompareAndSave),
        ["merging"] = (Lock(), Worker(), Merge),
        ["an idempotent add without the lock"] = (_ => { }, Forward, AddOnce),
    };

    private protected override Dictionary<string, (string, JobDesign)> Tempting => new()
    {
        ["checking again"] = (Disappears, (Lock(), Worker(StillHolds), Overwrite)),
        ["renewing"] = (Disappears, (Lock(), Worker(Renews), Overwrite)),
        ["a longer lease"] = (Disappears, (Lock(seconds: 30), Worker(), Overwrite)),
        ["a lease that outlasts any fault"] = (Unserved, (Lock(seconds: 300), Worker(), Overwrite)),
        ["fencing only saves"] = (Disappears, (Lock(), Worker(), Fence(KeepToken))),
        ["fencing only saves, with a longer lease"] = (Disappears, (Lock(seconds: 10), Worker(), Fence(KeepToken))),
        ["a load that lowers the fence"] = (Disappears, (Lock(), Worker(), Fence((_, token) => token))),
        ["only the last loader may save"] = (Disappears, (Lock(), Worker(), TrustTheLastLoad)),
        ["one token for a worker's requests"] = (Disappears, (Lock(), ShareOneToken, Fence(Math.Max))),
        ["the database asks the lock"] = (Disappears, (Lock(), Worker(), AskTheLock)),
        ["ignoring a refusal"] = (Unlisted, (Lock(), Worker(ignoresRefusal: true), Fence(Math.Max))),
        ["ignoring a refusal, with a longer lease"] =
            (Unlisted, (Lock(seconds: 5), Worker(ignoresRefusal: true), Fence(Math.Max))),
        ["fencing only saves, and renewing"] = (Disappears, (Lock(seconds: 10), Worker(Renews), Fence(KeepToken))),
        ["adding every time"] = ("on the list twice", (Lock(), Forward, (db, list) => db.Map<string>(list.Add))),
        ["only confirming"] = (Unlisted, (Lock(), app => app.Map((string _) => true), Overwrite)),
        ["never confirming"] = (Unserved, (Lock(), app => app.Map((string _) => false), Overwrite)),
        ["a fixed list"] =
            ("no customer ordered", (Lock(), Forward, (db, list) => db.Map((string _) => list.Add("book")))),
    };

    private protected override Dictionary<string, string[]> Harms => new()
    {
        [StartingBug] =
        [
            "The book was on the list until worker 1's write erased it, leaving “lamp”",
            "Deliver database: .*worker 2's write adds the book",
            "Deliver database: .*worker 1's write.* erases the book",
        ],
        ["a longer lease"] = ["The book was on the list", "adds the book", "sent .* s earlier, erases the book"],
        ["never confirming"] = [@"Ann's order still wasn't confirmed.* false \d+ times", "turns Ann's order away"],
        ["ignoring a refusal"] = ["Ann's lamp was confirmed, but", "Send worker 1: worker 1 confirms the lamp"],
    };

    private static Action<Service> Lock(double seconds = 0.5) => locks =>
    {
        var lastToken = 0;
        var expiry = DateTimeOffset.MinValue;
        locks.Map("acquire", () =>
        {
            if (locks.Now < expiry)
                return 0;
            expiry = locks.Now + seconds.Seconds;
            return ++lastToken;
        });
        locks.Map((CheckLease check) =>
        {
            var isHeld = check.Token == lastToken && locks.Now < expiry;
            if (isHeld && check.Renew)
                expiry = locks.Now + seconds.Seconds;
            return isHeld;
        });
    };

    private static Task<bool> StillHolds(Service app, int token) =>
        app.Call<bool>("lock", new CheckLease(token, Renew: false));

    private static Task<bool> Renews(Service app, int token) =>
        app.Call<bool>("lock", new CheckLease(token, Renew: true));

    private static Action<Service> Worker(
        Func<Service, int, Task<bool>>? maySave = null, bool ignoresRefusal = false) =>
        app => app.Map(async (string order) =>
        {
            var token = await app.Call<int>("lock", "acquire");
            if (token == 0)
                return false;
            var orders = await app.Call<string[]>("database", new Load(token));
            if (maySave is not null && !await maySave(app, token))
                return false;
            var isSaved = await app.Call<bool>("database", new Save([.. orders.Union([order])], token, orders.Length));
            return isSaved || ignoresRefusal;
        });

    private static void ShareOneToken(Service app)
    {
        var token = 0;
        app.Map(async (string order) =>
        {
            token = await app.Call<int>("lock", "acquire");
            if (token == 0)
                return false;
            var orders = await app.Call<string[]>("database", new Load(token));
            return await app.Call<bool>("database", new Save([.. orders.Union([order])], token, orders.Length));
        });
    }

    private static void Forward(Service app) => app.Map(async (string order) =>
    {
        await app.Call("database", order);
        return true;
    });

    private static int KeepToken(int highest, int _) => highest;

    private static Database Fence(Func<int, int, int> onLoad) => (db, list) =>
    {
        var highest = 0;
        db.Map((Load load) =>
        {
            highest = onLoad(highest, load.Token);
            return list.ToArray();
        });
        db.Map((Save save) =>
        {
            highest = Math.Max(highest, save.Token);
            return save.Token == highest && Replace(list, save.Orders);
        });
    };

    private static void TrustTheLastLoad(Service db, List<string> list)
    {
        var lastToken = 0;
        db.Map((Load load) =>
        {
            lastToken = load.Token;
            return list.ToArray();
        });
        db.Map((Save save) => save.Token == lastToken && Replace(list, save.Orders));
    }

    private static void Overwrite(Service db, List<string> list)
    {
        db.Map((Load _) => list.ToArray());
        db.Map((Save save) => Replace(list, save.Orders));
    }

    private static void CompareAndSave(Service db, List<string> list)
    {
        db.Map((Load _) => list.ToArray());
        db.Map((Save save) => save.LoadedCount == list.Count && Replace(list, save.Orders));
    }

    private static void Merge(Service db, List<string> list)
    {
        db.Map((Load _) => list.ToArray());
        db.Map((Save save) => Replace(list, [.. list.Union(save.Orders)]));
    }

    private static void AskTheLock(Service db, List<string> list)
    {
        db.Map((Load _) => list.ToArray());
        db.Map(async (Save save) => await StillHolds(db, save.Token) && Replace(list, save.Orders));
    }

    private static void AddOnce(Service db, List<string> list) =>
        db.Map((string order) => Replace(list, [.. list.Union([order])]));

    private static bool Replace(List<string> list, string[] orders)
    {
        list.Clear();
        list.AddRange(orders);
        return true;
    }

    private sealed record CheckLease(int Token, bool Renew);

    private sealed record Load(int Token);

    private sealed record Save(string[] Orders, int Token, int LoadedCount);
}
