using Fundamentals.Checkers;
using Fundamentals.Histories;

namespace Fundamentals.Exercises.Tests.Cap;

public sealed class StaleReadsTests() : AnswerTests<Func<History, IEnumerable<Operation>>>(Chapter02.StaleReads, cases: 23)
{
    protected override Answers RightAnswers =>
    [
        history => OkReads(history).Where(read => Returned(history, read) < Acknowledged(history, read)),
        history => Staleness.Of(history).Where(read => read.VersionsBehind > 0).Select(read => read.Read),
        history => OkReads(history).Where(read =>
        {
            var source = Writes(history).Find(write => Equals(write.Input, read.Output));
            return Writes(history).Exists(write => write.Precedes(read) && (source is null || source.Precedes(write)));
        }),
    ];

    protected override Answers Stubs => [history => history.Operations.Select(read => read.Action == "read" ? throw new NotSolvedException() : read)];

    protected override Replies WrongAnswers =>
    [
        ("flags reads that overlap a write", history => Compared(history, (write, read) => write.Invoke < read.Invoke)),
        ("flags reads that overlap a write", history => Compared(history, (write, read) => write.InvokedAt <= read.InvokedAt)),
        ("flags reads that overlap a write", history => OkReads(history).Where(read =>
            !Equals(read.Output, Writes(history).FindLast(write => write.Invoke < read.Invoke)?.Input))),
        ("compares against the end of the read", history => Compared(history, (write, read) => write.Return < read.Return)),
        ("compares against the end of the read", history => Compared(history, (write, read) => write.Invoke < read.Return)),
        ("compares against the end of the read", history => Compared(history, (write, read) => write.ReturnedAt < read.ReturnedAt)),
        ("compares every read with the last write in the history", history => OkReads(history).Where(read => !Equals(read.Output, Writes(history)[^1].Input))),
        ("flags reads that returned an in-flight write", history => OkReads(history).Where(read =>
            !Equals(read.Output, Writes(history).FindLast(write => write.Precedes(read))?.Input))),
        ("flags reads that returned an in-flight write", history => OkReads(history).Where(read =>
            Writes(history).FindLast(write => write.Precedes(read)) is { } newest && !Equals(read.Output, newest.Input))),
        ("compare with <", history => OkReads(history).Where(read => Returned(history, read) <= Acknowledged(history, read))),
        ("flags a read if any earlier write has a different value", history => OkReads(history).Where(read =>
            Writes(history).Exists(write => write.Precedes(read) && !Equals(write.Input, read.Output)))),
        ("== compares references", history => OkReads(history).Where(read =>
            Writes(history).FindIndex(write => write.Input == read.Output) < Acknowledged(history, read))),
        ("== compares references", history => OkReads(history).Where(read =>
            read.Output != Writes(history).FindLast(write => write.Precedes(read))?.Input)),
        ("== compares references", history => OkReads(history).Where(read =>
            read.Output != Writes(history).Last(write => write.Precedes(read)).Input)),
        ("== compares references", history => OkReads(history).Where(read =>
            Writes(history).FindIndex(write => write.Input == read.Output) is >= 0 and var returned && returned < Acknowledged(history, read))),
        ("skips or throws on reads that returned null", history => OkReads(history).Where(read =>
            Returned(history, read) is >= 0 and var returned && returned < Acknowledged(history, read))),
        ("skips or throws on reads that returned null", history => OkReads(history).Where(read =>
            Writes(history).First(write => Equals(write.Input, read.Output)).Index < Writes(history).FindLast(write => write.Precedes(read))?.Index)),
        ("skips or throws on reads that returned null", history => OkReads(history).Where(read =>
            Acknowledged(history, read) >= 0
            && Writes(history).First(write => Equals(write.Input, read.Output)).Index < Writes(history)[Acknowledged(history, read)].Index)),
        ("treats every null result as stale", history => OkReads(history).Where(read =>
            read.Output is null || Returned(history, read) < Acknowledged(history, read))),
        ("assumes that larger values are newer", history => OkReads(history).Where(read =>
            Writes(history).Exists(write => write.Precedes(read) && string.CompareOrdinal((string?)read.Output, (string?)write.Input) < 0))),
        ("assumes that larger values are newer", history => OkReads(history).Where(read =>
            Writes(history).Exists(write => write.Precedes(read) && Convert.ToInt32(read.Output) < Convert.ToInt32(write.Input)))),
        ("assumes that larger values are newer", history => OkReads(history).Where(read =>
            Writes(history).FindLast(write => write.Precedes(read)) is { } newest && Convert.ToInt32(read.Output) < Convert.ToInt32(newest.Input))),
        ("compares times", history => Compared(history, (write, read) => write.ReturnedAt < read.InvokedAt)),
        ("compares times", history => Compared(history, (write, read) => write.ReturnedAt <= read.InvokedAt)),
        ("compares reads with earlier reads", history => OkReads(history).Where(read => OkReads(history).Any(before =>
            before.Index < read.Index && before.Process == read.Process && Returned(history, read) < Returned(history, before)))),
        ("compares reads with earlier reads", history => OkReads(history).Where(read => OkReads(history).Any(before =>
            before.Precedes(read) && Returned(history, read) < Returned(history, before)))),
        ("once for each write it missed", history => Staleness.Of(history).SelectMany(read => read.Missed.Select(_ => read.Read))),
        ("includes writes in its result", history => Staleness.Of(history).SelectMany(read => read.Missed).Distinct()),
        ("finds the right reads in the wrong order", history => OkReads(history).Where(read => Returned(history, read) < Acknowledged(history, read)).OrderBy(read => read.Return)),
        ("calls Precedes backward", history => Compared(history, (write, read) => read.Precedes(write))),
        ("calls Precedes backward", history => OkReads(history).Where(read => Writes(history).Exists(read.Precedes))),
        ("returns the fresh reads", history => OkReads(history).Where(read => Returned(history, read) >= Acknowledged(history, read))),
        ("returns every read", OkReads),
        ("returns every read", history => history.Operations.Where(operation => operation.Action == "read")),
        ("finds no stale read", _ => []),
        ("These are not the reads", history => OkReads(history).Where(read => read.Index % 2 == 0)),
        ("returned null", _ => null!),
        ("keep only those with Outcome.Ok", history => Stale(history, _ => true)),
        ("keep only those with Outcome.Ok", history => Stale(history, read => read.Outcome != Outcome.Failed)),
        ("keep only those with Outcome.Ok", history => Stale(history, read => read.Outcome != Outcome.Unknown)),
        ("finds only some of the stale reads", history => Stale(history, read => read.Outcome == Outcome.Ok).DistinctBy(read => read.Process)),
        ("finds only some of the stale reads", history => OkReads(history).Where(read => Returned(history, read) < Acknowledged(history, read) - 1)),
        ("finds all the stale reads but also flags fresh ones", history => OkReads(history).Where(read => read.Index % 3 == 0 || Stale(history, _ => true).Contains(read))),
        ("  got:      [null]", _ => [null!]),
        ("These are not the reads", history => Enumerable.Repeat(history.Operations[0], int.MaxValue)),
    ];

    [Fact]
    public void Check_Wrong_ShowsTheHistory()
    {
        var result = Check(_ => []);

        Assert.Equal(
            """
            a history of 5 operations, where the last write follows all reads:
            writer: write x "1", 0 to 10 ms (events 0 and 1)
            writer: write x "2", 20 to 30 ms (events 2 and 3)
            ann: read x → "1", 40 to 50 ms (events 4 and 5)
            bob: read x → "2", 60 to 70 ms (events 6 and 7)
            writer: write x "3", 80 to 90 ms (events 8 and 9)
            """,
            result.Tried);
        Assert.Equal("[ann: read x → \"1\" (event 4)]", result.Expected);
        Assert.Equal("none: []", result.Got);
    }

    private static List<Operation> Writes(History history) => [.. history.Operations.Where(operation => operation.Action == "write")];

    private static IEnumerable<Operation> OkReads(History history) =>
        history.Operations.Where(operation => operation.Action == "read" && operation.Outcome == Outcome.Ok);

    private static IEnumerable<Operation> Stale(History history, Func<Operation, bool> isKept) =>
        history.Operations.Where(read => read.Action == "read" && isKept(read) && Returned(history, read) < Acknowledged(history, read));

    private static int Returned(History history, Operation read) => Writes(history).FindIndex(write => Equals(write.Input, read.Output));

    private static int Acknowledged(History history, Operation read) => Writes(history).FindLastIndex(write => write.Precedes(read));

    private static IEnumerable<Operation> Compared(History history, Func<Operation, Operation, bool> isBefore) =>
        OkReads(history).Where(read => Returned(history, read) < Writes(history).FindLastIndex(write => isBefore(write, read)));
}
