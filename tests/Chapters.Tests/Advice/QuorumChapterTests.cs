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
                AddReplicas(sim, Replica);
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
    public async Task Abd_UnderUnstagedFaults_IsLinearizableOnlyWithReadRepair()
    {
        Assert.Equal("", await chapter.RunAsync("FindNonLinearizable(ReadWithRepair)"));
        Assert.NotEqual("", await chapter.RunAsync("FindNonLinearizable(app => ReadCard(app, r: 2))"));
    }

    [Theory]
    [InlineData("Tokyo", "110 ms", true)]
    [InlineData("Tokyo", "130 ms", false)]
    [InlineData("Washington DC", "30 ms", true)]
    [InlineData("Frankfurt", "10 ms", false)]
    public async Task Round1_WithoutAnyFault_RobsAnnOnlyAheadOfTheFreeze(string city, string time, bool isRobbed)
    {
        await chapter.RunCellsAsync("race-attack");

        var shown = await chapter.MoveAsync(("Pay in", city), ("Time after “Frozen”", time));

        Assert.Equal(isRobbed, shown.IsGoalMet);
    }

    [Theory]
    [InlineData(3, 1, "Washington DC", "Crash", "Ann can't tell")]
    [InlineData(3, 1, "Tokyo", "Lose", "Ann can't tell")]
    [InlineData(1, 3, "Washington DC", "Crash", "Now it's the read")]
    [InlineData(2, 1, "Tokyo", "Lose", "listened to different replicas")]
    [InlineData(1, 2, "Washington DC", "Lose", "listened to different replicas")]
    public async Task Round2_WithoutMajorities_FallsToOneFault(int w, int r, string city, string fault, string lesson)
    {
        var design = chapter.Source("card-design").Edit("w: 3", $"w: {w}").Edit("r: 1", $"r: {r}");
        var start = await chapter.AttackAsync(design, "card-attack");

        var attacked = await start.ClickAsync($"from Ann to {city}", fault);

        Assert.Equal(["calm", "broken"], [start.Status, attacked.Status]);
        Assert.Contains(lesson, attacked.Text);
    }

    [Theory]
    [InlineData("Frankfurt", "Washington DC", false)]
    [InlineData("Washington DC", "Washington DC", false)]
    [InlineData("Tokyo", "Tokyo", false)]
    [InlineData("Tokyo", "Washington DC", true)]
    public async Task Round3_GoesBackward_OnlyIfTheSecondQuorumLacksTheFreeze(string city, string delayed, bool isWon)
    {
        await chapter.RunCellsAsync("strict-design", "strict-attack");

        var moved = await chapter.MoveAsync(("Delay to", delayed), ("Second try in", city));

        Assert.Equal(isWon, moved.IsGoalMet);
    }

    [Theory]
    [InlineData("w: 2", "w: 3")]
    [InlineData("r: 2", "r: 3")]
    [InlineData("return card;", "await WriteCard(checkout, card, w: 1); return card;")]
    [InlineData("return card;", "_ = WriteCard(checkout, card, w: 2); return card;")]
    [InlineData("return card;", "await checkout.Delay(50.Milliseconds); return card;")]
    [InlineData("return card;", "await checkout.Delay(5.Minutes); return card;")]
    [InlineData("return card;", "try { await WriteCard(checkout, card, w: 2); } catch { } return card;")]
    [InlineData("return card;", "return new Copy(\"unknown\", 0);")]
    [InlineData("return card;", "return new Copy(\"active\", 0);")]
    public async Task Round3_WithoutBlockingReadRepair_IsNotGreen(string find, string replacement) =>
        Assert.Equal("breakable", await chapter.JudgeAsync("strict-design", find, replacement, "strict-attack"));

    [Theory]
    [InlineData("Tokyo", "Ann gets an error, and your order is approved.")]
    [InlineData("Washington DC", "Ann gets an error.")]
    public async Task Round2_Verdict_NamesTheOrderOnlyIfItIsApproved(string city, string finding)
    {
        var start = await chapter.AttackAsync(chapter.Source("card-design"), "card-attack");

        var attacked = await start.ClickAsync($"from Ann to {city}", "Lose");

        Assert.Equal(finding, attacked.Finding);
    }

    [Fact]
    public async Task Round2_WithAQuorumOfFour_NamesTheMistake()
    {
        var start = await chapter.AttackAsync(chapter.Source("card-design").Edit("w: 3", "w: 4"), "card-attack");

        Assert.Contains("quorum ('4')", start.Finding);
    }

    [Fact]
    public async Task Round3_WithTheAnswersLine_IsGreen()
    {
        var repair = ReaderSession.ListingOf("03-pacelc.ipynb", "strict-attack-why");

        var verdict = await chapter.JudgeAsync("strict-design", "return card;", $"{repair}return card;", "strict-attack");

        Assert.Equal("unbroken", verdict);
    }

    [Theory]
    [InlineData("Ann's", "-200 ms", false)]
    [InlineData("Ann's", "-300 ms", true)]
    [InlineData("Ann's", "500 ms", false)]
    [InlineData("the agent's", "300 ms", true)]
    [InlineData("the checkout's", "-500 ms", false)]
    public async Task Round4_LosesTheFreeze_OnceItsStampIsNoNewer(string clock, string error, bool isRobbed)
    {
        await chapter.RunCellsAsync("reactivate", "slow-clock");

        var moved = await chapter.MoveAsync(("The wrong clock is", clock), ("It's off by", error));

        Assert.Equal(isRobbed, moved.IsGoalMet);
    }

    [Theory]
    [InlineData("3", "1", "1", "0", @"stale reads: [1-9]")]
    [InlineData("3", "2", "2", "1", @"Writes wait \d+ ms, reads wait \d+ ms, stale reads: 0")]
    [InlineData("3", "3", "1", "1", @"Writes fail, reads wait")]
    [InlineData("5", "3", "3", "2", @"Writes wait \d+ ms, reads wait \d+ ms, stale reads: 0")]
    [InlineData("5", "3", "3", "3", "Writes fail, reads fail")]
    public async Task QuorumToy_IsFreshWithOverlap_AndServesWithEnoughReplicas(
        string n, string w, string r, string down, string expected)
    {
        await chapter.RunCellsAsync("quorum-store", "quorum-toy");

        var moved = await chapter.MoveAsync(("N", n), ("W", w), ("R", r), ("Replicas down", down));

        Assert.Matches(expected, moved.Text);
    }

    [Theory]
    [InlineData("= clockMs", "= clockMs + 5000")]
    [InlineData("= clockMs", "= (int)app.Now.TotalMilliseconds")]
    [InlineData("= clockMs", "= (int)app.Time.GetUtcNow().TimeOfDay.TotalMilliseconds")]
    [InlineData("= clockMs", "= (int)app.Time.GetElapsedTime(0).TotalMilliseconds")]
    [InlineData("= clockMs", "= status == \"frozen\" ? 3 : 2")]
    [InlineData("= clockMs", "= (await ReadCard(app, r: 1)).Version + 1")]
    [InlineData("= clockMs", "= (await ReadCard(app, r: 3)).Version + 1")]
    [InlineData("version), w: 2", "version), w: 3")]
    [InlineData("var version", "await app.Delay(5.Minutes); var version")]
    [InlineData("return card;", "return new Copy(\"unknown\", 0);")]
    public async Task Round4_WithoutVersionsFromAMajority_IsNotGreen(string find, string replacement) =>
        Assert.Equal("breakable", await chapter.JudgeAsync("reactivate", find, replacement, "slow-clock"));

    [Fact]
    public async Task Round4_WithTheAnswersLine_IsGreenAndDoublesAnnsWait()
    {
        var repair = ReaderSession.ListingOf("03-pacelc.ipynb", "slow-clock-why");

        var verdict = await chapter.JudgeAsync("reactivate", "var version = clockMs;", repair, "slow-clock");

        Assert.Equal("unbroken", verdict);
        Assert.Contains("waits 196 ms", (await chapter.MoveAsync()).Text);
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
                "setup", "replica", "ask-quorum", "ask-all", "reactivate", "slow-clock", "read-twice", "repaired",
                "next-version");
            await RunAsync($"{UnstagedFaults.Cell}\n{FindFailingSeeds}");
        }
    }
}
