namespace Chapters.Tests.Advice;

/// <summary>
/// A reader who breaks a rule that chapter 05, 06, 07 or 10 calls essential sees the damage in the chapter's own
/// experiment. The edits redeclare classes, so these tests can't share a session with the chapters' other tests.
/// </summary>
public static class BrokenRuleTests
{
    [Trait("Runs", "InFull")]
    public sealed class Clocks(ClockChapterTests.Chapter chapter) : IClassFixture<ClockChapterTests.Chapter>
    {
        [Theory]
        [InlineData("wall-replica typo-wins", "Receive(price); //", "held = price; //", "5 €, or 500 €")]
        [InlineData("lamport-replica lamport-run", "price.Beats(held)", "true", ", or ")]
        [InlineData("vector-replica vector-run", "clock.Zip(price.Stamp, Math.Max)", "clock", "disagree: 5 € and")]
        [InlineData("hybrid-replica hybrid-run", "Math.Max(stamp, price.Stamp)", "stamp + 0", "disagree: 5 €, or 500 €")]
        [InlineData("sibling-store", "sibling.Number <= context", "true", "^Ann Cleo$")]
        public Task Experiment_WithARuleBroken_ShowsIt(string cells, string rule, string broken, string result) =>
            AssertOnlyTheEditShowsAsync(chapter, cells, rule, broken, result);
    }

    [Trait("Runs", "InFull")]
    public sealed class Replication(ReplicationChapterTests.Chapter chapter)
        : IClassFixture<ReplicationChapterTests.Chapter>
    {
        private const string Compare = "count-losses coast-cut-off";

        // The other cases need the cells that build on the monitor to follow its new declaration.
        private const string Monitors = "monitor careful-monitor count-losses";
        private const string CarefulLosesAll = "careful monitor, 100 lost";

        [Theory]
        [InlineData("replica coast-cut-off", ">= SyncFollowers", ">= 0", "Wait for both, 100 lost")]
        [InlineData("replica coast-cut-off", "message.Epoch < Epoch", "false", "Asynchronous, 88 lost")]
        [InlineData($"{Monitors} coast-cut-off", "MaxBy", "MinBy", CarefulLosesAll)]
        [InlineData($"careful-monitor {Compare}", ".DistinctBy(response => response.Replica)", "", CarefulLosesAll)]
        [InlineData($"careful-monitor {Compare}", "quorum = 2", "quorum = 1", CarefulLosesAll)]
        [InlineData($"leased-replica {Compare}", "Node?.Now < LeaseExpiry", "true", "With a lease, 100 lost")]
        [InlineData($"leased-replica {Compare}", "sentAt + ", "Node.Now + ", "With a lease, 10 lost")]
        [InlineData($"{Monitors} lease-picture draw-lease", "1200.", "500.", "broken: two replicas hold a lease")]
        [InlineData($"{Monitors} draw-failover split-brain", "1200.", "3000.", "Invariant holds")]
        [InlineData("fenced pause-length", "token < HighestToken", "false", "final status is “ship it”")]
        [InlineData("merkle-hash merkle-tree", "\"book\", \"rug\", \"empty\"", "\"empty\", \"rug\", \"lamp\"", "3 and 4 match")]
        public Task Experiment_WithARuleBroken_ShowsIt(string cells, string rule, string broken, string result) =>
            AssertOnlyTheEditShowsAsync(chapter, cells, rule, broken, result);
    }

    [Trait("Runs", "InFull")]
    public sealed class Consensus(ConsensusChapterTests.Chapter chapter) : IClassFixture<ConsensusChapterTests.Chapter>
    {
        private const string Election = "electing-server start-night draw-election first-election";
        private const string Nights = "raft-server count-double-grants random-nights";
        private const string BadNights = "and [1-9][0-9]* with it";
        private const string TwoLeaders = "has elected Tokyo and Paris";

        [Theory]
        [InlineData(Election, "=> VotedFor is null", "=> true", TwoLeaders)]
        [InlineData(Election, "Votes.Count >= Majority", "Votes.Count >= 1", TwoLeaders)]
        [InlineData(Election, "Votes.Count >= Majority", "Votes.Count >= 3", "has elected nobody")]
        [InlineData("electing-server log-server two-leaders", "message.Term < Term", "false", "Paris steps down")]
        [InlineData($"electing-server log-server {Nights}", "(\"follower\", message", "(Role, message", BadNights)]
        [InlineData($"log-server {Nights}", "copies >= Majority", "copies >= 1", BadNights)]
        [InlineData($"log-server {Nights}", "message.LastEntry > LastEntry", "true", BadNights)]
        [InlineData($"log-server {Nights}", "message.LastEntry > LastEntry", "message.Log.Length > Log.Length", BadNights)]
        [InlineData($"log-server {Nights}", "OnCommand(\"no-op\")", "SendHeartbeat()", BadNights)]
        [InlineData(Nights, "VotedFor is null && ", "", BadNights)]
        [InlineData("raft-server", " && request.LastEntry >= LastEntry", "", "Job B gets the lock")]
        [InlineData("token-check release-delay", "release.Token != state.Token", "false", "Two jobs send invoices")]
        public Task Experiment_WithARuleBroken_ShowsIt(string cells, string rule, string broken, string result) =>
            AssertOnlyTheEditShowsAsync(chapter, cells, rule, broken, result);
    }

    [Trait("Runs", "InFull")]
    public sealed class Partitioning(PartitioningChapterTests.Chapter chapter)
        : IClassFixture<PartitioningChapterTests.Chapter>
    {
        private const string Migration = "shard-server migrate stop-first";

        [Theory]
        [InlineData(Migration, "!IsServing", "false", "ends up with “milk, eggs, tea”")]
        [InlineData(Migration, "Unsent.Add(customer);", "", "ends up with “tea, jam”")]
        public Task Experiment_WithARuleBroken_ShowsIt(string cells, string rule, string broken, string result) =>
            AssertOnlyTheEditShowsAsync(chapter, cells, rule, broken, result);
    }

    /// <summary>Runs the cells with an edit to the first, then as they were. The last one is the experiment.</summary>
    private static async Task AssertOnlyTheEditShowsAsync(
        ReaderSession chapter, string cells, string rule, string broken, string resultPattern)
    {
        var ids = cells.Split(' ');
        var source = chapter.Source(ids[0]);
        Assert.Contains(rule, source);

        var edited = await RunAsync(source.Replace(rule, broken, StringComparison.Ordinal));
        var unedited = await RunAsync(source);

        Assert.Matches(resultPattern, edited);
        Assert.DoesNotMatch(resultPattern, unedited);

        async Task<string?> RunAsync(string firstCell)
        {
            var output = await chapter.RunAsync(firstCell);
            foreach (var id in ids.Skip(1))
                output = await chapter.RunAsync(chapter.Source(id));
            return output;
        }
    }
}
