using Fundamentals.Exercises.Fallacies;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises;

/// <summary>The exercises of chapter 01, the eight fallacies.</summary>
public static class Chapter01
{
    /// <summary>
    /// Gets exercise 1.1. The answer creates a payment service from <c>pay</c>, which charges the card and returns a
    /// receipt. The service replies to every <see cref="Charge"/> with its receipt, and charges once per idempotency
    /// key, regardless of the sender and the other fields.
    /// </summary>
    public static Exercise<Func<Func<Charge, string>, IStateMachine>> ChargeOnce { get; } = Exercises.ChargeOnce.Make();

    /// <summary>
    /// Gets exercise 1.2. <c>ComputeFailureRate(calls, loss, attempts)</c> returns the fraction of pages that fail,
    /// from 0 to 1. A page needs all of its <c>calls</c> calls to succeed. Each request and response is lost
    /// independently with probability <c>loss</c>. Each call gets up to <c>attempts</c> attempts. Both counts are at
    /// least 1.
    /// </summary>
    public static Exercise<Func<int, double, int, double>> PageFailureRate { get; } = Exercises.BrokenPages.Make();

    /// <summary>
    /// Gets exercise 1.3. <c>ReadOrder(json)</c> parses version 1, <c>{"order":7,"cents":1999}</c> (always EUR), or
    /// version 2, <c>{"order":7,"total":{"amount":19.99,"currency":"USD"}}</c>. A complete total takes precedence, and
    /// unknown fields are ignored. It returns null for invalid JSON, a missing required field, or a price that <see
    /// cref="OrderPlaced.Cents"/> cannot represent exactly.
    /// </summary>
    public static Exercise<Func<string, OrderPlaced?>> TolerantReader { get; } = Exercises.TolerantReader.Make();

    /// <summary>
    /// Gets exercise 1.4. <c>AddFaults(sim)</c> injects faults that get Ann charged twice. The client <c>shop</c> calls
    /// <c>pay-1</c>, and after a timeout <c>pay-2</c>. Each server copies new idempotency keys to the other.
    /// </summary>
    public static Exercise<Action<Simulation>> BreakPayments { get; } = PaymentCluster.Break();

    /// <summary>
    /// Gets exercise 1.5. The answer returns the shop's request, the startup of both payment servers and that of the
    /// ledger, which adds each charged order to a list. Every order must be confirmed, and charged exactly once.
    /// </summary>
    public static Exercise<Func<(
        Func<Client, string, Task> PayOrder, Action<Service> Server, Action<Service, List<string>> Ledger)>>
        RepairPayments { get; } = PaymentCluster.Repair();

    /// <summary>
    /// Gets exercise 1.6. The answer returns the startup of a cart page, which loads its books from a distant catalog
    /// whose server is replaced. Every page must be right, within budgets for waiting, data and errors.
    /// </summary>
    public static Exercise<Func<Action<Service>>> RepairCartPage { get; } = CartPage.Repair();

    /// <summary>Gets all exercises, in order.</summary>
    public static IReadOnlyList<Exercise> All { get; } =
        [ChargeOnce, PageFailureRate, TolerantReader, BreakPayments, RepairPayments, RepairCartPage];

    /// <summary>Gets which of them are solved, according to the progress file in the current folder.</summary>
    public static ChapterProgress Progress =>
        ChapterProgress.Of("Chapter 01, the eight fallacies", All, ProgressFile.Here)
            .WithCorePath(RepairPayments);
}
