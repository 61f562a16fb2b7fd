namespace Chapters.Tests.Advice;

/// <summary>Chapter 07's short Raft keeps the guarantees that the text claims for it, and needs each rule.</summary>
[Trait("Runs", "InCi")]
public sealed class ConsensusChapterTests(ConsensusChapterTests.Chapter chapter)
    : IClassFixture<ConsensusChapterTests.Chapter>
{
    // A job sends commands all night under random faults. After every event, no term may have had two leaders, and no
    // two servers may have committed different entries at one index.
    private const string RandomNights = """
        int CountUnsafeNights<TServer>() where TServer : ServerBase, new() => Enumerable.Range(1, 50).Count(seed =>
        {
            var (sim, servers) = StartNight<TServer>(timeoutsMs: null, (ulong)seed);
            sim.AddClient("Job A", async job =>
            {
                while (true)
                {
                    await job.Delay(40.Milliseconds);
                    job.Send(job.Random.Pick(cities), new Acquire(job.Name));
                }
            });
            Nemesis.Generate((ulong)seed, cities, new RaftTrial().Faults).Install(sim);
            var (leaders, committed) = (new Dictionary<long, string>(), new Dictionary<int, Entry>());
            bool IsSafe(ServerBase server) =>
                (server.Role != "leader" || leaders.TryAdd(server.Term, server.Name) || leaders[server.Term] == server.Name)
                && server.CommitIndex <= server.Log.Length
                && server.Log.Take(server.CommitIndex).Index()
                    .All(slot => committed.TryAdd(slot.Index, slot.Item) || (object)committed[slot.Index] == slot.Item);
            sim.RunWhile(() => servers.All(IsSafe) && sim.Now < 5.Seconds);
            return !servers.All(IsSafe);
        });

        class VotesRepeatedly : LogServer
        {
            protected override bool MayVoteFor(RequestVote request) => request.LastEntry >= LastEntry;
        }
        """;

    [Theory]
    [InlineData("CountUnsafeNights<RaftServer>()", false)]
    [InlineData("CountUnsafeNights<LogServer>()", true)]
    [InlineData("CountUnsafeNights<VotesRepeatedly>()", true)]
    [InlineData("CountDoubleGrants<RaftServer>(nights: 300)", false)]
    [InlineData("CountDoubleGrants<LogServer>(nights: 100)", true)]
    public async Task RandomNights_GoWrong_OnlyWithoutAVotingRule(string countBadNights, bool goesWrong) =>
        Assert.Equal(goesWrong, await chapter.RunAsync(countBadNights) != "0");

    [Fact]
    public async Task LateRelease_ChangedAsThePromptSays_DeniesJobBButFreesTheLock()
    {
        var diagram = await chapter.RunAsync("DelayOneRelease(Apply, delayMs: 600)");

        Assert.Contains("Job B is denied", diagram);
        Assert.Contains("replaces “Job A, token 2” with “free”", diagram);
    }

    [Fact]
    public async Task Figure8_ChangedAsThePromptSays_OverwritesOnlyAnUncommittedEntry()
    {
        var diagram = await chapter.RunAsync("DrawFigure8(new RaftRules())");

        Assert.Contains("An uncommitted entry is overwritten", diagram);
        Assert.Contains("Paris: leader, term 4", diagram);
    }

    public sealed class Chapter() : ReaderSession("07-consensus.ipynb")
    {
        public override async ValueTask InitializeAsync()
        {
            await RunCellsAsync(
                "setup", "system", "lock-messages", "simple-lock", "raft-messages", "server-state", "server-network",
                "server-timers", "server-base", "server-events", "electing-server", "start-night", "log-server",
                "ask-for-lock", "crash-after-grant", "raft-server", "count-double-grants", "send-batch",
                "run-late-release", "delay-one-release", "staged-cluster", "rival-entries", "stage-figure-8");
            await RunAsync(RandomNights);
        }
    }
}
