using Fundamentals.Charts.Diagrams;
using Fundamentals.Faults;
using Fundamentals.Simulator;
using static Fundamentals.Charts.Tests.Diagrams.BuggyDesigns;

namespace Fundamentals.Charts.Tests.Diagrams;

/// <summary>The sentences of a failure, which tell only its faults and its damage. The faults are staged, so no search order matters.</summary>
public sealed class FailureFindingsTests
{
    [Fact]
    public void Draw_ALostResponse_NamesTheHarmInTheTitleAndTheResponseByItsRequest()
    {
        var picture = Draw(DoubleCharge, AtStart(Fault.LoseMessage("bank", "shop")));

        Assert.Equal("The card is charged twice", picture.Texts[0].Value);
        Assert.Contains("Fault: the response to “charge” is lost.", picture.Prose);
        Assert.Contains("call times out", picture.Prose);
        Assert.Equal(["bank handles shop's “charge”, and answers “receipt 2”."], picture.RedSentences);
        Assert.Single(picture.Texts, text => text.Value.Contains("twice", StringComparison.Ordinal));
    }

    [Fact]
    public void Draw_AnOldRetry_LabelsTheWritesButNumbersOnlyTheFault()
    {
        var loss = AtStart(Fault.LoseMessage("left", "right"));

        var text = Lifelines.Of(Run(UnversionedCopies, new(loss))).AltText;

        Assert.StartsWith("At the end, “the replicas agree” is still false", text);
        Assert.Equal(["(1) Fault: “Set(1)” is lost."], NumberedIn(text));
        Assert.Matches(@"left → right: Set\(2\);.*left → right: Set\(1\);", text);
    }

    [Fact]
    public void Draw_ALossThatIsNeverMadeUp_SaysSo()
    {
        var loss = AtStart(Fault.LoseMessage("buffer", "db"));

        Assert.Contains("“flush” is lost, and db never gets it.", Draw(TimedFlush, loss).Prose);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Draw_AMessageThatIsLateAndRepeated_NamesBothFaults(bool isDelayFirst)
    {
        var delay = AtStart(Fault.DelayMessage("shop", "bank", 50.Milliseconds));
        var duplicate = AtStart(Fault.DuplicateMessage("shop", "bank", 20.Milliseconds));
        var schedule = isDelayFirst ? new FaultSchedule(delay, duplicate) : new(duplicate, delay);
        var sim = Run(DoubleCharge, schedule);

        Assert.Contains("“charge” is delayed by 50 ms, and is duplicated.", Lifelines.Of(sim).AltText);
        Assert.Matches("(?s)50 ms late.*arrives twice", Lifelines.Of(sim.Trace, "Two faults").AltText);
    }

    [Fact]
    public void Draw_ACrashBeforeSending_NamesTheMessageButDrawsNoArrow()
    {
        var picture = Draw(UnversionedCopies, AtStart(Fault.CrashBeforeSending("left", "right", 1.Seconds)));

        Assert.Contains("just before it sends “Set(1)” to right", picture.Prose);
        Assert.Single(picture.Lines(LayoutTests.Bold, "1.1"), line => Math.Abs(line.Y2 - line.Y1) > 20);
        Assert.DoesNotContain("faint", picture.Prose);
    }

    [Fact]
    public void Draw_ALossAndThenACrash_NamesBoth()
    {
        var loss = AtStart(Fault.LoseMessage("left", "right", number: 2));

        var picture = Draw(UnversionedCopies, loss, new(Fault.Crash("left"), 50.Milliseconds, 1.Seconds));

        Assert.Contains("with 2 faults", picture.Prose);
        Assert.Contains("Fault: “Set(2)” is lost", picture.Prose);
        Assert.Contains("Fault: left crashes for 1 s.", picture.Prose);
    }

    [Fact]
    public void Draw_AStaleRead_NumbersOnlyTheFaultAndTheStepThatBreaksTheRule()
    {
        var text = Lifelines.Of(Run(ReplicaRead, new(AtStart(Fault.LoseMessage("primary", "replica"))))).AltText;

        Assert.Equal(["(1) Fault: “Set(1)” is lost.", "(2) Ann gets “0” from replica."], NumberedIn(text));
    }

    [Fact]
    public void Draw_AWrongClock_ShowsWhereItIsReadAndBlamesNoStep()
    {
        var picture = Draw(LastWriteWins, AtStart(Fault.Skew("api 1", 3.Seconds)));

        Assert.Contains("On “red”, api 1 reads its clock, which is 3 s ahead", picture.Prose);
        Assert.Empty(picture.RedSentences);
    }

    [Fact]
    public void Draw_HeartbeatsThatStop_MarksTheJobThatBreaksTheRule()
    {
        var picture = Draw(Failover, new ScheduledFault(Fault.Pause("primary"), 2.Seconds));

        Assert.StartsWith("standby wakes up", Assert.Single(picture.RedSentences));
    }

    [Fact]
    public void Draw_AMarkOnAnyEvent_MakesOnlyThatRed()
    {
        var schedule = new FaultSchedule(
            AtStart(Fault.LoseMessage("bank", "shop")),
            new(Fault.Partition(["Ann"], ["bank"]), 1.Seconds, 1.Seconds),
            new(Fault.Crash("bank"), 3.Seconds, 1.Seconds));
        var sim = Run(WithAJob, schedule);

        Assert.All(sim.Trace.Events, happened =>
        {
            var harm = new Harm("Ann pays again.", new HarmMark(happened.Id, "Look here."));
            var picture = new SvgLayout(FailureStory.Draw(sim.Trace, sim.Violation!, schedule, harm));
            Assert.EndsWith("Look here.", Assert.Single(picture.RedSentences));
            picture.AssertLegible($"{happened}");
        });

        static void WithAJob(Simulation sim)
        {
            sim.AddService("audit", app => app.Every(6.Seconds, () => app.Note("checks")));
            DoubleCharge(sim);
        }
    }

    [Fact]
    public void Draw_AfterAVerdict_RepeatsNeitherTheDamageNorTheRule()
    {
        var schedule = new FaultSchedule(AtStart(Fault.LoseMessage("bank", "shop")));
        var sim = Run(DoubleCharge, schedule);

        var diagram = FailureStory.Draw(sim.Trace, sim.Violation!, schedule, new("Ann pays."), followsVerdict: true);

        Assert.StartsWith("The failing run, with one fault", diagram.AltText);
        Assert.DoesNotMatch("twice|Ann pays|Invariant", diagram.Svg);
    }

    [Fact]
    public void Draw_NotesOfAPeriodicJob_KeepsOneOfEachFromAroundTheFault()
    {
        var picture = Draw(Ticking, new ScheduledFault(Fault.Pause("db"), 2500.Milliseconds, 10.Milliseconds));

        Assert.Single(picture.Texts, text => text.Value == "idle");
        Assert.Single(picture.Texts, text => text.Value == "clears the flag");
        Assert.Matches(@"Not shown: \d+ other notes", picture.Prose);

        static void Ticking(Simulation sim)
        {
            var ticks = 0;
            sim.AddService("db", db => db.Every(1.Seconds, () => db.Note(++ticks == 3 ? "clears the flag" : "idle")));
            sim.Eventually("the cart is copied", () => false);
            sim.RunFor(30.Seconds);
        }
    }

    [Fact]
    public void Draw_ANestedRecord_ShowsItsValues()
    {
        var picture = Draw(Renew, AtStart(Fault.LoseMessage("Ann", "db")));

        Assert.Contains("Swap(east, Expiry: 30)", picture.Prose);

        static void Renew(Simulation sim)
        {
            sim.AddService("db", db => db.Map((Swap _) => true));
            sim.AddUser("Ann", ann => ann.Call("db", new Swap(new("east", 30))));
            sim.Eventually("the lease is renewed", () => false);
            sim.RunFor(10.Seconds);
        }
    }

    private static IEnumerable<string> NumberedIn(string text) => text.Split('\n').Where(line => line.StartsWith('('));

    private static ScheduledFault AtStart(Fault fault) => new(fault, TimeSpan.Zero);

    private static SvgLayout Draw(Action<Simulation> design, params ScheduledFault[] faults)
    {
        var schedule = new FaultSchedule(faults);
        var failed = Run(design, schedule);
        Assert.NotNull(failed.Violation);
        var picture = new SvgLayout(FailureStory.Draw(failed.Trace, failed.Violation, schedule));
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

    private sealed record Lease(string Owner, int Expiry);

    private sealed record Swap(Lease Lease);
}
