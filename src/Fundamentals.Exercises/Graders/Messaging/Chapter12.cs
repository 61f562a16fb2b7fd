using Fundamentals.Integrations;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises;

/// <summary>The exercises of chapter 12, messaging.</summary>
public static class Chapter12
{
    /// <summary>
    /// Gets exercise 12.1. <c>ProcessPayments(requests, charge)</c> returns one response per request. A new key is
    /// charged. For the next 24 hours that key gets the saved response, or <c>"refused"</c> if the amount differs. Then
    /// the key expires.
    /// </summary>
    public static Exercise<Func<IReadOnlyList<PaymentRequest>, Func<PaymentRequest, string>, IEnumerable<string>>> IdempotencyKeys { get; } = Exercises.AnswerByKey.Make();

    /// <summary>
    /// Gets exercise 12.2. <c>Resequence(arrivals)</c> returns each event once, as soon as all earlier events for the
    /// same order ID have been returned. Sequence numbers start at 1.
    /// </summary>
    public static Exercise<Func<IReadOnlyList<OrderEvent>, IEnumerable<OrderEvent>>> Resequencer { get; } = Exercises.InOrderOnce.Make();

    /// <summary>
    /// Gets exercise 12.3. <c>GetNextAction(plan, log)</c> returns <c>"do x"</c>, <c>"undo x"</c> or <c>"end"</c>. The
    /// saga runs its steps in order until one is <see cref="StepOutcome.Refused"/> or <see cref="StepOutcome.TimedOut"/>. Then it
    /// compensates every step that may have taken effect, in reverse order.
    /// </summary>
    public static Exercise<Func<IReadOnlyList<string>, IReadOnlyList<SagaEntry>, string>> SagaOrchestrator { get; } = Exercises.WhatNext.Make();

    /// <summary>
    /// Gets exercise 12.4. <c>HandleOrder(payment, orderId)</c> debits 20 euros and adds the order ID to the outbox, once
    /// per order ID, and sends <c>"ack"</c> for every delivery. It may crash before any write, commit or send, any
    /// statement may fail, and two deliveries may overlap.
    /// </summary>
    public static Exercise<Action<Worker, string>> CrashSafeConsumer { get; } = Exercises.CrashSafeConsumer.Make();

    /// <summary>
    /// Gets exercise 12.5. <c>AddFaults(sim)</c> schedules faults that get Ann charged twice by a consumer
    /// that checks for duplicates with a query.
    /// </summary>
    public static Exercise<Action<Simulation>> BreakDuplicateCheck { get; } = Exercises.BreakDuplicateCheck.Make();

    /// <summary>
    /// Gets exercise 12.6. The answer returns the startups of the order database with its outbox, the relay, and the
    /// warehouse with its list of packed lines. Every line that enters the outbox must be packed exactly once.
    /// </summary>
    public static Exercise<Func<(
        Action<Service, List<OrderLine>> Database, Action<Service> Relay, Action<Service, List<OrderLine>> Warehouse)>>
        RepairOrderFlow { get; } = OrderFlow.Repair();

    /// <summary>Gets all exercises, in order.</summary>
    public static IReadOnlyList<Exercise> All { get; } =
        [IdempotencyKeys, Resequencer, SagaOrchestrator, CrashSafeConsumer, BreakDuplicateCheck, RepairOrderFlow];

    /// <summary>Gets which of them are solved, according to the progress file in the current folder.</summary>
    public static ChapterProgress Progress =>
        ChapterProgress.Of("Chapter 12, messaging", All, ProgressFile.Here)
            .WithCorePath(RepairOrderFlow);
}
