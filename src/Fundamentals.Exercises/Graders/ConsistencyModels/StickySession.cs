using Fundamentals.Charts;
using Fundamentals.Charts.Diagrams;
using Fundamentals.Exercises.Checking;
using Fundamentals.Exercises.Repairs;
using Fundamentals.Faults;
using Fundamentals.Histories;
using Fundamentals.Simulator;
using Design = (
    System.Func<Fundamentals.Simulator.Client, string, System.Collections.Generic.Dictionary<string, int>,
        System.Threading.Tasks.Task> Save,
    System.Func<Fundamentals.Simulator.Client, System.Collections.Generic.Dictionary<string, int>,
        System.Threading.Tasks.Task<string>> Load,
    System.Action<Fundamentals.Simulator.Service> Database);
using Service = Fundamentals.Simulator.Service;

namespace Fundamentals.Exercises;

/// <summary>Read-your-writes that depends on the user staying with one replica.</summary>
internal static class StickySession
{
    public const string Primary = "Primary", Pinned = "Replica A", Spare = "Replica B";
    public const string OldAddress = "Elm St", NewAddress = "Oak St", Vanishes = "Ann's saved edit vanishes";

    public static readonly TimeSpan MessageTime = 5.Milliseconds;
    public static readonly TimeSpan VisitStart = 100.Milliseconds;

    public static Design Original => (SaveAddress, LoadAddress, DatabaseServer);

    public static Exercise<Action<Simulation>> Break() => new BreakIt
    {
        Harm = Vanishes,
        Build = Build,
        Duration = 1.Seconds,
        WhenSolved = "The guarantee depended on one replica, and the fallback didn't know that.",
        WhyNot = ExplainSurvival,
        Draw = Draw,
    }.Make(
        "4.5",
        "Break the sticky session",
        "Which replica is sure to have the new address when Ann is told “Saved”, and which one isn't?",
        "Use two faults: one keeps Replica B behind, and the other sends Ann's reload there. Her save must still succeed.",
        "Hold the messages between the primary and Replica B, and use sim.At to crash Replica A between her two calls.");

    public static Exercise<Func<Design>> Repair() => new RepairIt<Design>(
        "4.6",
        "Repair the sticky session",
        "When a replica answers, how could the web server tell that the answer is too old for Ann?",
        "Either every server that she may read from has her write before she's told “Saved”, or she carries "
            + "something that exposes a stale answer.",
        "Put the Version of the primary's response in a cookie. If a replica's Version is lower, ask the primary. "
            + "The primary then has no need to wait for Replica A.")
    {
        Original = Original,
        Scenario = RunVisit,
        Measure = LongVisit.TryAll,
        Promise = "Ann's save and reload both succeed in the end, and the reload shows what she saved",
        WhenSolved = "Her later reloads and a second save were safe too.",
        SecondGoal = new(
            "Ann's reload leaves the primary alone while nothing fails, and she's served while either replica is down",
            FindMissedGoal),
        Bottleneck = Primary,
    };

    public static void Deploy(Simulation sim, Design design)
    {
        foreach (var name in (string[])[Pinned, Primary, Spare])
            sim.AddDurableService(name, design.Database);
    }

    private static Task<object> SaveAddress(Client app, string address, Dictionary<string, int> cookies) =>
        app.Call(Primary, new Write(address), timeout: 200.Milliseconds);

    private static async Task<string> LoadAddress(Client app, Dictionary<string, int> cookies)
    {
        Copy copy;
        try
        {
            copy = await app.Call<Copy>(Pinned, new Read(), timeout: 200.Milliseconds);
        }
        catch (Exception error) when (error.IsFailedCall())
        {
            copy = await app.Call<Copy>(Spare, new Read(), timeout: 200.Milliseconds);
        }

        return copy.Value;
    }

    private static void DatabaseServer(Service db)
    {
        var held = new Copy(OldAddress, Version: 41);
        db.Map(async (Write write) =>
        {
            var saved = new Copy(write.Value, held.Version + 1);
            held = saved;
            db.Send(Spare, saved);
            await db.Call(Pinned, saved);
            return saved;
        });
        db.Map((Copy copy) =>
        {
            if (copy.Version > held.Version)
                held = copy;
        });
        db.Map((Read _) => held);
        db.Show(() => NodeState.Replica($"{held}"));
    }

    private static (Simulation, Func<bool>) Build()
    {
        var sim = new Simulation(seed: 1, latency: MessageTime, timeout: 1.Seconds);
        Deploy(sim, Original);
        var ann = sim.AddUser("Ann", after: VisitStart, async app =>
        {
            await SaveAddress(app, NewAddress, []);
            await app.Delay(500.Milliseconds - app.Now);
            return $"sees {await LoadAddress(app, [])}";
        });
        return (sim, () => ann.Result == $"sees {OldAddress}");
    }

    private static void RunVisit(Shoppers shoppers, Design design)
    {
        var sim = shoppers.Simulation;
        var address = shoppers.IsStory ? NewAddress : $"{shoppers.Random.Next(1, 100)} Pine St";
        var pause = shoppers.IsStory ? 380 : shoppers.Random.Pick([0, 10, 380]);
        var shown = address;
        shoppers.SetLatency(MessageTime);
        Deploy(sim, design);
        sim.AddUser("Ann", after: VisitStart, async app =>
        {
            var cookies = new Dictionary<string, int>();
            await shoppers.Insist(app, "Ann's save", () => design.Save(app, address, cookies));
            await app.Delay(pause.Milliseconds);
            shown = await shoppers.Insist(app, "her reload", () => design.Load(app, cookies));
            return $"sees {shown}";
        });
        shoppers.Never(Vanishes, () => shown != address, () => FindStaleReload(shoppers, address, shown));
        shoppers.Run();
    }

    private static Harm FindStaleReload(Shoppers shoppers, string saved, string shown) => Evidence.HarmOf(
        $"Ann saved “{saved}”, and her reload showed “{shown}”.",
        shoppers.Simulation.Trace.MarkResult(shoppers.Served[0], $"Ann's save of “{saved}” succeeds"),
        shoppers.Simulation.Trace.MarkResult(shoppers.Served[^1], $"Ann sees “{shown}”"));

    private static string? FindMissedGoal(Func<FaultSchedule, Shoppers> run)
    {
        if (ReloadReachesPrimary(run(FaultSchedule.Empty)))
            return "Her reload reaches the primary even when nothing fails.";
        return SecondGoal.FindWaitForAny([Pinned, Spare], run);
    }

    // Following causes counts a read that a replica passes on, but not the replicas' background traffic.
    private static bool ReloadReachesPrimary(Shoppers visit)
    {
        var reloadStart = visit.Waits[^1].Start;
        var effects = new HashSet<long>();
        foreach (var happened in visit.Simulation.Trace.Events.Where(happened => happened.At >= reloadStart))
        {
            if (happened.Node != "Ann" && !effects.Contains(happened.Cause))
                continue;
            if (happened.Message?.To == Primary)
                return true;
            effects.Add(happened.Id);
        }

        return false;
    }

    private static Diagram Draw(Simulation sim)
    {
        var healthy = new Story($"Ann sees {NewAddress}")
            .Then($"{Pinned} → {Primary}: OK", "The primary waits for this before it says “Saved”.")
            .Then($"{Pinned} → Ann: {NewAddress} *", "So Ann's own replica has her new address.");
        var stale = new Story($"Ann sees {OldAddress}")
            .Then($"{Primary} → Ann: {NewAddress} *", "Ann is told “Saved”.")
            .Harm($"{Spare} → Ann: {OldAddress} *", $"Her reload goes to {Spare}, which is out of date.");
        return Lifelines.Of(sim, new() { Stories = [healthy, stale] });
    }

    private static string ExplainSurvival(Simulation sim) =>
        sim.Trace.Events.LastOrDefault(happened => happened is { Kind: TraceKind.Deliver, Node: "Ann" }).Message switch
        {
            null or { From: Primary, Body: Refusal } =>
                "Ann was never told “Saved”, so the design promised her nothing.",
            { From: Primary } or { Body: Refusal } =>
                "Neither replica answered Ann's reload in time, and an error isn't a stale read.",
            var response => $"{response.From} answered Ann's reload, and it had her new address.",
        };

    private sealed record Write(string Value);

    private sealed record Read;

    private sealed record Copy(string Value, int Version)
    {
        public override string ToString() => $"{Value} v{Version}";
    }
}
