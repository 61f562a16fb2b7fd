using System.Text;
using Fundamentals.Exercises.Checking;
using Fundamentals.Partitioning;

namespace Fundamentals.Exercises.Tests;

public sealed class ExerciseTests : IDisposable
{
    private readonly Folder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void Check_NullAnswer_Throws() =>
        Assert.Throws<ArgumentNullException>(() => Chapter10.HowMuchMoves.Check(null!, _folder.Options));

    [Fact]
    public void Check_EndlessLoopThatReadsNothing_IsStoppedAfterSomeWork()
    {
        using var released = new ManualResetEventSlim();
        var units = 0;

        var result = Chapter10.HowMuchMoves.Check(
            (_, _) =>
            {
                while (!released.IsSet)
                    Thread.SpinWait(100);
                return 0;
            },
            _folder.Options with { Thread = new AnswerThread(() => units++, maxWork: 20, maxWaits: int.MaxValue) });
        released.Set();

        Assert.Equal(20, units);
        Assert.Equal(CheckStatus.Wrong, result.Status);
        Assert.StartsWith("Your function did far more work than this case needs", result.Message);
        Assert.Equal(("nodes = 4, onRing = false", "no result: stopped while still running"), (result.Tried, result.Got));
    }

    [Fact]
    public void Check_MachineOfAnySpeed_GivesTheAnswerTheSameWork()
    {
        // The answer gets a unit of its work done for each that the check does, however long that takes.
        var units = 0;
        double Right(int nodes, bool onRing)
        {
            var done = Volatile.Read(ref units) + 5;
            while (nodes == 4 && Volatile.Read(ref units) < done)
                Thread.SpinWait(100);
            return (onRing ? 1 : nodes) / (nodes + 1.0);
        }

        CheckStatus With(TimeSpan unit, int maxWork)
        {
            void Work()
            {
                SpinWait.SpinUntil(() => false, unit);
                Interlocked.Increment(ref units);
            }

            return Chapter10.HowMuchMoves.Check(Right, _folder.Options with { Thread = new AnswerThread(Work, maxWork, maxWaits: int.MaxValue) }).Status;
        }

        Assert.Equal(CheckStatus.Solved, With(TimeSpan.Zero, maxWork: 50));
        Assert.Equal(CheckStatus.Solved, With(TimeSpan.FromMilliseconds(100), maxWork: 50));
        Assert.Equal(CheckStatus.Wrong, With(TimeSpan.Zero, maxWork: 4));
        Assert.Equal(CheckStatus.Wrong, With(TimeSpan.FromMilliseconds(100), maxWork: 4));
        Interlocked.Add(ref units, 5); // lets the last answer end
    }

    [Fact]
    public void Check_WaitsForEver_IsReportedAndEnded()
    {
        using var ended = new ManualResetEventSlim();

        var result = Chapter10.HowMuchMoves.Check(
            (_, _) =>
            {
                try
                {
                    Console.WriteLine("here I am");
                    new ManualResetEventSlim().Wait(CancellationToken.None);
                }
                finally
                {
                    ended.Set();
                }

                return 0;
            },
            _folder.Options with { Thread = new AnswerThread(() => { }, maxWork: int.MaxValue, maxWaits: 20) });

        Assert.StartsWith("Your function is blocked.", result.Message);
        Assert.Equal(("no result: stopped while blocked", "here I am"), (result.Got, result.Printed));
        Assert.True(ended.Wait(TimeSpan.FromSeconds(30), TestContext.Current.CancellationToken));
    }

    [Fact]
    public void Check_InterruptedWhileTheAnswerWaits_EndsWithoutAVerdict()
    {
        using var never = new ManualResetEventSlim();
        var options = _folder.Options with { Thread = new AnswerThread(() => { }, int.MaxValue, maxWaits: 2000) };
        Exception? thrown = null;
        Thread? reader = null;
        reader = new Thread(() => thrown = Record.Exception(() => Chapter10.HowMuchMoves.Check(Answer, options)));

        reader.Start();
        reader.Join();

        Assert.IsType<ThreadInterruptedException>(thrown);

        double Answer(int nodes, bool onRing)
        {
            reader!.Interrupt();
            never.Wait(CancellationToken.None);
            return 0;
        }
    }

    [Fact]
    public void Check_EndlessAfterAFailure_NamesTheFirstFailure()
    {
        var result = OwnerOnTheRing.Make().Check(
            (points, position) =>
            {
                while (position == 120)
                    position += (ulong)(points.Count - points.Count);
                return "?";
            },
            _folder.Options);

        Assert.Equal(("position = 160, points 100→a, 200→b, 300→c", "\"?\""), (result.Tried, result.Got));
        Assert.DoesNotContain("did not terminate", result.Message);
    }

    [Fact]
    public void Check_OnTheCallersThread_JudgesTheSame()
    {
        var here = Environment.CurrentManagedThreadId;
        var options = _folder.Options with { Thread = null };

        var right = Chapter10.HowMuchMoves.Check((nodes, onRing) => Environment.CurrentManagedThreadId == here ? (onRing ? 1 : nodes) / (nodes + 1.0) : 0, options);
        var throws = Chapter10.HowMuchMoves.Check((_, _) => throw new FormatException("hm"), options);
        var endless = OwnerOnTheRing.Make().Check(
            (points, _) =>
            {
                while (points.Count > 0)
                    here = Environment.CurrentManagedThreadId;
                return "?";
            },
            options);

        Assert.Equal(CheckStatus.Solved, right.Status);
        Assert.Equal("FormatException: hm", throws.Got);
        Assert.Equal("no result: stopped after reading its input 1,000,000 times", endless.Got);
    }

    [Fact]
    public void Keep_Disposed_KeepsNothingMore()
    {
        var printed = new StringBuilder();
        using (CheckConsole.Keep(printed))
            Console.Write("for the check");
        Console.Write("for the reader");

        Assert.Equal("for the check", CheckConsole.Read(printed));
    }

    [Fact]
    public void Check_EndlessLoopOverItsInput_IsReportedAtOnce()
    {
        var result = OwnerOnTheRing.Make().Check(
            (points, _) =>
            {
                for (var i = 0; ; i = (i + 1) % points.Count)
                {
                    if (points[i].Position > 1_000_000)
                        return points[i].Node;
                }
            },
            _folder.Options);

        Assert.Contains("did not terminate", result.Message);
        Assert.Equal("position = 160, points 100→a, 200→b, 300→c", result.Tried);
    }

    [Fact]
    public void Check_EndlessRecursionThatReadsItsInput_IsReported()
    {
        static string Owner(IReadOnlyList<RingPoint> points, ulong position) =>
            points[0].Position >= position ? points[0].Node : Owner(points, position) + string.Empty;

        var result = OwnerOnTheRing.Make().Check(Owner, _folder.Options);

        Assert.StartsWith("Your function recursed until it ran out of stack", result.Message);
        Assert.StartsWith("InsufficientExecutionStackException: ", result.Got);
    }

    [Fact]
    public void Console_OutsideACheck_KeepsTheLineEndingOfTheOriginal()
    {
        using var original = new StringWriter { NewLine = "|" };
        using var console = new CheckConsole.Writer(original);

        console.WriteLine("one");
        console.WriteLine(2);

        Assert.Equal("one|2|", original.ToString());
    }

    [Fact]
    public void Check_Prints_KeepsWhatTheCaseShownPrinted()
    {
        var result = OwnerOnTheRing.Make().Check(
            (points, position) =>
            {
                Console.WriteLine($"looking for {position}");
                Console.Write("among {0}", points.Count);
                return position == 120 ? "?" : points.FirstOrDefault(p => p.Position >= position, points[0]).Node;
            },
            _folder.Options);

        Assert.Equal("position = 120, points 100→a, 200→b, 300→c", result.Tried);
        Assert.Equal("looking for 120\namong 3", result.Printed);
        Assert.Contains("\n  printed:  looking for 120\n            among 3", result.ToString());
    }

    [Fact]
    public void Check_PrintsALot_IsCutOff()
    {
        var result = Chapter10.HowMuchMoves.Check(
            (_, _) =>
            {
                for (var i = 0; i < 10_000; i++)
                    Console.Write("more ");
                return -1;
            },
            _folder.Options);

        Assert.Equal(2001, result.Printed!.Length);
        Assert.EndsWith("more …", result.Printed);
    }

    [Fact]
    public void Check_SolvedAndPrints_ShowsNothingOfIt()
    {
        var result = Chapter10.HowMuchMoves.Check(
            (nodes, onRing) =>
            {
                Console.WriteLine("hello");
                return (onRing ? 1 : nodes) / (nodes + 1.0);
            },
            _folder.Options);

        Assert.Equal(CheckStatus.Solved, result.Status);
        Assert.Null(result.Printed);
    }

    [Fact]
    public void Check_SameAnswerTwice_GivesEqualResults()
    {
        CheckResult Check() => OwnerOnTheRing.Make().Check((points, _) => points[^1].Node, _folder.Options);

        Assert.Equal(Check(), Check());
    }
}
