namespace Fundamentals.Exercises.Tests.Challenges.Raft;

/// <summary>A mistake to plant in <see cref="TextbookRaft"/> or <see cref="TunedRaft"/>.</summary>
public enum Bug
{
    None,

    FixedElectionTimeout,
    HeartbeatDoesNotResetTimer,
    NeverClearsVote,
    VotesTwice,
    ClearsVoteOnHeartbeat,
    DoesNotRecordOwnVote,
    CountsDuplicateVotes,
    CountsStaleVotes,
    KeepsVotesAcrossTerms,
    CountsRefusals,
    LeaderDoesNotStepDown,

    NoUpToDateCheck,
    ComparesOnlyLogLength,
    ComparesOnlyLastTerm,
    RequiresTermAndLength,
    NoPrevLogTermCheck,
    TruncatesWithoutConflict,
    KeepsEntriesAfterConflict,
    AcceptsStaleLeader,
    CommitsOldTermByCounting,
    CommitsBeyondLastNewEntry,
    MatchIndexFromLogLength,
    AcceptsStaleReplies,
    KeepsMatchIndexAcrossTerms,

    ForgetsTerm,
    ForgetsVote,
    ForgetsLog,
    LeaderForgetsOwnEntries,
    ForgetsOverwrittenEntries,

    ReadsLocally,
    NoDeduplication,
    DeduplicatesOnlyOnLeader,
    DeduplicatesOnlyOnArrival,
    DeduplicatesOnlyLatestRequest,
    IgnoresRetries,
    RespondsByIndex,
    RespondsBeforeCommit,

    // Only TextbookRaft has these five.
    VotesInAnEarlierTerm,
    IgnoresCommitInHeartbeat,
    SendsEntriesOnlyWhenPrompted,
    RejectionDoesNotResetTimer,
    LeaderStopsItsTimer,

    /// <summary>Only for a design with CheckQuorum, and harmless with a no-op entry.</summary>
    ClearsVoteOnLosingQuorum,

    /// <summary>Harmless with a no-op entry, which makes the winner's log too new to vote for a rival.</summary>
    ForgetsOwnVote,

    /// <summary>Only for a design whose reads go through the log.</summary>
    RetriedGetHasNoValue,

    /// <summary>Only for a design with ReadIndex.</summary>
    ReadsBeforeNoOpCommits,

    /// <summary>Only for a design with ReadIndex.</summary>
    ConfirmsReadWithOldReply,

    /// <summary>Only for a design with ReadIndex.</summary>
    ConfirmsReadWithOneFollower,
}
