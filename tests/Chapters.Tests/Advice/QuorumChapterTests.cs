namespace Chapters.Tests.Advice;

/// <summary>Chapter 03's short quorum code keeps the guarantees that the text claims for it, and no others.</summary>
[Trait("Runs", "InCi")]
public sealed class QuorumChapterTests(QuorumChapterTests.Chapter chapter) : IClassFixture<QuorumChapterTests.Chapter>
{
    // Nine clients each write once and then read. A call that times out has an unknown outcome.
    private static readonly string FindFailingSeeds = $$"""
        string FindFailingSeeds(
            Func<Client, int, Task> write, Func<Client, Task<Copy>> read, Func<History, bool> isRight) =>
            Unstaged.FailingSeeds({{Sweep.Of(100, 20)}}, 1.Seconds, faults =>
            {
                var link = new LinkOptions { Latency = Latency.LogNormal(5.Milliseconds, 2) };
                var sim = new Simulation(faults.Seed, new() { Link = link, Trace = false });
                AddReplicas(sim, "active");
                faults.Inject(sim, cities);
                var recorder = new HistoryRecorder(sim);
                foreach (var (i, at) in faults.CallTimes(9).Index())
                {
                    sim.AddClient($"client {i}", async app =>
                    {
                        await app.Delay(at);
                        try
                        {
                            await recorder.Record(app.Name, "write", "card", $"{i + 1}", () => write(app, i + 1));
                            for (var reads = 0; reads < 6; reads++)
                            {
                                await recorder.Record(app.Name, "read", "card", null, () => read(app),
                                    output: copy => copy.Value == "active" ? null : copy.Value);
                            }
                        }
                        catch (TimeoutException) { }
                    });
                }
                sim.RunUntilIdle();
                return !isRight(recorder.History);
            });

        string FindNonLinearizable(Func<Client, Task<Copy>> read) => FindFailingSeeds(
            (app, id) => WriteWithNextVersion(app, $"{id}", id), read,
            history => Linearizability.Check(history, new RegisterModel()).IsSatisfied);

        string FindStale(int w, int r) => FindFailingSeeds(
            (app, id) => WriteCard(app, new Copy($"{id}", Version: id + 1), w), app => ReadCard(app, r),
            history => !history.Operations.Any(read => read is { Action: "read", Outcome: Outcome.Ok }
                && history.Operations.Any(write => write is { Action: "write", Outcome: Outcome.Ok }
                    && write.Precedes(read) && string.CompareOrdinal($"{read.Output}", $"{write.Input}") < 0)));
        """;

    [Fact]
    public async Task ReadCard_UnderUnstagedFaults_IsStaleOnlyWithoutAStrictQuorum() =>
        Assert.Equal("1/1 1/2 2/1", await chapter.RunAsync("""
            string.Join(' ',
                from w in Enumerable.Range(1, 3)
                from r in Enumerable.Range(1, 4 - w)
                where FindStale(w, r) != ""
                select $"{w}/{r}")
            """));

    [Fact]
    public void FoldedQuorumLoop_IsTheOneThatChapter02Prints() =>
        Assert.EndsWith(ReaderSession.SourceOf("02-cap.ipynb", "ask-quorum"), chapter.Source("ask-quorum"));

    [Fact]
    public async Task Abd_UnderUnstagedFaults_IsLinearizableOnlyWithReadRepair()
    {
        Assert.Equal("", await chapter.RunAsync("FindNonLinearizable(ReadWithRepair)"));
        Assert.NotEqual("", await chapter.RunAsync("FindNonLinearizable(app => ReadCard(app, r: 2))"));
    }

    [Fact]
    public async Task QuorumControls_MeetTheirGoalOnlyWithAGuarantee()
    {
        await chapter.RunCellsAsync("quorum-controls");

        var stale = await chapter.MoveAsync(("W", "1"), ("R", "1"), ("Distance", "55%"));
        var lucky = await chapter.MoveAsync(("W", "1"), ("R", "2"), ("Distance", "55%"));
        var strict = await chapter.MoveAsync(("W", "2"), ("R", "2"), ("Distance", "55%"));

        Assert.Equal([false, false, true], [stale.IsGoalMet, lucky.IsGoalMet, strict.IsGoalMet]);
        Assert.Equal(["harm", "lucky", "safe"], [stale.OutcomeKind, lucky.OutcomeKind, strict.OutcomeKind]);
        Assert.False((await chapter.MoveAsync(("W", "2"), ("R", "2"), ("Distance", "50%"))).IsGoalMet);
        Assert.False((await chapter.MoveAsync(("W", "3"), ("R", "1"), ("Distance", "40%"))).IsGoalMet);
    }

    [Theory]
    [InlineData(250, "refused")]
    [InlineData(300, "approved")]
    public async Task SlowClock_LosesTheFreeze_OnceItsStampIsNoNewer(int slowByMs, string order) =>
        Assert.Contains($"order is {order}", await chapter.RunAsync(chapter.Source("slow-clock").Edit("500", $"{slowByMs}")));

    [Theory]
    [InlineData(1, 1, "broken", "listened to different replicas", "broken")]
    [InlineData(2, 1, "broken", "A majority on the write's side", "broken")]
    [InlineData(1, 2, "holds", "v2 wins", "broken")]
    [InlineData(2, 2, "holds", "v2 wins", "unbroken")]
    [InlineData(3, 1, "unclear", "Ann got no answer", "unbroken")]
    public async Task LateFreeze_RobsAnn_UnlessTheQuorumsOverlap(int w, int r, string status, string text, string atWorst)
    {
        var design = chapter.Source("card-design");
        var win = await (await chapter.AttackAsync(design, "card-attack")).ClickAsync("from Ann to Tokyo", "Delay");

        var edited = await chapter.AttackAsync(design.Edit("w: 1", $"w: {w}").Edit("r: 1", $"r: {r}"), "card-attack");
        var replayed = await edited.ReplayAsync(win);

        Assert.Equal(status, replayed.Status);
        Assert.Contains(text, replayed.Text);
        Assert.Equal(atWorst, (await edited.ShowMeAsync()).Status);
    }

    [Theory]
    [InlineData("w: 2", "w: 2")]
    [InlineData("w: 2", "w: 3")]
    [InlineData("return card;", "await WriteCard(checkout, card, w: 1); return card;")]
    [InlineData("return card;", "_ = WriteCard(checkout, card, w: 2); return card;")]
    public async Task StrictQuorum_WithoutBlockingReadRepair_CanGoBackward(string find, string replacement)
    {
        var attack = await chapter.AttackAsync(chapter.Source("strict-design").Edit(find, replacement), "strict-attack");

        Assert.Equal("broken", (await attack.ShowMeAsync()).Status);
    }

    [Fact]
    public async Task StrictQuorum_WithTheAnswersLine_SurvivesTheWinningDelay()
    {
        var design = chapter.Source("strict-design");
        var repair = ReaderSession.ListingOf("03-pacelc.ipynb", "strict-attack-why");
        var win = await (await chapter.AttackAsync(design, "strict-attack")).ClickAsync("from Ann to Washington DC", "Delay");

        var repaired = await chapter.AttackAsync(design.Edit("return card;", $"{repair}return card;"), "strict-attack");
        var replayed = await repaired.ReplayAsync(win);

        Assert.Equal(["broken", "holds"], [win.Status, replayed.Status]);
        Assert.Contains("only completed writes", win.Text);
        Assert.Contains("read repair", replayed.Text);
        Assert.Equal("unbroken", (await repaired.ShowMeAsync()).Status);
    }

    [Fact]
    public async Task WhoWaitsStub_WithoutItsThrow_RepeatsTheOpeningStory()
    {
        var result = await chapter.RunAsync(chapter.Source("ex5-stub").Edit("throw new NotSolvedException();", ""));

        Assert.Contains("approves a thief's order", result);
    }

    public sealed class Chapter() : ReaderSession("03-pacelc.ipynb")
    {
        public override async ValueTask InitializeAsync()
        {
            await RunCellsAsync(
                "setup", "system", "cities", "ask-quorum", "replica", "ask-all", "replay", "card-lessons", "stories",
                "draw", "shop", "fast", "reactivate", "read-twice", "repaired", "next-version");
            await RunAsync($"{UnstagedFaults.Cell}\n{FindFailingSeeds}");
        }
    }
}
