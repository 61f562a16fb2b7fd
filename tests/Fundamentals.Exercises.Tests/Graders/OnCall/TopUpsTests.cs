using Fundamentals.Exercises.Tests.Repairs;
using Fundamentals.Simulator;
using Parts = (
    System.Action<Fundamentals.Simulator.Service> Billing,
    System.Action<Fundamentals.Simulator.Service, System.Collections.Generic.List<int>> Primary,
    System.Action<Fundamentals.Simulator.Service> Replica);

namespace Fundamentals.Exercises.Tests.OnCall;

public sealed class TopUpsTests() : RepairTests<Parts>(Chapter18.RepairTopUps, NotDue)
{
    private const string NotDue = "isn't due";

    private protected override Dictionary<string, Parts> Sound => new()
    {
        ["counting top-ups"] = Job("replica", TopUps),
        ["that, on the primary and slowly"] = Job("primary", TopUps, periodSeconds: 10),
    };

    private protected override Dictionary<string, (string, Parts)> Tempting => new()
    {
        ["reading from the primary"] = (NotDue, Job("primary", Version)),
        ["that, slowly"] = (NotDue, Job("primary", Version, periodSeconds: 10)),
        ["a key for each minute"] = (NotDue, Job("primary", (app, _) => $"{app.Now.Minute}")),
        ["counting in a second read"] = (NotDue, Job("primary", TopUps, readsTwice: true)),
        ["crediting first"] = ("what Ann has paid for", Job("primary", TopUps, creditsFirst: true)),
        ["one key for good"] = ("served", Job("replica", (_, _) => "Ann")),
        ["never topping up"] = ("served", Original with { Billing = _ => { } }),
    };

    private protected override Dictionary<string, string[]> Harms => new()
    {
        [StartingBug] = [@"20 \+ 20 euros.* 23", "Send billing: .*top-up 2”", "Send billing: .*top-up 3”"],
        ["reading from the primary"] = [@"20 \+ 20 euros.* 3", "Send billing: .*key “2”", "Send billing: .*key “3”"],
        ["crediting first"] = ["23 euros, which is 20 too many", "Deliver primary"],
        ["one key for good"] = ["waiting for a top-up, with 3 euros", "Send billing: .*charges nothing"],
    };

    [Fact]
    public void Logs_ShowTwoChargesAroundOnePurchase() =>
        Assert.Matches("^[^\n]*charges 20 euros\n.*spends 1.*\n.*timed out\n.*charges 20 euros$", Chapter18.TopUpLogs);

    private static string TopUps(Service app, int[] entries) => $"{entries.Count(euros => euros > 0)}";

    private static string Version(Service app, int[] entries) => $"{entries.Length}";

    private static Parts Job(
        string source, Func<Service, int[], string> keyOf,
        int periodSeconds = 1, bool creditsFirst = false, bool readsTwice = false)
    {
        return (app => app.Every(periodSeconds.Seconds, () => TopUp(app)), Primary, Replica);

        async Task TopUp(Service app)
        {
            var entries = await app.Call<int[]>(source, "load");
            if (entries.Sum() >= 5)
                return;
            if (readsTwice)
                entries = await app.Call<int[]>(source, "load");
            var charge = new Charge(keyOf(app, entries), "Ann", 2000);
            await app.Call(creditsFirst ? "primary" : "bank", charge);
            await app.Call(creditsFirst ? "bank" : "primary", charge);
        }
    }

    private static void Primary(Service db, List<int> entries)
    {
        var keys = new HashSet<string>();
        db.Map("load", () => entries.ToArray());
        db.Map((Charge credit) => entries.AddRange(keys.Add(credit.Key) ? [20] : []));
    }

    private static void Replica(Service db)
    {
        int[] entries = [20];
        db.Every(700.Milliseconds, async () => entries = await db.Call<int[]>("primary", "load"));
        db.Map("load", () => entries);
    }
}
