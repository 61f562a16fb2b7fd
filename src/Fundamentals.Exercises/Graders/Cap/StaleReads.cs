using Fundamentals.Exercises.Checking;
using Fundamentals.Histories;

namespace Fundamentals.Exercises;

/// <summary>Exercise 2.2: which reads of a history are stale.</summary>
internal static class StaleReads
{
    public static Exercise<Func<History, IEnumerable<Operation>>, RegisterCase, IReadOnlyList<Operation?>> Make() => new(
        "2.2",
        "Find the stale reads",
        nudge: "Pick one read. What was the newest acknowledged write when it started? Did the read return "
            + "something older?",
        idea: "List the writes in order. For each successful read, find the index of the write it returned and "
            + "the index of the last write that precedes it, using -1 if there is none. The read is stale if "
            + "the first index is smaller.",
        nearly: "Start with var writes = history.Operations.Where(op => op.Action == \"write\").ToList(); For "
            + "each read with Outcome.Ok, compute var returned = writes.FindIndex(w => object.Equals(w.Input, "
            + "read.Output)); var acknowledged = writes.FindLastIndex(w => w.Precedes(read)); The read is stale "
            + "if returned < acknowledged.")
    {
        Cases = RegisterCase.All(),
        Ask = (answer, one, _) => answer(one.History).Listed(),
        Right = one => one.Stale,
        Write = reads => Excerpt.Of(reads, read => $"event {read.Invoke}"),
        WhenSolved = "You found every stale read using only what the clients observed, so the same technique works on "
            + "a real database.",
        WhenWrong = "These are not the reads that missed an acknowledged write. Return those in the order of "
            + "history.Operations.",
        Mistakes = [.. WrongRules, .. WrongResults],
    };

    private static Mistake<RegisterCase, IReadOnlyList<Operation?>>[] WrongRules =>
    [
        new("Your function finds no stale reads in any history. Input and Output are objects, so == compares "
            + "references. If you used it, switch to object.Equals(write.Input, read.Output).",
            _ => []),
        new("Your function returns every read. A read is stale only if a newer write was acknowledged before "
            + "it started.",
            one => one.Reads, one => one.AllReads),
        new("Your function returns the fresh reads. Invert the condition to get the stale ones.",
            one => [.. one.Reads.Except(one.Stale)], one => [.. one.AllReads.Except(one.Stale)]),
        new("Your function flags reads that overlap a write. While a write is in flight, both the old and the "
            + "new value are valid. Count a write only if write.Precedes(read).",
            one => one.Older((write, read) => write.Invoke < read.Invoke),
            one => one.Older((write, read) => write.InvokedAt < read.InvokedAt), one => one.Older((write, read) => write.InvokedAt <= read.InvokedAt),
            one => one.ReadsWhere(read => one.PlaceOf(read) != one.Writes.FindLastIndex(write => write.Invoke < read.Invoke))),
        new("Your function compares against the end of the read. A read only has to see writes that were "
            + "acknowledged before it started, so use write.Precedes(read).",
            one => one.Older((write, read) => write.Return < read.Return), one => one.Older((write, read) => write.Invoke < read.Return),
            one => one.Older((write, read) => write.ReturnedAt < read.ReturnedAt), one => one.Older((write, read) => write.ReturnedAt <= read.ReturnedAt),
            one => one.Older((write, read) => write.InvokedAt < read.ReturnedAt)),
        new("Your function calls Precedes backward. Use write.Precedes(read) to find the writes that finished "
            + "before the read started.",
            one => one.Older((write, read) => read.Precedes(write)), one => one.ReadsWhere(read => one.Writes.Exists(read.Precedes)),
            one => one.ReadsWhere(read => one.PlaceOf(read) != one.Writes.FindLastIndex(read.Precedes))),
        new("Your function compares every read with the last write in the history. Only writes that precede a "
            + "read can make it stale.",
            one => one.ReadsWhere(read => one.PlaceOf(read) != one.Writes.Count - 1)),
        new("Your function flags reads that returned an in-flight write. That value is newer than the last "
            + "acknowledged one, so the read is fresh.",
            one => one.ReadsWhere(read => one.PlaceOf(read) != one.NewestBefore(read)), one => one.ReadsWhere(read => one.NewestBefore(read) >= 0 && one.PlaceOf(read) != one.NewestBefore(read))),
        new("Your function flags reads that returned the latest acknowledged value. Those are fresh, so "
            + "compare with < instead of <=.",
            one => one.ReadsWhere(read => one.PlaceOf(read) <= one.NewestBefore(read))),
        new("Your function flags a read if any earlier write has a different value. Only writes newer than "
            + "the one it returned can make it stale.",
            one => one.ReadsWhere(read => one.Writes.Exists(write => write.Precedes(read) && !Equals(write.Input, read.Output)))),
        new("Your function fails to match reads to their writes. Input and Output are objects, so == compares "
            + "references. Use object.Equals(write.Input, read.Output).",
            one => one.ReadsWhere(read => one.NewestBefore(read) >= 0), one => one.ReadsWhere(read => one.NewestBefore(read) >= 0 || read.Output is not null),
            one => one.Reads.Any(read => one.NewestBefore(read) < 0) ? null : one.Reads),
        new("Your function skips or throws on reads that returned null. Null is the initial value, so it is "
            + "stale once any write has been acknowledged.",
            one => [.. one.Stale.Where(read => read.Output is not null)], one => one.Reads.Any(read => read.Output is null) ? null : one.Stale,
            one => one.AllReads.Any(read => read.Output is null) ? null : one.Stale, one => one.Stale.Any(read => read.Output is null) ? null : one.Stale),
        new("Your function treats every null result as stale. Null is valid until the first write is "
            + "acknowledged.",
            one => one.ReadsWhere(read => read.Output is null || one.PlaceOf(read) < one.NewestBefore(read))),
        new("Your function assumes that larger values are newer. Compare the positions of the writes in the "
            + "history instead.",
            [.. Greater((one, other) => string.CompareOrdinal((string?)one, (string?)other) < 0), .. Greater((one, other) => ToNumber(one) < ToNumber(other))]),
        new("Your function compares timestamps. Two events can happen in the same millisecond, so use "
            + "write.Precedes(read), which follows the order of events.",
            one => one.Older((write, read) => write.ReturnedAt < read.InvokedAt), one => one.Older((write, read) => write.ReturnedAt <= read.InvokedAt)),
        new("Your function compares reads with earlier reads. That detects a different anomaly. To find stale "
            + "reads, compare each read with the writes acknowledged before it started.",
            one => one.ReadsWhere(read => one.Reads.Any(before => before.Index < read.Index && before.Process == read.Process && one.PlaceOf(read) < one.PlaceOf(before))),
            one => one.ReadsWhere(read => one.Reads.Any(before => before.Index < read.Index && one.PlaceOf(read) < one.PlaceOf(before))),
            one => one.ReadsWhere(read => one.Reads.Any(before => before.Precedes(read) && one.PlaceOf(read) < one.PlaceOf(before)))),
    ];

    private static Mistake<RegisterCase, IReadOnlyList<Operation?>>[] WrongResults =>
    [
        new("Your function includes writes in its result. Return only the stale reads.")
            { OnlyWhere = attempt => attempt.Value?.Any(operation => operation?.Action == "write") == true },
        new("Your function includes reads that failed or have an unknown outcome. Their Output is "
            + "meaningless, so keep only those with Outcome.Ok.")
            { OnlyWhere = attempt => attempt.Value?.Where(read => read?.Outcome == Outcome.Ok).SequenceEqual(attempt.Right) == true },
        new("Your function returns a read once for each write it missed. Return each stale read only once.")
            { OnlyWhere = attempt => attempt.Value?.Distinct().SequenceEqual(attempt.Right) == true },
        new("Your function finds the right reads in the wrong order. Keep the order of history.Operations.")
            { OnlyWhere = Attempts.IsReordered },
        new("Your function finds only some of the stale reads. Compare your result with the expected one. "
            + "What is different about the reads you missed?")
            { OnlyWhere = attempt => attempt.Value?.All(attempt.Right.Contains) == true },
        new("Your function finds all the stale reads but also flags fresh ones. Look at the first extra read. "
            + "Was a newer write really acknowledged before it started?")
            { OnlyWhere = attempt => attempt.Value is { } found && attempt.Right.All(found.Contains) },
    ];

    /// <summary>Any greater value that was confirmed before makes a read stale, or only the newest.</summary>
    private static IEnumerable<Func<RegisterCase, IReadOnlyList<Operation?>>> Greater(Func<object?, object?, bool> isLess) =>
    [
        one => one.ReadsWhere(read => one.Writes.Exists(write => write.Precedes(read) && isLess(read.Output, write.Input))),
        one => one.ReadsWhere(read => one.NewestBefore(read) is >= 0 and var newest && isLess(read.Output, one.Writes[newest].Input)),
    ];

    private static int ToNumber(object? value) => value is string text ? int.Parse(text) : 0;
}
