using Fundamentals.Faults;
using Fundamentals.Simulator;

namespace Fundamentals.Charts.Tests.Diagrams;

/// <summary>The picture of a failure that a search found.</summary>
public sealed class FailureStoryTests
{
    [Fact]
    public void Of_AFaultLongBeforeTheHarm_KeepsBothAndShortensTheTimeBetween()
    {
        var diagram = Draw(sim =>
        {
            var (version, isStale) = (0, false);
            sim.AddDurableService("db", db =>
            {
                db.Map("save", () => isStale = version >= 40);
                db.Map((int next) => { version = next; });
                db.Show(() => $"version {version}");
            });
            sim.AddUser("Ann", async ann => ann.Send("db", "save"));
            sim.AddUser("Bob", async bob =>
            {
                for (var next = 1; next <= 40; next++)
                {
                    await bob.Delay(100.Milliseconds);
                    bob.Send("db", next);
                }
            });
            sim.Never("a stale write is saved", () => isStale);
            sim.RunFor(10.Seconds);
        }, without: [FaultKind.LateStart]);
        var picture = new SvgLayout(diagram);

        Assert.DoesNotContain("Not shown", picture.Prose);
        Assert.Matches(@"\(3\d changes\)", picture.Prose);
        Assert.Matches(@"\(1\) Fault: “save” is delayed by \d s", diagram.AltText);
        var arrow = picture.Lines(LayoutTests.Bold).MinBy(line => line.X1)!;
        Assert.True(arrow.X2 > picture["version 39"].Right, $"The arrow ends at {arrow.X2}.");
        picture.AssertLegible("A late message");
    }

    [Fact]
    public void Of_ARetryThatChangesNothing_LabelsItAndItsResponseButNotLaterPolls()
    {
        var picture = new SvgLayout(Draw(sim =>
        {
            var (attempts, isDone) = (0, false);
            sim.AddDurableService("db", db => db.Map("lock", () => ++attempts == 1 ? "yours" : "busy"));
            sim.AddService("worker", app => app.Every(2.Seconds, async () =>
            {
                if (!isDone)
                    isDone = await app.Call<string>("db", "lock") == "yours";
            }));
            sim.Eventually("the job is done", () => isDone);
            sim.RunFor(20.Seconds);
        }));

        Assert.Equal(2, picture.Texts.Count(text => text.Value == "lock"));
        Assert.Single(picture.Texts, text => text.Value == "busy");
        picture.AssertLegible("A retry");
    }

    [Fact]
    public void Of_ADelayedMessageThatIsStillOnItsWay_NamesThatFault()
    {
        var diagram = Draw(sim =>
        {
            var (isSaved, isShipped) = (false, false);
            sim.AddDurableService("db", db =>
            {
                db.Map("save", () => isSaved = true);
                db.Map("ship", () => isShipped = true);
            });
            sim.AddUser("Ann", async ann => ann.Send("db", "save"));
            sim.AddUser("Bob", after: 50.Milliseconds, async bob => bob.Send("db", "ship"));
            sim.Never("an unsaved order ships", () => isShipped && !isSaved);
            sim.RunFor(10.Seconds);
        }, without: [FaultKind.Loss, FaultKind.LateStart]);

        Assert.Matches(@"\(1\) Fault: “save” is delayed by \d+ ms", diagram.AltText);
        new SvgLayout(diagram).AssertLegible("A message in flight");
    }

    [Fact]
    public void Of_ARaceFromALaterStart_CountsNoFault()
    {
        var picture = new SvgLayout(Draw(BuggyDesigns.LostUpdate));

        Assert.Contains("Invariant broken without any fault, when Ann starts", picture.Prose);
        Assert.Contains("Set(1) ×2", picture.Prose);
        Assert.Empty(picture.RedSentences);
    }

    [Fact]
    public void Html_AFailure_FoldsTheRegressionTestButNotThePicture()
    {
        var token = TestContext.Current.CancellationToken;

        var html = SearchResult.Html(FaultSearch.Run(BuggyDesigns.DoubleCharge, cancellationToken: token));

        Assert.Matches(@"(?s)<img .*<details><summary>Regression test</summary><pre>\[Fact].*</details>$", html);
    }

    private static Diagram Draw(Action<Simulation> scenario, FaultKind[]? without = null) =>
        Lifelines.Of(FaultSearch.Run(scenario, without: without, cancellationToken: TestContext.Current.CancellationToken));
}
