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

    private const string Saved = "saves her cart";

    /// <summary>Long enough for the retry of an older write to arrive after a newer one.</summary>
    private static readonly TimeSpan Aftermath = 3.Seconds;

    public static Exercise<Func<Design>> Repair() => new RepairIt<Design>(
        "0.4",
        "Make the replicas agree",
        "After the crash, left still has the cart on its disk. What became of the loop that was sending it?",
        "After a restart, left can't know whether its last copy arrived. Would it do any harm to send it again?",
        "In VersionedPrimary, give db.OnStart a function that calls CallWithRetries with what left holds.")
    {
        Original = (VersionedPrimary, VersionedReplica, cart => new Write(cart)),
        Scenario = RunVisit,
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
            catch (TimeoutException)
            {
                await caller.Delay(1.Seconds);
            }
        }
    }

    private static void RunVisit(Shoppers shoppers, Design design)
    {
        var sim = shoppers.Simulation;

        // Outside the story, Ann also removes books, so that a cart's size can't serve as its version.
        string[] carts = shoppers.IsStory ? ["1 book", "2 books"] : ["3 books", "5 books", "4 books"];

        // The long pause lets a periodic job send each cart, and the short one makes their copies overlap.
        var pause = shoppers.IsStory ? 6.Seconds : 8.Milliseconds;
        var left = new CartWatcher(sim, Left, carts);
        var right = new CartWatcher(sim, Right, carts);
        var harm = new CartHarm(shoppers, left, right);
        var latestCart = carts[0];
        var isWriteIgnored = false;

        shoppers.SetLatency(1.Milliseconds);
        sim.AddDurableService(Left, design.Primary);
        sim.AddDurableService(Right, design.Replica);
        var user = sim.AddUser("Ann", async ann =>
        {
            foreach (var cart in carts)
            {
                if (cart != carts[0])
                    await ann.Delay(pause);
                latestCart = cart;
                await ann.Call(Left, design.CreateWrite(cart));
                isWriteIgnored |= !left.HasHeld(cart);
            }

            return Saved;
        });

        shoppers.Never("right goes back to an older cart", HasRightGoneBack, harm.FindRollback);
        shoppers.Never(
            "left acknowledges a cart that it hasn't stored",
            () => isWriteIgnored,
            () => harm.FindIgnoredWrite(latestCart));
        shoppers.Eventually(
            "Ann can save when nothing fails",
            () => shoppers.HasFaults || user.Result == Saved,
            () => harm.FindFailedSave(latestCart));
        shoppers.Eventually("the replicas agree", Agree, harm.FindDisagreement);
        shoppers.Outcome = () => $"left holds {left.Cart ?? "no books"}, and right holds {right.Cart ?? "no books"}";
        shoppers.Run(Aftermath, isSettled: Agree);

        bool Agree() => left.Cart == right.Cart;

        bool HasRightGoneBack()
        {
            left.Observe();
            right.Observe();

            // A late duplicate of Ann's own request takes left back, and then right has to follow.
            return right.HasGoneBack && !left.HasGoneBack;
        }
    }

    private static string? FindCost(Func<FaultSchedule, Shoppers> run)
    {
        var outage = new FaultSchedule(new ScheduledFault(Fault.Crash(Right), TimeSpan.Zero, Shoppers.Outage));
        if (run(outage).Simulation.Clients[0].Result != Saved)
            return "Her save fails without right.";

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
