using Fundamentals.Simulator;
using Profile = System.Collections.Generic.IReadOnlyDictionary<string, Fundamentals.Exercises.FieldWrite>;

namespace Fundamentals.Exercises;

/// <summary>The exercises of chapter 11, reconciliation.</summary>
public static class Chapter11
{
    /// <summary>
    /// Gets exercise 11.1. <c>MergeProfiles(mine, theirs)</c> merges two maps of last-writer-wins registers. For each
    /// field, a write with the highest timestamp wins, and every replica must break ties the same way.
    /// </summary>
    public static Exercise<Func<Profile, Profile, Profile>> MergeProfiles { get; } = ProfileMerge.Make();

    /// <summary>
    /// Gets exercise 11.2. <c>MergeCarts(mine, theirs)</c> merges two OR-Sets that have no tombstones. An item stays in
    /// the cart unless each of its adds was observed by a remove.
    /// </summary>
    public static Exercise<Func<CartState, CartState, CartState>> MergeCarts { get; } = CartMerge.Make();

    /// <summary>
    /// Gets exercise 11.4. The answer returns the startup of both box offices, and a function that creates a customer's
    /// request from their name. Exactly four customers must get a ticket.
    /// </summary>
    public static Exercise<Func<(Action<Service> Office, Func<string, object> CreateBuy)>>
        RepairBoxOffice { get; } = BoxOffice.Repair();

    /// <summary>Gets all exercises, in order.</summary>
    public static IReadOnlyList<Exercise> All { get; } = [MergeProfiles, MergeCarts, RepairBoxOffice];

    /// <summary>Gets which of them are solved, according to the progress file in the current folder.</summary>
    public static ChapterProgress Progress =>
        ChapterProgress.Of("Chapter 11, reconciliation", All, ProgressFile.Here)
            .WithCorePath(MergeProfiles, RepairBoxOffice);
}
