using Fundamentals.Exercises.Checking;
using Fundamentals.Histories;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises;

/// <summary>Exercise 4.3: which reads break monotonic reads.</summary>
internal static class BackInTime
{
    public static Exercise<Func<History, IEnumerable<Operation>>, SessionCase, IReadOnlyList<Operation?>> Make() => new(
        "4.3",
        "A monotonic reads checker",
        nudge: "Suppose that one client reads versions 3, 1, 2, 3 of a key. Which of those reads are older than "
            + "something the client has already seen?",
        idea: "Track the highest version read so far for each client and key, counting null as 0. A read below that "
            + "version is a violation. Any other read becomes the new highest version.",
        nearly: "var seen = new Dictionary<(string, string?), long>(); for each read: var version = (long?)read.Output ?? 0; var highest = seen.GetValueOrDefault((read.Process, read.Key)); if (version < highest) yield return read; else seen[(read.Process, read.Key)] = version;")
    {
        Cases = SessionCase.All(),
        Ask = (answer, one, _) => answer(one.History).Listed(),
        Right = one => one.Solution,
        Write = reads => Excerpt.Of(reads, read => $"operation {read.Index}"),
        WhenSolved = "Your checker looks only at the history, so it works for any store that numbers its versions.",
        WhenWrong = "Return every read that saw an older version than an earlier read of the same key by the same "
            + "client, in history order.",
        Mistakes =
        [
            new("Your function finds nothing in any history. Check that it saves the highest version that each "
                + "client has read, and that it compares numbers: (long?)read.Output ?? 0.",
                _ => []),
            new("Your function returns every read of null. A null is a violation only if the same client has already "
                + "read a version of that key.",
                one => [.. one.Reads.Where(read => read.Output is null)]),
            new("Your function returns every read. Return only reads that saw an older version than an earlier read of "
                + "the same key by the same client.",
                one => one.Reads),
            new("Your function misses reads of null. Here null is older than every version, but in C# null < 3 is "
                + "false. Use (long?)read.Output ?? 0.",
                one => [.. one.Solution.Where(read => read.Output is not null)]),
            new("Your function compares each read only with the previous one. In the sequence 3, 1, 2, the read of 2 "
                + "is also a violation, so compare with the highest so far.",
                one => [.. one.Reads.Where(read => one.Reads.LastOrDefault(earlier => earlier.Index < read.Index && SessionCase.ShareProcessAndKey(read, earlier)) is { } last && SessionCase.VersionOf(read) < SessionCase.VersionOf(last))]),
            new("Your function compares reads of different processes. Monotonic reads applies to each client "
                + "separately, so one client is allowed to lag behind another.",
                one => one.Older((read, earlier) => read.Key == earlier.Key)),
            new("Your function compares versions of different keys. Each key has its own version numbers.",
                one => one.Older((read, earlier) => read.Process == earlier.Process), one => one.Older((_, _) => true)),
            new("Your function flags a client that reads the same version again. Only a strictly older version is a "
                + "violation.",
                one => one.Older(SessionCase.ShareProcessAndKey, isBack: (now, then) => now <= then)),
            new("Your function also compares reads with the client's own writes. That checks a different guarantee, "
                + "read-your-writes. Compare reads only with earlier reads.",
                one => one.Older(SessionCase.ShareProcessAndKey, withWrites: true)),
            new("Your function flags every read that missed the latest write. Stale reads are allowed, as long as the "
                + "client hasn't already read a newer version.",
                one => one.Older((read, earlier) => read.Key == earlier.Key && earlier.Action == "write", withWrites: true)),
            new("Your function compares reads with the client's own writes. That checks a different guarantee, "
                + "read-your-writes. Compare reads only with earlier reads.",
                one => one.Older((read, earlier) => SessionCase.ShareProcessAndKey(read, earlier) && earlier.Action == "write", withWrites: true)),
            new("Your function compares versions as strings, where \"10\" sorts before \"9\". Compare numbers: "
                + "(long?)read.Output ?? 0.",
                one => one.Older(SessionCase.ShareProcessAndKey, isBack: (now, then) => string.CompareOrdinal(TextOf(now), TextOf(then)) < 0)),
            new("Your function returns the read that saw the newer version. Return the later read, which saw the older "
                + "version.",
                one => [.. one.Reads.Where(earlier => one.Reads.Any(read => earlier.Index < read.Index && SessionCase.ShareProcessAndKey(read, earlier) && SessionCase.VersionOf(read) < SessionCase.VersionOf(earlier)))]),
            new("Your function returns only the first violation for a client and key. Return all of them.",
                one => [.. one.Solution.DistinctBy(read => (read.Process, read.Key))], one => [.. one.Solution.Take(1)]),
            new("Your function returns writes, too. Filter on Action == \"read\" before you compare.")
                { When = attempts => attempts.Any(attempt => attempt.Value?.Any(operation => operation is { Action: not "read" }) == true) },
            new("Your function finds the right reads but returns some of them more than once. Return each read once.")
                { OnlyWhere = attempt => attempt.Value?.Distinct().SequenceEqual(attempt.Right) == true },
            new("Your function returns the right reads in the wrong order. Keep the order of history.Operations.")
                { OnlyWhere = Attempts.IsReordered },
        ],
    };

    private static string TextOf(long version) => version == 0 ? string.Empty : $"{version}";
}

/// <summary>A history of numbered versions to find the reads of that go back in time.</summary>
internal sealed class SessionCase(string name, IEnumerable<Operation> operations)
{
    public History History { get; } = History.Of(operations);

    public IReadOnlyList<Operation> Reads => [.. History.Operations.Where(operation => operation.Action == "read")];

    public IReadOnlyList<Operation> Solution => Older(ShareProcessAndKey);

    public static bool ShareProcessAndKey(Operation read, Operation earlier) => read.Process == earlier.Process && read.Key == earlier.Key;

    /// <summary>The version that an operation wrote or read; 0 for null.</summary>
    public static long VersionOf(Operation operation) => (long?)(operation.Action == "read" ? operation.Output : operation.Input) ?? 0;

    /// <summary>The reads that are older than some earlier operation of those that are compared.</summary>
    public IReadOnlyList<Operation> Older(Func<Operation, Operation, bool> isCompared, bool withWrites = false, Func<long, long, bool>? isBack = null) =>
    [
        .. Reads.Where(read => History.Operations.Any(earlier => earlier.Index < read.Index
            && (withWrites || earlier.Action == "read")
            && isCompared(read, earlier)
            && (isBack ?? ((now, then) => now < then))(VersionOf(read), VersionOf(earlier)))),
    ];

    public static IEnumerable<SessionCase> All()
    {
        yield return Of("a value disappears", "w ann x 1", "r bob x 1", "r bob x 0");
        yield return Of("forward only", "w ann x 1", "r bob x 0", "r bob x 1", "r bob x 1", "w ann x 2", "r bob x 2");
        yield return Of("two readers", "w ann x 1", "w ann x 2", "r bob x 2", "r eve x 1", "r bob x 2", "r eve x 2");
        yield return Of("two keys", "w ann x 1", "w ann x 2", "w dan y 1", "r bob x 2", "r bob y 1", "r bob x 2");
        yield return Of("back, then partly forward", "w ann x 1", "w ann x 2", "w ann x 3", "r bob x 3", "r bob x 1", "r bob x 2", "r bob x 3");
        yield return Of("the writer reads", "w ann x 1", "w ann x 2", "r ann x 1", "r ann x 2", "r ann x 0");
        yield return Of("ten versions", [.. Enumerable.Range(1, 10).Select(version => $"w ann x {version}"), "r bob x 9", "r bob x 10", "r bob x 9"]);
        for (ulong seed = 1; seed <= 25; seed++)
            yield return Drawn(seed);
    }

    public override string ToString() => Excerpt.Of(History, name, operation => $"{operation}", shown: 16);

    private static SessionCase Of(string name, params string[] steps) => new(name, steps.Select((step, i) =>
    {
        var words = step.Split(' ');
        return Make(words[1], words[2], words[0] == "w", long.Parse(words[3]), i);
    }));

    private static SessionCase Drawn(ulong seed)
    {
        var random = new RandomStream(seed, "session");
        var newest = new Dictionary<string, long> { ["x"] = 0, ["y"] = 0 };
        var operations = new List<Operation>();
        for (var i = 0; i < 30; i++)
        {
            var key = random.Pick(["x", "y"]);
            var writes = random.Chance(0.3);
            var version = writes ? ++newest[key] : Math.Max(0, newest[key] - random.Next(3));
            operations.Add(Make(writes ? (key == "x" ? "ann" : "dan") : random.Pick(["ann", "bob", "eve"]), key, writes, version, i));
        }

        return new SessionCase($"generated from seed {seed}", operations);
    }

    private static Operation Make(string process, string key, bool writes, long version, int at) => writes
        ? Operation.Write(process, key, version, 10 * at, (10 * at) + 5)
        : Operation.Read(process, key, version == 0 ? null : version, 10 * at, (10 * at) + 5);
}
