using System.Runtime.CompilerServices;
using Fundamentals.Exercises.Challenges;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises.Tests.Challenges.Raft;

public sealed class Challenge4Tests : IDisposable
{
    private readonly Folder _folder = new();

    public static TheoryData<string> CorrectDesigns =>
        ["textbook", "tuned", "slowest", "fastest", "batches", "chatty", "pipelined", "check quorum", "read index"];

    public static TheoryData<int> BatchSizes => [1, 2, 10, 16, 64, 100];

    /// <summary>Gets the bugs that fit both designs, with the stage and property for the textbook one.</summary>
    public static TheoryData<Bug, int, string> Bugs => new()
    {
        { Bug.FixedElectionTimeout, 1, "Election liveness" },
        { Bug.HeartbeatDoesNotResetTimer, 1, "Stable leadership" },
        { Bug.NeverClearsVote, 1, "Election liveness" },
        { Bug.VotesTwice, 1, "Election Safety" },
        { Bug.ClearsVoteOnHeartbeat, 1, "Election Safety" },
        { Bug.DoesNotRecordOwnVote, 1, "Election Safety" },
        { Bug.CountsDuplicateVotes, 1, "Election Safety" },
        { Bug.CountsStaleVotes, 1, "Election quorum" },
        { Bug.KeepsVotesAcrossTerms, 1, "Election quorum" },
        { Bug.CountsRefusals, 1, "Election Safety" },
        { Bug.LeaderDoesNotStepDown, 1, "Election Safety" },
        { Bug.NoUpToDateCheck, 2, "Leader Completeness" },
        { Bug.ComparesOnlyLogLength, 2, "Leader Completeness" },
        { Bug.ComparesOnlyLastTerm, 2, "Leader Completeness" },
        { Bug.RequiresTermAndLength, 2, "Election liveness" },
        { Bug.NoPrevLogTermCheck, 2, "State Machine Safety" },
        { Bug.TruncatesWithoutConflict, 2, "State Machine Safety" },
        { Bug.KeepsEntriesAfterConflict, 2, "Log Matching" },
        { Bug.AcceptsStaleLeader, 2, "State Machine Safety" },
        { Bug.CommitsOldTermByCounting, 2, "Commit rule" },
        { Bug.CommitsBeyondLastNewEntry, 2, "State Machine Safety" },
        { Bug.MatchIndexFromLogLength, 2, "Durability" },
        { Bug.AcceptsStaleReplies, 2, "Durability" },
        { Bug.KeepsMatchIndexAcrossTerms, 2, "Durability" },
        { Bug.ForgetsTerm, 3, "Monotonic terms" },
        { Bug.ForgetsVote, 3, "Election Safety" },
        { Bug.ForgetsLog, 3, "Durability" },
        { Bug.LeaderForgetsOwnEntries, 3, "Durability" },
        { Bug.ForgetsOverwrittenEntries, 3, "Durability" },
        { Bug.ReadsLocally, 4, "Linearizability" },
        { Bug.NoDeduplication, 4, "Linearizability" },
        { Bug.DeduplicatesOnlyOnLeader, 4, "Linearizability" },
        { Bug.DeduplicatesOnlyOnArrival, 4, "Linearizability" },
        { Bug.DeduplicatesOnlyLatestRequest, 4, "Linearizability" },
        { Bug.IgnoresRetries, 4, "Client liveness" },
        { Bug.RespondsByIndex, 4, "Linearizability" },
        { Bug.RespondsBeforeCommit, 4, "Linearizability" },
    };

    public void Dispose() => _folder.Dispose();

    [Fact]
    [Trait("Runs", "InCi")]
    public void Check_TunedRaft_PassesEveryStage()
    {
        Assert.All([1, 2, 3, 4], stage => Assert.Null(Check(stage, Designs.Create("tuned")).Got));
        Assert.Equal(["C4.1", "C4.2", "C4.3", "C4.4"], _folder.Progress.Read().Solved.Order());
    }

    [Theory]
    [Trait("Runs", "InFull")]
    [MemberData(nameof(CorrectDesigns))]
    public void Scenarios_CorrectDesignOnMoreSeeds_RaiseNoFalseAlarm(string design) =>
        Assert.Empty(Challenge4.All.SelectMany(stage => Violations(stage, Designs.Create(design), 1, factor: 3)));

    [Theory]
    [MemberData(nameof(Bugs))]
    public void Scenarios_BugInTextbookRaft_FailItsStage(Bug bug, int stage, string property) =>
        Assert.Equal(property, FirstViolation(stage, Designs.Create("textbook", bug))?.Property.Name);

    [Theory]
    [Trait("Runs", "InFull")]
    [MemberData(nameof(Bugs))]
    public void Scenarios_BugInTunedRaft_FailItsStage(Bug bug, int stage, string property)
    {
        var (expectedStage, expectedProperty) = bug switch
        {
            // The no-op entry hides this bug until a voter can fall behind in a crash.
            Bug.ClearsVoteOnHeartbeat => (3, property),
            Bug.CountsDuplicateVotes => (stage, "Election quorum"),
            Bug.NoPrevLogTermCheck => (stage, "Log Matching"),
            _ => (stage, property),
        };

        Assert.Equal(expectedProperty, FirstViolation(expectedStage, Designs.Create("tuned", bug))?.Property.Name);
    }

    [Theory]
    [InlineData("textbook", Bug.VotesInAnEarlierTerm, 1, "Election quorum")]
    [InlineData("slowest", Bug.VotesInAnEarlierTerm, 1, "Election quorum")]
    [InlineData("fastest", Bug.VotesInAnEarlierTerm, 1, "Election quorum")]
    [InlineData("check quorum", Bug.VotesInAnEarlierTerm, 1, "Election quorum")]
    [InlineData("textbook", Bug.ForgetsOwnVote, 3, "Election Safety")]
    [InlineData("textbook", Bug.RetriedGetHasNoValue, 4, "Linearizability")]
    [InlineData("check quorum", Bug.ClearsVoteOnLosingQuorum, 1, "Election Safety")]
    [InlineData("tuned", Bug.ReadsBeforeNoOpCommits, 4, "Linearizability")]
    [InlineData("tuned", Bug.ConfirmsReadWithOldReply, 4, "Linearizability")]
    [InlineData("tuned", Bug.ConfirmsReadWithOneFollower, 4, "Linearizability")]
    public void Scenarios_BugThatFitsOneDesign_FailItsStage(string design, Bug bug, int stage, string property) =>
        Assert.Equal(property, FirstViolation(stage, Designs.Create(design, bug))?.Property.Name);

    [Theory]
    [InlineData(Bug.IgnoresCommitInHeartbeat, "Commands without faults", "only heartbeats carry leaderCommit")]
    [InlineData(Bug.SendsEntriesOnlyWhenPrompted, "The last command's messages are lost", "lead to resending")]
    [InlineData(Bug.RejectionDoesNotResetTimer, "A follower is hundreds of entries behind", "even when it rejects")]
    public void Scenarios_ReplicationStalls_NameTheLikelyCause(Bug bug, string scenario, string advice)
    {
        var violation = Run(scenario, Designs.Create("textbook", bug)).Violation;

        Assert.Equal("Replication liveness", violation?.Property.Name);
        Assert.Contains(advice, violation!.Advice);
    }

    [Theory]
    [InlineData(Bug.CommitsOldTermByCounting, "Figure 8 with hundreds of entries", "Commit rule")]
    [InlineData(Bug.CommitsBeyondLastNewEntry, "A paused follower rejects", "State Machine Safety")]
    [InlineData(Bug.ReadsBeforeNoOpCommits, "A new leader gets reads while", "Linearizability")]
    public void Scenarios_BugThatLargeBatchesHide_IsExposedByALongLog(Bug bug, string scenario, string property)
    {
        Violation? RunWith(Bug planted) =>
            Run(scenario, Designs.WithBatchSize(100, planted, waitsForHeartbeat: true)).Violation;

        Assert.Equal(property, RunWith(bug)?.Property.Name);
        Assert.Null(RunWith(Bug.None));
    }

    [Theory]
    [InlineData("textbook")]
    [InlineData("check quorum")]
    public void Scenarios_DeposedLeaderHasNoElectionTimer_ElectNoLeader(string design)
    {
        var run = Run("Only the deposed leader can win", Designs.Create(design, Bug.LeaderStopsItsTimer));

        Assert.Equal("Election liveness", run.Violation?.Property.Name);
    }

    [Theory]
    [InlineData("slowest")]
    [InlineData("chatty")]
    public void Scenarios_OneEntryAtATime_HasEnoughTimeAndMessagesToRepairALongLog(string design) =>
        Assert.Null(Run("Two logs differ in hundreds of entries", Designs.Create(design)).Violation);

    [Theory]
    [Trait("Runs", "InFull")]
    [MemberData(nameof(BatchSizes))]
    public void Scenarios_AnyBatchSize_FailOnlyWithABug(int size)
    {
        Bug[] bugs =
        [
            Bug.CommitsOldTermByCounting, Bug.CommitsBeyondLastNewEntry, Bug.TruncatesWithoutConflict,
            Bug.KeepsEntriesAfterConflict, Bug.MatchIndexFromLogLength, Bug.IgnoresCommitInHeartbeat,
            Bug.SendsEntriesOnlyWhenPrompted, Bug.RejectionDoesNotResetTimer, Bug.ReadsBeforeNoOpCommits,
        ];

        Assert.Null(FirstViolation(4, Designs.WithBatchSize(size)));
        Assert.All(bugs, bug => Assert.NotNull(FirstViolation(4, Designs.WithBatchSize(size, bug))));
    }

    [Theory]
    [Trait("Runs", "InFull")]
    [InlineData("textbook")]
    [InlineData("tuned")]
    public void Scenarios_AnyBugOnOtherSeeds_FailTheLastStage(string design) => Assert.All(Bugs, row =>
    {
        var create = Designs.Create(design, row.Data.Item1);
        Assert.NotNull(Violations(Challenge4.KeyValueStore, create, firstSeed: 101).FirstOrDefault());
    });

    [Fact]
    public void Check_Figure8_ShowsTheLogsAndReplaysTheSameRun()
    {
        var create = Designs.Create("textbook", Bug.CommitsOldTermByCounting);

        var (result, again) = (Check(2, create), Check(2, create));

        Assert.StartsWith("Figure 8, seed 1\n3 faults", result.Tried);
        Assert.Equal(
            """
            paris applied entry 2, but oslo could still win and overwrite it
            That entry is ann#2 Put(x, 2) from term 1, and oslo's log ends in term 2.
            It happened on paris while handling Appended from tokyo at 700 ms (sent in term 3).
            Servers at 700 ms:
            paris: leader of term 3, log terms [1×11], lastApplied 11
            tokyo: term 3, log terms [1×11], lastApplied 1
            oslo: leader of term 2, log terms [1 2], lastApplied 1 (isolated)
            """,
            result.Got);
        Assert.Equal(result.Failure!.Trace!.Fingerprint(), again.Failure!.Trace!.Fingerprint());
        Assert.Contains("paris applied entry 2", result.Failure.Storyboard!.AltText);
    }

    [Fact]
    public void Check_LocalReads_NamesTheStaleRead()
    {
        var result = Check(4, Designs.Create("textbook", Bug.ReadsLocally));

        Assert.Equal("A deposed leader gets a read", result.Failure!.Scenario);
        Assert.StartsWith("ann got an impossible result for x\n'ann: get x → \"a1;\"'", result.Got);
        Assert.Matches("\nparis: .*log terms.*\ntokyo: .*log terms.*\noslo: .*log terms", result.Got);
        Assert.Contains("ann got an impossible result for x", result.Failure.Storyboard!.AltText);
    }

    [Fact]
    public void Scenarios_BurstOfRejections_ExposesACommitBeyondTheRequest()
    {
        var scenario = ReplicationScenarios.All.Single(row => row.Name.StartsWith("Several", StringComparison.Ordinal));
        var options = new TextbookOptions { MaxBatch = 1, WaitsForHeartbeat = true };

        var run = TestRun.Execute(
            scenario,
            scenario.Generate(1),
            (peers, disk) => new TextbookRaft(peers, disk, options, Bug.CommitsBeyondLastNewEntry));

        Assert.Equal("State Machine Safety", run.Violation?.Property.Name);
    }

    [Fact]
    public void Check_StatusThrows_NamesTheException() => Assert.Matches(
        "^paris's Status can't be read\nIt threw KeyNotFoundException in .+: no such peer\n",
        Check(1, (peers, _) => new FakeServer(peers, _ => throw new KeyNotFoundException("no such peer"))).Got);

    [Fact]
    public void Check_StatusRunsOutOfStack_SaysThatItNeverReturned() => Assert.StartsWith(
        "paris's Status never returned at 0 ms\n",
        Check(1, (peers, _) => new FakeServer(peers, _ => throw new InsufficientExecutionStackException())).Got);

    [Fact]
    public void Check_HandlerRecursesForever_SaysThatItRanOutOfStackAndListsTheServers() => Assert.Equal(
        """
        tokyo ran out of stack while handling Entry from paris at 5 ms
        Servers at 5 ms:
        paris: term 0, log terms [], lastApplied 0
        tokyo: term 0, log terms [], lastApplied 0 (before this handler)
        oslo: term 0, log terms [], lastApplied 0
        """,
        Check(1, (peers, _) => new RecursiveServer(peers)).Got);

    [Fact]
    public void Check_StatusIsAStub_IsNotSolved() => Assert.Equal(
        CheckStatus.NotSolved,
        Check(1, (peers, _) => new FakeServer(peers, _ => throw new NotSolvedException())).Status);

    [Fact]
    public void Check_StatusWithoutALog_SaysSo() => Assert.StartsWith(
        "paris's Status can't be read\nLog is null.\n",
        Check(1, (peers, _) => new FakeServer(peers, _ => default)).Got);

    [Fact]
    public void Check_NullPlaceholderInTheLog_SaysSo() => Assert.Equal(
        """
        paris's Status can't be read
        Log[0] is null.
        Servers at 0 ms:
        paris: state unknown
        tokyo: hasn't finished starting
        oslo: hasn't finished starting
        """,
        Check(1, (peers, _) => new FakeServer(peers, _ => new(0, false, [null!], 0))).Got);

    [Fact]
    public void Check_LastAppliedBeyondTheLog_SaysSo() => Assert.StartsWith(
        "paris applied entry 1, which isn't in its log",
        Check(1, (peers, _) => new FakeServer(peers, _ => new(0, false, [], 1))).Got);

    [Fact]
    public void Check_LeaderByDecree_HasNoQuorum() => Assert.StartsWith(
        "paris leads term 1, but only paris can have voted for it",
        Check(1, (peers, _) => new FakeServer(peers, name => new(1, name == "paris", [], 0))).Got);

    [Fact]
    public void Check_ResponseOfAnotherType_SaysWhichIsExpected()
    {
        var scenario = StoreScenarios.All[0] with { Decorate = node => new AnswersClientsWithText(node) };
        var create = Designs.Create("textbook");

        var run = TestRun.Execute(scenario, scenario.Generate(1), create);

        Assert.Equal("paris replied to ann#1 Append(x, a1;) with a value of type String", run.Violation?.Evidence);
        Assert.Empty(run.Simulation.Warnings);
    }

    private static IEnumerable<Violation> Violations(
        Exercise stage, Func<Peers, NodeDisk, RaftServer> create, int firstSeed, int factor = 1) =>
        from scenario in ((Stage<Func<Peers, NodeDisk, RaftServer>>)stage).Scenarios
        from seed in Enumerable.Range(firstSeed, scenario.Seeds * factor)
        let violation = TestRun.Execute(scenario, scenario.Generate((ulong)seed), create).Violation
        where violation is not null
        select violation;

    private static TestRun Run(string name, Func<Peers, NodeDisk, RaftServer> create)
    {
        var scenario = ((Stage<Func<Peers, NodeDisk, RaftServer>>)Challenge4.KeyValueStore).Scenarios
            .Single(candidate => candidate.Name.StartsWith(name, StringComparison.Ordinal));
        return TestRun.Execute(scenario, scenario.Generate(1), create);
    }

    // This runs what Check does, without the cost of shrinking and drawing.
    private static Violation? FirstViolation(int stage, Func<Peers, NodeDisk, RaftServer> create) =>
        Violations(Challenge4.All[stage - 1], create, firstSeed: 1).FirstOrDefault();

    private CheckResult Check(int stage, Func<Peers, NodeDisk, RaftServer> create) =>
        ((Exercise<Func<Peers, NodeDisk, RaftServer>>)Challenge4.All[stage - 1]).Check(create, _folder.Options);

    private sealed class FakeServer(Peers peers, Func<string, RaftServer.ServerStatus> status) : RaftServer(peers)
    {
        public override ServerStatus Status => status(Me);

        protected override void Receive(Message message)
        {
        }
    }

    private sealed class RecursiveServer(Peers peers) : RaftServer(peers)
    {
        public override ServerStatus Status => new(0, false, [], 0);

        protected override void Start()
        {
            if (Me == "paris")
                Send("tokyo", new Entry(1, null));
        }

        protected override void Receive(Message message) => Recurse();

        // Notebook code gets this check at the start of every method.
        private static int Recurse()
        {
            RuntimeHelpers.EnsureSufficientExecutionStack();
            return Recurse() + 1;
        }
    }

    private sealed class AnswersClientsWithText(IStateMachine server) : IStateMachine
    {
        public void Start(INode node) => server.Start(node);

        public void TimerFired(INode node, object timer) => server.TimerFired(node, timer);

        public void Receive(INode node, Message message)
        {
            if (message.Body is RaftServer.ClientRequest)
                node.Reply(message, "ok");
            else
                server.Receive(node, message);
        }
    }
}
