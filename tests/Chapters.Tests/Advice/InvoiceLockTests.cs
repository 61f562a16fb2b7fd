namespace Chapters.Tests.Advice;

/// <summary>Chapter 07's lock keeps jobs apart when a release arrives late.</summary>
[Trait("Runs", "InFull")]
public sealed class InvoiceLockTests(InvoiceLockTests.Chapter chapter) : IClassFixture<InvoiceLockTests.Chapter>
{
    private const string TokenCheck = "&& release.Token == state.Token";

    // Delays one release past its timeout, by 50 different amounts, on a cluster with no other fault.
    private const string DelayOneRelease = """
        History RunWithLateRelease(TimeSpan delay)
        {
            var sim = new Simulation(1, new() { Trace = false, CallTimeout = 0.4.Seconds });
            var recorder = new HistoryRecorder(sim);
            var service = ReplicatedService.Of(new LockState(Holder: null, Token: 0), Apply);
            sim.AddNodes(cities, peers => new RaftNode(peers, service));
            foreach (var city in cities)
                sim.AddClient($"job {city}", client => RunInvoiceJob(new(client, city, recorder)));
            var releaseCount = 0;
            sim.Network.Install(message =>
                message is { From: "job paris", Body: Release } && ++releaseCount == 2 ? Ruling.Delay(delay) : null);
            sim.RunFor(6.Seconds);
            return recorder.History;
        }

        Enumerable.Range(41, 50).Select(step => RunWithLateRelease((10 * step).Milliseconds)).Count(HasOverlappingJobs)
        """;

    [Fact]
    public async Task Apply_OneReleaseArrivesLate_JobsNeverOverlap() =>
        Assert.Equal("0", await RunWithLockAsync(chapter.Source("lock"), DelayOneRelease));

    [Fact]
    public async Task Apply_WithoutTheTokenCheck_OneLateReleaseLetsJobsOverlap() =>
        Assert.NotEqual("0", await RunWithLockAsync(LockWithoutTokenCheck(), DelayOneRelease));

    [Fact]
    public async Task RunNight_ChangedAsThePromptSays_JobsOverlapOnCorrectRaft()
    {
        const string countNights = "Enumerable.Range(0, 50).Count(seed => HasOverlappingJobs(RunNight(seed, new())))";

        Assert.Contains($"Remove `{TokenCheck}`", chapter.Source("lock-why"));
        Assert.NotEqual("0", await RunWithLockAsync(LockWithoutTokenCheck(), countNights));
    }

    private string LockWithoutTokenCheck() => chapter.Source("lock").Replace(TokenCheck, "", StringComparison.Ordinal);

    private async Task<string?> RunWithLockAsync(string lockSource, string experiment)
    {
        await chapter.RunAsync(lockSource);
        await chapter.RunCellsAsync("work", "nights");
        return await chapter.RunAsync(experiment);
    }

    public sealed class Chapter() : ReaderSession("07-consensus.ipynb")
    {
        public override async ValueTask InitializeAsync()
        {
            await RunCellsAsync("setup");
            await RunAsync("""string[] cities = ["paris", "tokyo", "oslo"];""");
        }
    }
}
