using Fundamentals.Exercises.Tests.Repairs;
using Fundamentals.Faults;
using Fundamentals.Simulator;
using Parts = (
    System.Action<Fundamentals.Simulator.Service> Primary,
    System.Action<Fundamentals.Simulator.Service> Replica,
    System.Func<string, object> CreateWrite);

namespace Fundamentals.Exercises.Tests.StartHere;

public sealed class CartRepairTests() : RepairTests<Parts>(Chapter00.RepairCart, Agree)
{
    private const string Agree = "the replicas agree";
    private const string GoesBack = "goes back";

    private static readonly Design Model = new() { AddJobs = (db, held) => db.OnStart(() => DeliverAsync(db, held())) };

    private static readonly Design Periodic = new()
    {
        Attempts = 0,
        AddJobs = (db, held) => db.Every(5.Seconds, () => db.Send("right", held())),
    };

    private protected override Dictionary<string, Parts> Sound => new()
    {
        ["resending after a restart"] = Model.Build(),
        ["the starter with the suggested regular resend"] = new Design { AddJobs = Periodic.AddJobs }.Build(),
        ["right polls left"] = new Design { Attempts = 0, Fetch = (db, fetch) => db.Every(10.Seconds, fetch) }.Build(),
    };

    private protected override Dictionary<string, (string, Parts)> Tempting => new()
    {
        ["resending once"] = (Agree,
            new Design { AddJobs = (db, held) => db.OnStart(() => db.Send("right", held())) }.Build()),
        ["awaiting the retries"] = (Agree, new Design { WaitsForRight = true }.Build()),
        ["retrying only timeouts"] = (Agree, (Model with { RetriesErrors = false }).Build()),
        ["a flag that any acknowledgment clears"] = (Agree, Model.Build() with { Primary = ResendIfDirty }),
        ["ten attempts"] = (Agree, (Model with { Attempts = 10 }).Build()),
        ["right fetches at its start"] = (Agree, new Design { Fetch = (db, fetch) => db.OnStart(fetch) }.Build()),
        ["no version check"] = (GoesBack, (Model with { IsNewer = (_, _) => true }).Build()),
        ["resending regularly, without a version check"] = (GoesBack,
            (Periodic with { IsNewer = (_, _) => true }).Build()),
        ["the larger cart wins"] = (Agree,
            (Model with { IsNewer = (copy, held) => string.CompareOrdinal(copy.Value, held.Value) > 0 }).Build()),
        ["ignoring writes"] = ("hasn't stored", Model.Build() with { CreateWrite = _ => "read" }),
        ["refusing writes"] = ("Ann can save", Model.Build() with { Primary = RefusingPrimary }),
    };

    private protected override Dictionary<string, string[]> Harms => new()
    {
        [StartingBug] =
            ["1 book on left, but no books on right.*last tried .* at 1 ms"],
        ["awaiting the retries"] = ["no books on right.*last tried"],
        ["retrying only timeouts"] = ["2 books on left, but 1", "Deliver left", "Deliver left: .*fails with an error"],
        ["no version check"] = ["from 3 books to no books", "Deliver right: .*stores 3", "Deliver right: .*replaces"],
        ["the larger cart wins"] = ["4 books on left, but 5", "Deliver left", "Deliver right: right gets 4 books"],
        ["ignoring writes"] = ["save of 1 book succeeded", "Send left"],
        ["refusing writes"] = ["save of 1 book failed", "Send left"],
    };

    [Fact]
    public void FindHarm_AWriteDuringTheAwaitOfADirtyFlag_MarksTheWriteAndTheResponse() => AssertStagedHarm(
        Model.Build() with { Primary = PrimaryWithDirtyFlag },
        new(new ScheduledFault(Fault.Pause("left"), At: 5.Seconds, For: 2.Seconds)),
        "2 books on left, but 1 book on right",
        "Deliver left: left stores 2 books",
        "Deliver left: left hears from right");

    [Fact]
    [Trait("Runs", "InCi")]
    public void Check_CostlyRepairs_PassButMissTheSecondGoal()
    {
        Assert.Contains("Second goal met", Check(Model.Build()).Message);
        Assert.Contains("still sending", Check(Periodic.Build()).Message);
        Assert.Contains("fails while right is down", Check((Model with { WaitsForRight = true }).Build()).Message);
    }

    private static void PrimaryWithDirtyFlag(Service db)
    {
        var held = new Copy("", Version: 0);
        var isDirty = false;
        db.Map((Save save) =>
        {
            held = new Copy(save.Value, held.Version + 1);
            isDirty = true;
        });
        db.Every(5.Seconds, async () =>
        {
            if (isDirty)
                await db.Call("right", held);
            isDirty = false;
        });
        db.Show(() => held);
    }

    private static void ResendIfDirty(Service db)
    {
        var held = new Copy("", Version: 0);
        var isDirty = false;
        db.Map((Save save) =>
        {
            held = new Copy(save.Value, held.Version + 1);
            isDirty = true;
            _ = PushAsync();
        });
        db.OnStart(() => isDirty ? PushAsync() : Task.CompletedTask);
        db.Show(() => held);

        async Task PushAsync()
        {
            await DeliverAsync(db, held);
            isDirty = false;
        }
    }

    private static void RefusingPrimary(Service db)
    {
        db.Map((Save _) => Task.FromException(new TimeoutException()));
        db.Show(() => "empty");
    }

    private static async Task DeliverAsync(
        Service db, Copy copy, int attempts = int.MaxValue, bool retriesErrors = true)
    {
        for (var attempt = 0; attempt < attempts; attempt++)
        {
            try
            {
                await db.Call("right", copy);
                return;
            }
            catch (Exception error) when (retriesErrors ? error.IsFailedCall() : error is TimeoutException)
            {
                await db.Delay(1.Seconds);
            }
        }
    }

    private sealed record Save(string Value);

    private sealed record Copy(string Value, int Version);

    /// <summary>The exercise's design, with a property for each thing that a reader might change.</summary>
    private sealed record Design
    {
        public int Attempts { get; init; } = int.MaxValue;

        public bool RetriesErrors { get; init; } = true;

        public bool WaitsForRight { get; init; }

        public Action<Service, Func<Copy>>? AddJobs { get; init; }

        public Action<Service, Func<Task>>? Fetch { get; init; }

        public Func<Copy, Copy, bool> IsNewer { get; init; } = (copy, held) => copy.Version > held.Version;

        public Parts Build() => (Primary, Replica, cart => new Save(cart));

        private void Primary(Service db)
        {
            var held = new Copy("", Version: 0);
            db.Map((Save save) =>
            {
                held = new Copy(save.Value, held.Version + 1);
                var delivery = DeliverAsync(db, held, Attempts, RetriesErrors);
                return WaitsForRight ? delivery : Task.CompletedTask;
            });
            db.Map("read", () => held);
            db.Show(() => held);
            AddJobs?.Invoke(db, () => held);
        }

        private void Replica(Service db)
        {
            var held = new Copy("", Version: 0);
            db.Map<Copy>(Accept);
            db.Show(() => NodeState.Replica(held.Value));
            Fetch?.Invoke(db, async () => Accept(await db.Call<Copy>("left", "read")));

            void Accept(Copy copy)
            {
                if (IsNewer(copy, held))
                    held = copy;
            }
        }
    }
}
