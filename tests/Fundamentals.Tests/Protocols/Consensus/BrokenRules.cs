using Fundamentals.Consensus;
using Fundamentals.Faults;
using Fundamentals.Networking;
using Fundamentals.Simulator;

namespace Fundamentals.Tests.Consensus;

/// <summary>Raft with one rule taken out, and the faults under which that shows.</summary>
internal static class BrokenRules
{
    private static readonly RaftTrial Usual = new();

    public static RaftTrial Trial(string rule) => rule switch
    {
        "forgets its vote" => Usual with { Rules = new ForgetsItsVote() },
        "votes twice" => Usual with { Rules = new VotesTwice() },
        "commits old terms by counting" => Usual with { Rules = new CommitsOldTerms() },
        "skips the log check" => Usual with { Rules = new SkipsTheLogCheck() },
        "counts itself twice" => Usual with { Rules = new CountsItselfTwice() },

        // The longer a leader may be alone before it notices, the older is what it answers.
        "answers reads without a quorum" => Usual with { Rules = new AsksNobodyBeforeReads(), Options = Usual.Options with { MaxElectionTimeout = 600.Milliseconds } },
        "lease without clock bound" => Leases with { Rules = new TrustsItsClock() },
        "takes what does not fit" => Usual with { Rules = new TakesWhatDoesNotFit() },
        "answers before the disk has it" => Usual with { Rules = new AnswersBeforeTheDiskHasIt() },
        "changes two members at once" => Members with { Rules = new ChangesTwoMembersAtOnce() },
        "changes members before its first entry is committed" => Members with { Rules = new ChangesMembersTooEarly() },
        _ => throw new ArgumentException($"Nobody has broken the rule '{rule}'.", nameof(rule)),
    };

    /// <summary>Gets a trial in which leaders answer from their leases, and clocks run as unevenly as they are said to.</summary>
    public static RaftTrial Leases { get; } = new()
    {
        Link = new LinkOptions { Latency = Latency.Uniform(1.Milliseconds, 3.Milliseconds) },
        Clients = 6,
        Options = new RaftOptions { LeaseReads = true, MaxDrift = 0.3, MinElectionTimeout = 500.Milliseconds, MaxElectionTimeout = 525.Milliseconds },
        Faults = Usual.Faults with
        {
            Kinds = [FaultKind.Isolate, FaultKind.Drift, FaultKind.Drift, FaultKind.Drift],
            MaxDrift = 0.3,
            MeanInterval = 120.Milliseconds,
            MinFaultDuration = 1.Seconds,
            MaxFaultDuration = 2.Seconds,
        },
    };

    /// <summary>Gets a trial in which nodes come and go all the time.</summary>
    public static RaftTrial Members { get; } = new()
    {
        Nodes = ["paris", "tokyo", "oslo", "lima"],
        ChangesMembers = true,
        Faults = Usual.Faults with { Kinds = [FaultKind.Partition, FaultKind.Isolate, FaultKind.Crash], MeanInterval = 100.Milliseconds, MaxFaultDuration = 300.Milliseconds },
    };

    public sealed class VotesRightAfterACrash : RaftRules
    {
        public override bool WaitsAfterCrash(bool leaseReads) => false;
    }

    private sealed class TakesWhatDoesNotFit : RaftRules
    {
        public override bool MayAppend(bool hasWhatIsBefore) => true;
    }

    private sealed class AnswersBeforeTheDiskHasIt : RaftRules
    {
        public override long LastAfterCrash(long last) => last - 1;
    }

    private sealed class ChangesTwoMembersAtOnce : RaftRules
    {
        public override bool MayChangeMembers(int changed, bool lastIsCommitted, bool termHasCommitted) => changed <= 2 && lastIsCommitted && termHasCommitted;
    }

    /// <summary>As the dissertation has it; the correction came a year later.</summary>
    private sealed class ChangesMembersTooEarly : RaftRules
    {
        public override bool MayChangeMembers(int changed, bool lastIsCommitted, bool termHasCommitted) => changed <= 1 && lastIsCommitted;
    }

    private sealed class ForgetsItsVote : RaftRules
    {
        public override string? VoteAfterCrash(string? votedFor) => null;
    }

    private sealed class VotesTwice : RaftRules
    {
        public override bool MayVote(string? votedFor, string candidate, LogPosition candidateLog, LogPosition log) => candidateLog >= log;
    }

    private sealed class CommitsOldTerms : RaftRules
    {
        public override bool MayCommit(long entryTerm, long leaderTerm) => true;
    }

    private sealed class SkipsTheLogCheck : RaftRules
    {
        public override bool MayVote(string? votedFor, string candidate, LogPosition candidateLog, LogPosition log) => votedFor is null || votedFor == candidate;
    }

    private sealed class CountsItselfTwice : RaftRules
    {
        public override int Majority(int members) => base.Majority(members) - 1;
    }

    private sealed class AsksNobodyBeforeReads : RaftRules
    {
        public override bool MayRead(long asked, long confirmed) => true;
    }

    private sealed class TrustsItsClock : RaftRules
    {
        public override TimeSpan Lease(TimeSpan shortestTimeout, double maxDrift) => shortestTimeout;
    }
}
