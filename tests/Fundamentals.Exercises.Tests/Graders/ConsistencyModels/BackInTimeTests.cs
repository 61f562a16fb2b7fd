using Fundamentals.Histories;

namespace Fundamentals.Exercises.Tests.ConsistencyModels;

public sealed class BackInTimeTests() : AnswerTests<Func<History, IEnumerable<Operation>>>(Chapter04.MonotonicReads, cases: 32)
{
    protected override Answers RightAnswers =>
    [
        BackInTime,
        history => Compared(history, (read, earlier) => Version(read) < Version(earlier)),
    ];

    protected override Replies WrongAnswers =>
    [
        ("finds nothing", _ => []),
        ("returns every read of null", history => Reads(history).Where(read => read.Output is null)),
        ("returns every read.", Reads),
        ("null is older than every version", history => Compared(history, (read, earlier) => (long?)read.Output < (long?)earlier.Output)),
        ("the highest so far", history => Reads(history).Where(read => Reads(history).LastOrDefault(earlier => earlier.Index < read.Index && Same(read, earlier)) is { } last && Version(read) < Version(last))),
        ("reads of different processes", history => Reads(history).Where(read => Reads(history).Any(earlier => earlier.Index < read.Index && read.Key == earlier.Key && Version(read) < Version(earlier)))),
        ("versions of different keys", history => Reads(history).Where(read => Reads(history).Any(earlier => earlier.Index < read.Index && read.Process == earlier.Process && Version(read) < Version(earlier)))),
        ("the same version again", history => Compared(history, (read, earlier) => Version(read) <= Version(earlier))),
        ("read-your-writes", history => Reads(history).Where(read => history.Operations.Any(earlier => earlier.Index < read.Index && Same(read, earlier) && Version(read) < Version(earlier)))),
        ("Stale reads are allowed", history => Reads(history).Where(read => history.Operations.Any(write => write.Action == "write" && write.Index < read.Index && write.Key == read.Key && Version(read) < Version(write)))),
        ("in the wrong order", history => Compared(history, (read, earlier) => Version(read) < Version(earlier)).Reverse()),
        ("more than once", history => Compared(history, (read, earlier) => Version(read) < Version(earlier)).SelectMany(read => new[] { read, read })),
        ("only with earlier reads", history => Reads(history).Where(read => history.Operations.Any(write => write.Action == "write" && write.Index < read.Index && Same(read, write) && Version(read) < Version(write)))),
        ("as strings", history => Compared(history, (read, earlier) => string.CompareOrdinal($"{read.Output}", $"{earlier.Output}") < 0)),
        ("the read that saw the newer version", history => Reads(history).Where(earlier => Reads(history).Any(read => earlier.Index < read.Index && Same(read, earlier) && Version(read) < Version(earlier)))),
        ("only the first violation", history => Compared(history, (read, earlier) => Version(read) < Version(earlier)).DistinctBy(read => (read.Process, read.Key))),
        ("only the first violation", history => Compared(history, (read, earlier) => Version(read) < Version(earlier)).Take(1)),
        ("returns writes, too", history => history.Operations.Where(one => history.Operations.Any(earlier => earlier.Index < one.Index && Same(one, earlier) && Version(one) < Version(earlier))).Concat(history.Operations.Take(1))),
        ("threw InvalidCastException", history => Reads(history).Where(read => (int)read.Output! < 0)),
    ];

    private static IEnumerable<Operation> Reads(History history) => history.Operations.Where(operation => operation.Action == "read");

    private static long Version(Operation operation) => (long?)(operation.Action == "read" ? operation.Output : operation.Input) ?? 0;

    private static bool Same(Operation read, Operation earlier) => read.Process == earlier.Process && read.Key == earlier.Key;

    private static IEnumerable<Operation> Compared(History history, Func<Operation, Operation, bool> isBack) =>
        Reads(history).Where(read => Reads(history).Any(earlier => earlier.Index < read.Index && Same(read, earlier) && isBack(read, earlier)));

    private static IEnumerable<Operation> BackInTime(History history)
    {
        var seen = new Dictionary<(string, string?), long>();
        foreach (var read in Reads(history))
        {
            if (Version(read) < seen.GetValueOrDefault((read.Process, read.Key)))
                yield return read;
            else
                seen[(read.Process, read.Key)] = Version(read);
        }
    }
}
