namespace Fundamentals.Transactions;

/// <summary>A participant's state, named as in Gray and Lamport, "Consensus on Transaction Commit".</summary>
public enum ParticipantState
{
    /// <summary>It hasn't voted, so it may still abort on its own.</summary>
    Working,

    /// <summary>It has voted yes and holds its locks until it learns the decision. Also called in doubt.</summary>
    Prepared,

    /// <summary>It has committed.</summary>
    Committed,

    /// <summary>It has rolled back.</summary>
    Aborted,
}

/// <summary>
/// The coordinator of one two-phase commit, which begins when the node starts. It decides to commit only if every
/// participant votes yes within 100 ms, and repeats its decision every 50 ms until all have acknowledged it.
/// </summary>
/// <remarks>Fields survive a crash, so each assignment stands for a write to the coordinator's log.</remarks>
/// <param name="participants">The names of the participants; at least one, each listed once.</param>
/// <exception cref="ArgumentException">There is no participant, or one is listed twice.</exception>
public sealed class TwoPhaseCoordinator(params IReadOnlyList<string> participants) : Protocol(Peers.None), IDurable
{
    private readonly string[] _participants = Validate(participants);
    private bool _hasStarted;
    private IDisposable? _voting;

    /// <summary>Gets the decision: true to commit, false to abort, or null while there is none.</summary>
    public bool? Decision { get; private set; }

    /// <inheritdoc/>
    protected override void Start()
    {
        if (_hasStarted)
        {
            // Without a logged decision no participant can have committed, so it's safe to abort.
            Decide(commit: Decision ?? false);
            return;
        }

        _hasStarted = true;
        _voting = CollectReplies<Yes>(
            _participants, new Prepare(), quorum: _participants.Length, retryInterval: null, timeout: 100.Milliseconds,
            then: _ => Decide(commit: true),
            otherwise: _ => Decide(commit: false));
    }

    /// <inheritdoc/>
    protected override void Receive(Message message)
    {
        if (message.Body is No && Decision is null)
            Decide(commit: false);
    }

    private static string[] Validate(IReadOnlyList<string> participants)
    {
        ArgumentNullException.ThrowIfNull(participants);
        return participants.Count > 0 && participants.Distinct().Count() == participants.Count
            ? [.. participants]
            : throw new ArgumentException("List at least one participant, and each only once.", nameof(participants));
    }

    private void Decide(bool commit)
    {
        _voting?.Dispose();
        Decision = commit;
        Node.Note(commit ? "logs commit" : "logs abort");
        CollectReplies<Ack>(
            _participants, commit ? new Commit() : new Abort(), quorum: _participants.Length,
            retryInterval: 50.Milliseconds, timeout: null, then: _ => { });
    }

    internal sealed record Prepare
    {
        public override string ToString() => "prepare";
    }

    internal sealed record Yes
    {
        public override string ToString() => "yes";
    }

    internal sealed record No
    {
        public override string ToString() => "no";
    }

    internal sealed record Commit
    {
        public override string ToString() => "commit";
    }

    internal sealed record Abort
    {
        public override string ToString() => "abort";
    }

    internal sealed record Ack
    {
        public override string ToString() => "ack";
    }
}

/// <summary>A database that takes part in one two-phase commit.</summary>
/// <remarks>Its state survives a crash, but unprepared work doesn't, so it aborts that on restart.</remarks>
/// <param name="votesYes">Whether it can commit its part of the transaction.</param>
/// <param name="abortsWhenInDoubt">
/// Whether it aborts if no decision arrives within 200 ms of voting yes. This breaks atomicity.
/// </param>
public sealed class TwoPhaseParticipant(bool votesYes = true, bool abortsWhenInDoubt = false)
    : Protocol(Peers.None), IDurable
{
    private bool _hasStarted;
    private IDisposable? _timeout;

    /// <summary>Gets how far its part of the transaction has come.</summary>
    public ParticipantState State { get; private set; }

    /// <inheritdoc/>
    protected override void Start()
    {
        if (_hasStarted && State == ParticipantState.Working)
            Enter(ParticipantState.Aborted);
        _hasStarted = true;
        SetTimeout();
    }

    /// <inheritdoc/>
    protected override void Receive(Message message)
    {
        switch (message.Body)
        {
            case TwoPhaseCoordinator.Prepare:
                if (State == ParticipantState.Working)
                    Enter(votesYes ? ParticipantState.Prepared : ParticipantState.Aborted);
                Reply(message, State == ParticipantState.Aborted
                    ? new TwoPhaseCoordinator.No()
                    : new TwoPhaseCoordinator.Yes());
                break;
            case TwoPhaseCoordinator.Commit:
                Finish(message, ParticipantState.Committed);
                break;
            case TwoPhaseCoordinator.Abort:
                Finish(message, ParticipantState.Aborted);
                break;
        }
    }

    private void Finish(Message decision, ParticipantState outcome)
    {
        if (State is ParticipantState.Working or ParticipantState.Prepared)
            Enter(outcome);
        Reply(decision, new TwoPhaseCoordinator.Ack());
    }

    private void Enter(ParticipantState state)
    {
        State = state;
        Node.Note(state.ToString().ToLowerInvariant());
        SetTimeout();
    }

    private void SetTimeout()
    {
        _timeout?.Dispose();
        _timeout = abortsWhenInDoubt && State == ParticipantState.Prepared
            ? After(200.Milliseconds, "timeout", () => Enter(ParticipantState.Aborted))
            : null;
    }
}
