using Fundamentals.Exercises.Repairs;
using Fundamentals.Faults;
using Fundamentals.Simulator;
using Design = (
    System.Action<Fundamentals.Simulator.Service> Primary,
    System.Action<Fundamentals.Simulator.Service> Replica,
    System.Func<string, object> CreateWrite);

namespace Fundamentals.Exercises;

/// <summary>Asynchronous replication whose retries live only in memory.</summary>
internal static class CartReplication
{
    public const string Left = "left";
    public const string Right = "right";

    public static Exercise<Func<Design>> Repair() => new RepairIt<Design>(
        "0.4",
        "Make the replicas agree",
        "After the crash, left still has the cart on its disk. What became of the loop that was sending it?",
        "After a restart, left can't know whether its last copy arrived. Would it do any harm to send it again?",
        "In VersionedPrimary, give db.OnStart a function that calls CallWithRetries with what left holds.")
    {
        Original = (VersionedPrimary, VersionedReplica, cart => new Write(cart)),
        Scenario = RunVisit,
        OtherScenario = RunTwoDevices,
        Promise = "left stores Ann's carts, and right ends up with the same one without ever going back",
        WhenSolved = "Your shop is eventually consistent, even if a node crashes.",
        SecondGoal = new("Ann can save while right is down, and the replicas stop sending once they agree", FindCost),
    };

    private static void VersionedPrimary(Service db)
    {
        var held = new Copy("empty", Version: 0);
        db.Map((Write write) =>
        {
            held = new Copy(write.Value, held.Version + 1);
            _ = CallWithRetries(db, Right, held);
        });
        db.Show(() => NodeState.Replica($"{held}"));
    }

    private static void VersionedReplica(Service db)
    {
        var held = new Copy("empty", Version: 0);
        db.Map((Copy copy) =>
        {
            if (copy.Version > held.Version)
                held = copy;
        });
        db.Show(() => NodeState.Replica($"{held}"));
    }

    private static async Task CallWithRetries(Caller caller, string to, object request)
    {
        while (true)
        {
            try
            {
                await caller.Call(to, request);
                return;
            }
            catch (Exception error) when (error.IsFailedCall())
            {
                await caller.Delay(1.Seconds);
            }
        }
    }

    private static void RunVisit(Shoppers shoppers, Design design)
    {
        // Outside the story, Ann also removes books, so that a cart's size can't serve as its version.
        string[] carts = shoppers.IsStory ? ["1 book", "2 books"] : ["3 books", "5 books", "4 books"];

        // The long pause lets a periodic job send each cart, and the short one makes their copies overlap.
        var pause = shoppers.IsStory ? 6.Seconds : 8.Milliseconds;
        var shop = new CartShop(shoppers, design, carts);
        shoppers.Simulation.AddUser("Ann", ann => shop.SaveEach(ann, carts, pause));
        shop.Run();
    }

    // The first cart warms up the replicas. The phone's cart reaches left while the second one's copy is in flight.
    private static void RunTwoDevices(Shoppers shoppers, Design design)
    {
        var sim = shoppers.Simulation;
        var pause = 100.Milliseconds;
        var phoneStarts = pause + (3 * CartShop.MessageTime);
        var shop = new CartShop(shoppers, design, ["1 book", "2 books", "3 books"]);
        sim.AddUser("Ann", ann => shop.SaveEach(ann, ["1 book", "2 books"], pause));
        sim.AddUser("Ann's phone", after: phoneStarts, phone => shop.SaveEach(phone, ["3 books"], pause));
        shop.Run();
    }

    private static string? FindCost(Func<FaultSchedule, Shoppers> run)
    {
        foreach (var outage in SecondGoal.OutagesOf(Right))
        {
            if (run(outage.Faults).Simulation.Clients[0].Result != CartShop.Saved)
                return $"Her save fails while {outage.Text}.";
        }

        var sim = run(FaultSchedule.Empty).Simulation;
        var idleFrom = sim.Now + 1.Minutes;
        sim.RunFor(2.Minutes);
        var isSending = sim.Trace.Events.Any(happened => happened.Kind == TraceKind.Send && happened.At > idleFrom);
        return isSending ? "Yours are still sending a minute after her last write." : null;
    }

    private sealed record Write(string Value);

    private sealed record Copy(string Value, int Version)
    {
        public override string ToString() => $"{Value} v{Version}";
    }
}
