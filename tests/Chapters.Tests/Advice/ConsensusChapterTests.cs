namespace Chapters.Tests.Advice;

/// <summary>Chapter 07's short Raft keeps the guarantees that the text claims for it, and needs each rule.</summary>
[Trait("Runs", "InCi")]
public sealed class ConsensusChapterTests(ConsensusChapterTests.Chapter chapter)
    : IClassFixture<ConsensusChapterTests.Chapter>
{
    private const string UnstagedNights = """
        record Night(Simulation Sim, List<ServerBase> Servers);

        Night StartNight<TServer>(ulong seed) where TServer : ServerBase, new()
        {
            var link = new LinkOptions { Latency = Latency.Uniform(5.Milliseconds, 40.Milliseconds) };
            var sim = new Simulation(seed, new() { Link = link, CallTimeout = 400.Milliseconds, Trace = false });
            return new(sim, AddServers<TServer>(sim, Apply, timeoutsMs: []));
        }

        // Jobs send commands to any server, some of them at the same instant.
        Night StartUnstaged<TServer>(Unstaged faults) where TServer : ServerBase, new()
        {
            var night = StartNight<TServer>(faults.Seed);
            faults.Inject(night.Sim, cities);
            night.Sim.AddClient("Job A", async job =>
            {
                foreach (var at in faults.CallTimes(100))
                {
                    await job.Delay(at - job.Now);
                    job.Send(job.Random.Pick(cities), new Acquire(job.Name));
                }
            });
            return night;
        }

        // After every event, no term may have had two leaders, and no two servers may have committed different
        // entries at one index.
        bool IsUnsafe<TServer>(Unstaged faults) where TServer : ServerBase, new()
        {
            var (sim, servers) = StartUnstaged<TServer>(faults);
            var (leaders, committed) = (new Dictionary<long, string>(), new Dictionary<int, Entry>());
            bool IsSafe(ServerBase server) =>
                (server.Role != "leader" || leaders.TryAdd(server.Term, server.Name) || leaders[server.Term] == server.Name)
                && server.CommitIndex <= server.Log.Length
                && server.Log.Take(server.CommitIndex).Index()
                    .All(slot => committed.TryAdd(slot.Index, slot.Item) || (object)committed[slot.Index] == slot.Item);
            sim.RunWhile(() => servers.All(IsSafe) && sim.Now < 4.Seconds);
            return !servers.All(IsSafe);
        }

        bool StaysDown(Unstaged faults)
        {
            var night = StartUnstaged<RaftServer>(faults);
            night.Sim.AddClient("Job Z", 6.Seconds,
                job => AskForLock(job, night.Servers.MaxBy(server => (server.Role == "leader", server.Term))!.Name));
            night.Sim.RunFor(6500.Milliseconds);
            return !night.Servers.All(server => server.Log.Take(server.CommitIndex)
                .Any(entry => entry.Command is Acquire { Job: "Job Z" }));
        }

        // The jobs call Tokyo, so it gets the shortest election timeout.
        bool JobsOverlap(Unstaged faults, LockLogic logic, params string[] names)
        {
            var (sim, servers) = StartNight<RaftServer>(faults.Seed);
            servers[0].FixedTimeoutMs = 120;
            servers.ForEach(server => server.Apply = logic);
            faults.Inject(sim, cities);
            var invoices = new Invoices(sim);
            foreach (var name in names)
            {
                sim.AddClient(name, async job =>
                {
                    while (true)
                    {
                        try { await SendBatches(job, invoices, count: 2); }
                        catch (TimeoutException) { }
                    }
                });
            }
            sim.RunUntil(4.Seconds);
            return invoices.JobsOverlap;
        }

        class VotesRepeatedly : LogServer
        {
            protected override bool MayVoteFor(RequestVote request) => request.LastEntry >= LastEntry;
        }
        """;

    [Theory]
    [InlineData("IsUnsafe<RaftServer>")]
    [InlineData("StaysDown")]
    [InlineData("""faults => JobsOverlap(faults, ApplyWithTokenCheck, "Job A", "Job B")""")]
    public async Task UnstagedFaults_BreakNoGuarantee(string breaksGuarantee) =>
        Assert.Equal("", await FailingSeedsAsync(Sweep.Of(150, 20), breaksGuarantee));

    [Theory]
    [InlineData("IsUnsafe<LogServer>")]
    [InlineData("IsUnsafe<VotesRepeatedly>")]
    [InlineData("""faults => JobsOverlap(faults, Apply, "Job A", "Job B")""")]
    [Trait("Runs", "InFull")]
    public async Task UnstagedFaults_WithoutARule_BreakTheGuarantee(string breaksGuarantee) =>
        Assert.NotEqual("", await FailingSeedsAsync(500, breaksGuarantee));

    // Paris overwrites the entries of the three waiting jobs, and Tokyo is then elected again.
    [Fact]
    public async Task RaftServer_ElectedAgainWithJobsStillWaiting_GrantsTheLock() =>
        Assert.Equal("gets the lock", await chapter.RunAsync("""
            var again = new Simulation(seed: 1, latency: 10.Milliseconds, timeout: 400.Milliseconds);
            AddServers<RaftServer>(again, Apply, [150, 250, 200]);
            again.At(290.Milliseconds, () => again.Faults.Isolate("Tokyo"));
            again.At(700.Milliseconds, again.Faults.Heal);
            again.At(1.Seconds, () => again.Faults.Crash("Paris"));
            foreach (var letter in "ABC")
                again.AddClient($"Job {letter}", 300.Milliseconds, job => AskForLock(job, "Tokyo"));
            var lastJob = again.AddClient("Job Z", 2.Seconds, job => AskForLock(job, "Tokyo"));
            again.RunFor(3.Seconds);
            lastJob.Result
            """));

    [Theory]
    [InlineData("Apply", true)]
    [InlineData("ApplyWithTokenCheck", false)]
    public async Task LateRelease_AtAnyDelay_DoesHarmOnlyWithoutTheTokenCheck(string logic, bool doesHarm) =>
        Assert.Equal(doesHarm, await chapter.RunAsync(
            $"Enumerable.Range(0, 10).Count(i => RunLateRelease({logic}, i * 50.Milliseconds).Sim.Violation != null)") != "0");

    [Fact]
    public async Task Figure8_ChangedAsThePromptSays_OverwritesOnlyAnUncommittedEntry()
    {
        var diagram = await chapter.RunAsync("DrawFigure8(new RaftRules())");

        Assert.Contains("An uncommitted entry is overwritten", diagram);
        Assert.Contains("Paris: leader, term 4", diagram);
    }

    private Task<string?> FailingSeedsAsync(int seeds, string breaksGuarantee) =>
        chapter.RunAsync($"Unstaged.FailingSeeds({seeds}, 3.Seconds, {breaksGuarantee})");

    public sealed class Chapter() : ReaderSession("07-consensus.ipynb")
    {
        public override async ValueTask InitializeAsync()
        {
            await RunCellsAsync(
                "setup", "lock-messages", "simple-lock", "server-state", "server-base", "electing-server", "start-night",
                "log-server", "draw-logs", "quiet-night", "two-leaders", "any-candidate", "raft-server",
                "delay-one-release", "run-late-release", "late-release", "token-check", "stage-figure-8");
            await RunAsync(string.Join('\n', UnstagedFaults.Cell, UnstagedNights));
        }
    }
}
