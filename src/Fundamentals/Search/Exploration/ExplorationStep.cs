namespace Fundamentals.Simulator;

/// <summary>What a step does. The kinds from <see cref="Lose"/> on are faults, which the options limit.</summary>
internal enum ExplorationStepKind : byte
{
    Request,
    Deliver,
    Timeout,
    Restart,
    Lose,
    DeliverAndDuplicate,
    EarlyTimeout,
    Crash,
}

/// <summary>One step of a schedule.</summary>
/// <param name="Kind">What it does.</param>
/// <param name="Index">The position of its client, message, timer or node in the <see cref="Execution"/>.</param>
internal readonly record struct ExplorationStep(ExplorationStepKind Kind, int Index)
{
    public bool IsFault => Kind >= ExplorationStepKind.Lose;
}

/// <summary>A message in flight, or a request that a client has yet to send.</summary>
/// <param name="Message">The message.</param>
/// <param name="To">The receiver.</param>
/// <param name="Key">Identifies it by what its sender had seen, so it's the same in equivalent prefixes.</param>
/// <param name="SentEvent">The trace event that sent it, or 0 without a trace.</param>
/// <param name="IsCopy">Whether the original has already been delivered.</param>
internal readonly record struct PendingMessage(
    Message Message, ExploredNode To, HistoryHash Key, long SentEvent = 0, bool IsCopy = false);
