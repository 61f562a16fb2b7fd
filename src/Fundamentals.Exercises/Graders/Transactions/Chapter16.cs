using Fundamentals.Simulator;
using Fundamentals.Transactions;

namespace Fundamentals.Exercises;

/// <summary>The exercises of chapter 16, transactions.</summary>
public static class Chapter16
{
    /// <summary>
    /// Gets exercise 16.1. <c>Pay(transaction, wallet, otherWallet, amount)</c> subtracts the amount from
    /// <c>wallet</c> unless the two wallets together would go below zero. It runs under snapshot isolation, and the
    /// caller commits.
    /// </summary>
    public static Exercise<Action<StoreTransaction, string, string, int>> WriteSkew { get; } = PreventWriteSkew.Make();

    /// <summary>
    /// Gets exercise 16.3. <c>Resolve(others)</c> returns the state that a prepared participant can safely move to,
    /// given the states of the other participants, with null for one that is unreachable.
    /// </summary>
    public static Exercise<Func<IReadOnlyList<ParticipantState?>, ParticipantState>> InDoubt { get; } =
        CooperativeTermination.Make();

    /// <summary>
    /// Gets exercise 16.4. The answer returns the startup of both web servers, which respond to an order's ID with
    /// <c>"bought"</c> or <c>"sold out"</c>. Each order that's bought must take exactly one copy from the store.
    /// </summary>
    public static Exercise<Func<Action<Service>>> RepairFlashSale { get; } = FlashSale.Repair();

    /// <summary>Gets all exercises, in order.</summary>
    public static IReadOnlyList<Exercise> All { get; } = [WriteSkew, InDoubt, RepairFlashSale];

    /// <summary>Gets which of them are solved, according to the progress file in the current folder.</summary>
    public static ChapterProgress Progress =>
        ChapterProgress.Of("Chapter 16, transactions", All, ProgressFile.Here)
            .WithCorePath(WriteSkew, RepairFlashSale);
}
