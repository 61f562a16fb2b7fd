using Fundamentals.Exercises.Tests.Repairs;
using Fundamentals.Faults;
using Fundamentals.Histories;
using Fundamentals.Simulator;
using Parts = (
    System.Func<Fundamentals.Simulator.Client, string, System.Threading.Tasks.Task> PayOrder,
    System.Action<Fundamentals.Simulator.Service> Server,
    System.Action<Fundamentals.Simulator.Service, System.Collections.Generic.List<string>> Ledger);

namespace Fundamentals.Exercises.Tests.Fallacies;

public sealed class PaymentRepairTests() : RepairTests<Parts>(Chapter01.RepairPayments, "charged twice")
{
    private protected override Dictionary<string, Parts> Sound => new()
    {
        ["a unique key"] = (Retry(200), PassOn, ChargeOnce),
        ["a unique key, without retries"] = (CallOnce, PassOn, ChargeOnce),
        ["giving up with any exception"] = (CallOrThrow, PassOn, ChargeOnce),
        ["a cache of finished keys"] = (Retry(200), Remember(isEarly: false), ChargeOnce),
    };

    private protected override Dictionary<string, (string, Parts)> Tempting => new()
    {
        ["a longer timeout"] = ("charged twice", (Retry(20_000), Remember(isEarly: false), Charge)),
        ["no retries"] = ("charged twice", (CallOnce, PassOn, Charge)),
        ["a flag in memory"] = ("charged twice", (CallOnce, Remember(isEarly: false), Charge)),
        ["a key that's saved too early"] = ("without a charge", (Retry(200), Remember(isEarly: true), ChargeOnce)),
        ["keys that expire"] = ("charged twice", (Retry(200), PassOn, ChargeOncePerSeconds)),
        ["taking any error for a duplicate"] = ("without a charge",
            (CallOnce, IgnoreError<UnavailableException>, InsertOrThrow)),
        ["comparing only with the last key"] = ("charged twice", (CallOnce, PassOn, ChargeUnlessLast)),
        ["asking first"] = ("charged twice", (Retry(200), AskFirst, Charge)),
        ["not waiting for the ledger"] = ("without a charge",
            (Retry(200), app => app.Map((string key) => app.Send("ledger", key)), ChargeOnce)),
        ["refusing everyone"] = ("served",
            (CallOnce, app => app.Map(string (string _) => throw new UnavailableException("No")), Charge)),
        ["catching the ledger's own exception type"] = ("served",
            (CallOnce, IgnoreError<InvalidDataException>, InsertOrThrow)),
        ["one charge in all"] = ("without a charge",
            (CallOnce, PassOn, (db, charges) => db.Map((string key) => Add(charges, key, charges.Count == 0)))),
    };

    private protected override Dictionary<string, string[]> Harms => new()
    {
        [StartingBug] = ["2 charges for order 7", "Deliver ledger: .*pay-1", "Deliver ledger: .*again.*pay-2"],
        ["a key that's saved too early"] =
        [
            "confirmed order 7 .* no charge",
            "Send pay-1: .*is refused",
            "Send pay-1: .*without calling the ledger",
        ],
        ["not waiting for the ledger"] = ["no charge", "Send pay-1: .*doesn't get it", "Send pay-1: .*responds while"],
        ["taking any error for a duplicate"] = ["no charge", "Send pay-1: .*is refused", "Send pay-1: .*responds"],
        ["one charge in all"] = ["order 7 .* only “order 6”", "Deliver ledger: .*doesn't add", "Send pay-1"],
        ["refusing everyone"] = ["waiting for Ann's payment.*“pay-1 failed: No”", "Send pay-1: .*error"],
    };

    [Fact]
    public void FindHarm_TwoChargesAtTheEndOfAPause_MarksEach() => AssertStagedHarm(
        Original,
        new(new ScheduledFault(Fault.Pause("ledger"), At: 10.Milliseconds, For: 400.Milliseconds)),
        "2 charges",
        "Deliver ledger: .*pay-1",
        "Deliver ledger: .*pay-2");

    [Fact]
    public void FindHarm_AServerThatNeverResponds_MarksTheLastTimeout() => AssertStagedHarm(
        (CallOnce, app => app.Map((string _) => app.Delay(1.Hours)), Charge),
        FaultSchedule.Empty,
        "shop was still waiting for Ann's payment, and the last failure was a timeout",
        "Timeout shop: .*pay-1");

    [Fact]
    [Trait("Runs", "InCi")]
    public void Check_ASoundDesign_SaysWhoWaits()
    {
        var text = $"{Check((CallOnce, PassOn, ChargeOnce))}";

        Assert.Contains("pay-1 is down for a minute: Ann's payment waits out the minute (before: Ann's payment takes 360 ms)", text);
        Assert.Contains("pay-2 is down for a minute: no extra wait", text);
    }

    [Fact]
    public void Check_AVariableOutsideTheServices_IsNamed()
    {
        var sharedKeys = new HashSet<string>();

        var result = Check((CallOnce, PassOn, (db, charges) => db.Map((string key) => Add(charges, key, sharedKeys.Add(key)))));

        Assert.StartsWith("Move “sharedKeys” into", result.Message);
    }

    [Fact]
    public void Check_AStartupThatStillThrows_IsNotSolved() =>
        Assert.Equal(CheckStatus.NotSolved, Check(Original with { Server = _ => throw new NotSolvedException() }).Status);

    [Fact]
    public void Check_AMistakeInTheModel_SaysWhatToDo() =>
        Assert.StartsWith("Add a handler with Map", Check(Original with { Server = _ => { } }).Message);

    [Fact]
    public void Check_ARequestThatThrows_SaysWhat() =>
        Assert.Matches(
            @"^shop throws FormatException in .*, line \d+: hm",
            Check(Original with { PayOrder = (_, _) => throw new FormatException("hm") }).Message);

    private static Task<object> CallOnce(Client shop, string order) => shop.Call("pay-1", order);

    private static async Task CallOrThrow(Client shop, string order)
    {
        if (await Task.WhenAny(CallOnce(shop, order)) is { IsFaulted: true })
            throw new InvalidOperationException("No response");
    }

    private static Func<Client, string, Task> Retry(int timeoutMs) => async (shop, order) =>
    {
        try
        {
            await shop.Call("pay-1", order, timeout: timeoutMs.Milliseconds);
        }
        catch (TimeoutException)
        {
            await shop.Call("pay-2", order, timeout: timeoutMs.Milliseconds);
        }
    };

    private static void PassOn(Service app) => app.Map((string key) => app.Call("ledger", key));

    private static void IgnoreError<TError>(Service app)
        where TError : Exception => app.Map(async (string key) =>
    {
        try
        {
            await app.Call("ledger", key);
        }
        catch (TError)
        {
            app.Note("already charged");
        }
    });

    private static void InsertOrThrow(Service db, List<string> charges) => db.Map((string key) =>
    {
        if (charges.Contains(key))
            throw new InvalidDataException("Duplicate key");
        charges.Add(key);
    });

    private static void AskFirst(Service app) => app.Map(async (string key) =>
    {
        if (!await app.Call<bool>("ledger", new Lookup(key)))
            await app.Call("ledger", key);
    });

    private static Action<Service> Remember(bool isEarly) => app =>
    {
        var keys = new HashSet<string>();
        app.Map(async (string key) =>
        {
            if (isEarly ? keys.Add(key) : !keys.Contains(key))
                await app.Call("ledger", key);
            keys.Add(key);
        });
    };

    private static void Charge(Service db, List<string> charges)
    {
        db.Map((Lookup lookup) => charges.Contains(lookup.Key));
        db.Map((string key) => charges.Add(key));
    }

    private static void ChargeOnce(Service db, List<string> charges) =>
        db.Map((string key) => Add(charges, key, !charges.Contains(key)));

    private static void ChargeUnlessLast(Service db, List<string> charges) =>
        db.Map((string key) => Add(charges, key, charges.LastOrDefault() != key));

    private static void ChargeOncePerSeconds(Service db, List<string> charges)
    {
        var expiries = new Dictionary<string, DateTimeOffset>();
        db.Map((string key) =>
        {
            Add(charges, key, expiries.GetValueOrDefault(key) < db.Now);
            expiries[key] = db.Now + 30.Seconds;
        });
    }

    private static void Add(List<string> charges, string key, bool isNew) => charges.AddRange(isNew ? [key] : []);

    private sealed record Lookup(string Key);
}
