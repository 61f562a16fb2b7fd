using Fundamentals.Charts.Diagrams;
using Fundamentals.Faults;
using Fundamentals.Simulator;
using static Fundamentals.Charts.Tests.Diagrams.BuggyDesigns;

namespace Fundamentals.Charts.Tests.Diagrams;

/// <summary>The sentences between a fault and its harm. The faults are staged, so no search order matters.</summary>
public sealed class FailureFindingsTests
{
    [Fact]
    public void Draw_ALostResponse_NamesTheHarmInTheTitleAndTheResponseByItsRequest()
    {
        var picture = Draw(DoubleCharge, AtStart(Fault.LoseMessage("bank", "shop")));

        Assert.Equal("The card is charged twice", picture.Texts[0].Value);
        Assert.Contains("Fault: the response to “charge” is lost.", picture.Prose);
        Assert.Contains("shop stops waiting for “charge”, although bank got it, and sends it again.", picture.Prose);
        Assert.Contains("Now the card is charged twice.", picture.Prose);
    }

    [Fact]
    public void Draw_AnOldRetry_ShowsWhatItOverwrites()
    {
        var picture = Draw(UnversionedCopies, AtStart(Fault.LoseMessage("left", "right")));

        Assert.Equal("At the end, “the replicas agree” is still false", picture.Texts[0].Value);
        Assert.Contains("“Set(2)” overtakes the older “Set(1)”.", picture.Prose);
        Assert.Contains("and replaces “v2” with “v1”.", picture.Prose);
        Assert.DoesNotContain("although", picture.Prose);
    }

    [Fact]
    public void Draw_ACrashBeforeSending_HasNoArrowAndSaysWhatNeverArrives()
    {
        var picture = Draw(UnversionedCopies, AtStart(Fault.CrashBeforeSending("left", "right", 1.Seconds)));

        Assert.Contains("just before it sends “Set(1)” to right", picture.Prose);
        Assert.Contains("right never gets “Set(1)” from left", picture.Prose);
        Assert.Single(picture.Lines(LayoutTests.Bold, "1.1"), line => Math.Abs(line.Y2 - line.Y1) > 20);
        Assert.DoesNotContain("faint", picture.Prose);
    }

    [Fact]
    public void Draw_ALossAndThenACrash_NamesTheAbandonedCall()
    {
        var loss = AtStart(Fault.LoseMessage("left", "right", number: 2));

        var picture = Draw(UnversionedCopies, loss, new(Fault.Crash("left"), 50.Milliseconds, 1.Seconds));

        Assert.Contains("with 2 faults", picture.Prose);
        Assert.Contains("Fault: “Set(2)” is lost.", picture.Prose);
        Assert.Contains("That abandons its call “Set(2)”.", picture.Prose);
    }

    [Fact]
    public void Draw_ACrashWithAPendingTimer_NamesTheTimer()
    {
        var picture = Draw(TimedFlush, new ScheduledFault(Fault.Crash("buffer"), 1.Seconds, 10.Milliseconds));

        Assert.Contains("That cancels its timer for “flush”.", picture.Prose);
    }

    [Fact]
    public void Draw_AStaleRead_NamesTheWriteThatItMissed()
    {
        var picture = Draw(ReplicaRead, AtStart(Fault.LoseMessage("primary", "replica")));

        Assert.Contains("replica answers “get” with “0” without having seen primary's “Set(1)”.", picture.Prose);
    }

    [Fact]
    public void Draw_AWrongClock_ShowsWhereItIsReadAndTheWriteThatLoses()
    {
        var picture = Draw(LastWriteWins, AtStart(Fault.Skew("api 1", 3.Seconds)));

        Assert.Contains("On “red”, api 1 reads its clock, which is 3 s ahead", picture.Prose);
        Assert.Contains("db gets “Put(blue, At: 0:00:01.001)”, but keeps “red”.", picture.Prose);
    }

    [Fact]
    public void Draw_HeartbeatsThatStop_SaysForHowLongAndLabelsOnlyTheLast()
    {
        var picture = Draw(Failover, new ScheduledFault(Fault.Pause("primary"), 2.Seconds));

        Assert.Contains("standby has had no “beat” from primary for 2,199 ms.", picture.Prose);
        Assert.Single(picture.Texts, text => text.Value == "beat");
    }

    [Fact]
    public void Draw_AWriteBetweenAJobsTwoReads_NamesAllThree()
    {
        var picture = Draw(SkippedRow, AtStart(Fault.StartLate("Ann", 1050.Milliseconds)));

        Assert.Contains("db answers sync's “count” with “0”.", picture.Prose);
        Assert.Contains("After that answer, db handles Ann's “add”", picture.Prose);
        Assert.Contains("Then db answers sync's “cursor” with “1”.", picture.Prose);

        static void SkippedRow(Simulation sim)
        {
            var rows = 0;
            var copied = 0;
            var cursor = 0;
            sim.AddDurableService("db", db =>
            {
                db.Map("add", () => ++rows);
                db.Map("count", () => rows);
                db.Map("cursor", () => rows);
                db.Show(() => rows);
            });
            sim.AddService("sync", sync => sync.Every(1.Seconds, async () =>
            {
                copied += await sync.Call<int>("db", "count") - cursor;
                await sync.Delay(100.Milliseconds);
                cursor = await sync.Call<int>("db", "cursor");
            }));
            sim.AddUser("Ann", ann => ann.Call("db", "add"));
            sim.Eventually("every row is copied", () => copied == rows);
            sim.RunFor(5.Seconds);
        }
    }

    private static ScheduledFault AtStart(Fault fault) => new(fault, TimeSpan.Zero);

    private static SvgLayout Draw(Action<Simulation> design, params ScheduledFault[] faults)
    {
        var schedule = new FaultSchedule(faults);
        var failed = Run(design, schedule);
        Assert.NotNull(failed.Violation);
        var calm = Run(design, FaultSchedule.Empty);
        var picture = new SvgLayout(FailureStory.Draw(failed.Trace, failed.Violation, schedule, calm.Trace));
        picture.AssertLegible(failed.Violation);
        return picture;
    }

    private static Simulation Run(Action<Simulation> design, FaultSchedule schedule)
    {
        var sim = new Simulation(seed: 1);
        sim.RecordState();
        sim.At(TimeSpan.Zero, () => schedule.Install(sim));
        design(sim);
        return sim;
    }
}
