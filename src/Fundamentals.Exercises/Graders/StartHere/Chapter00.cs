using Fundamentals.Simulator;

namespace Fundamentals.Exercises;

/// <summary>The exercises of chapter 00, start here.</summary>
public static class Chapter00
{
    /// <summary>
    /// Gets exercise 0.1. <c>FindDroppedRecipients(trace)</c> returns the intended recipient of each dropped message,
    /// in trace order.
    /// </summary>
    public static Exercise<Func<Trace, IEnumerable<string>>> DroppedMessages { get; } = Exercises.WhatGotLost.Make();

    /// <summary>
    /// Gets exercise 0.2. <c>FindDivergentSeeds(run, count)</c> returns the first <c>count</c> seeds, starting at 0,
    /// for which <c>run(seed)</c> leaves the replicas with different values. Enough such seeds always exist.
    /// </summary>
    public static Exercise<Func<Func<ulong, (string Left, string Right)>, int, IEnumerable<ulong>>> DivergentSeeds { get; } = Exercises.SeedsThatDisagree.Make();

    /// <summary>
    /// Gets exercise 0.3. The answer creates a replica, given the name of its peer. One replica receives the writes and
    /// acknowledges them immediately. The other must catch up after the network heals, without ever going back to an
    /// older value. Both must then stop sending.
    /// </summary>
    public static Exercise<Func<string, CatchUpAnswer>> CatchUp { get; } = Exercises.CatchUp.Make();

    /// <summary>
    /// Gets exercise 0.4. The answer returns the startups of <c>left</c> and <c>right</c>, and a function that creates
    /// Ann's request for a cart. Whatever fails, both services must end up showing the same cart.
    /// </summary>
    public static Exercise<Func<(Action<Service> Primary, Action<Service> Replica, Func<string, object> CreateWrite)>>
        RepairCart
    { get; } = CartReplication.Repair();

    /// <summary>Gets all exercises, in order.</summary>
    public static IReadOnlyList<Exercise> All { get; } = [DroppedMessages, DivergentSeeds, CatchUp, RepairCart];

    /// <summary>Gets which of them are solved, according to the progress file in the current folder.</summary>
    public static ChapterProgress Progress =>
        ChapterProgress.Of("Chapter 00, start here", All, ProgressFile.Here)
            .WithCorePath(RepairCart);
}
