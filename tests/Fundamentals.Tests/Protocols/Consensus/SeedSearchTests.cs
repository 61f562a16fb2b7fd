using System.Collections.Concurrent;
using Fundamentals.Consensus;

namespace Fundamentals.Tests.Consensus;

/// <summary>Each test forces one order of the threads, by making a seed wait for another.</summary>
public sealed class SeedSearchTests
{
    // Only a broken search waits this long. It then fails instead of hanging.
    private static readonly TimeSpan Forever = TimeSpan.FromMinutes(2);

    [Theory]
    [InlineData(0, 2)]
    [InlineData(1, 2)]
    [InlineData(3, 8)]
    [InlineData(200, 1)]
    [InlineData(200, 4)]
    public void FindFirst_NothingFails_TriesEverySeedOnce(int seeds, int threads)
    {
        var tried = new ConcurrentQueue<int>();

        var first = SeedSearch.FindFirst(seeds, threads, seed =>
        {
            tried.Enqueue(seed);
            return false;
        });

        Assert.Null(first);
        Assert.Equal(Enumerable.Range(0, seeds), tried.Order());
    }

    [Theory]
    [InlineData(0)]
    [InlineData(57)]
    [InlineData(99)]
    public void FindFirst_ManySeedsFail_ReturnsTheLowest(int lowest) =>
        Assert.Equal(lowest, SeedSearch.FindFirst(seeds: 100, threads: 4, seed => seed >= lowest));

    [Fact]
    public void FindFirst_OneThread_StaysOnTheCallingThread()
    {
        var caller = Thread.CurrentThread;

        Assert.Null(SeedSearch.FindFirst(seeds: 5, threads: 1, _ => Thread.CurrentThread != caller));
    }

    [Theory]
    [InlineData("fails", "fails", "seed 0")]
    [InlineData("fails", "throws", "seed 0")]
    [InlineData("throws", "fails", "exception 0")]
    [InlineData("throws", "throws", "exception 0")]
    [InlineData("passes", "fails", "seed 1")]
    [InlineData("passes", "throws", "exception 1")]
    public void FindFirst_HigherSeedEndsFirst_ActsLikeASequentialSearch(string seed0, string seed1, string expected)
    {
        var higherThread = new TaskCompletionSource<Thread>();
        string outcome;
        try
        {
            outcome = $"seed {SeedSearch.FindFirst(seeds: 10, threads: 2, Fails)}";
        }
        catch (FormatException exception)
        {
            outcome = exception.Message;
        }

        Assert.Equal(expected, outcome);

        bool Fails(int seed)
        {
            // A thread ends once it has reported a failure, because no higher seed matters after that.
            if (seed == 0)
                Assert.True(Await(higherThread).Join(Forever));
            else
                higherThread.SetResult(Thread.CurrentThread);
            var behavior = seed == 0 ? seed0 : seed1;
            return behavior == "throws" ? throw new FormatException($"exception {seed}") : behavior == "fails";
        }
    }

    [Fact]
    public void FindFirst_HigherSeedNeverEnds_ReturnsAndInterruptsIt()
    {
        var stuckThread = new TaskCompletionSource<Thread>();
        var wasInterrupted = false;

        var first = SeedSearch.FindFirst(seeds: 10, threads: 2, seed =>
        {
            if (seed == 0)
                return Await(stuckThread).IsAlive;
            wasInterrupted = BlockUntilInterrupted(() => stuckThread.SetResult(Thread.CurrentThread));
            return true;
        });

        Assert.Equal(0, first);
        Assert.True(Await(stuckThread).Join(Forever));
        Assert.True(wasInterrupted);
    }

    [Fact]
    public void FindFirst_CallerIsInterrupted_ThrowsAndStopsEveryThread()
    {
        TaskCompletionSource<Thread>[] workers = [new(), new()];
        var (started, interrupted) = (0, 0);
        Exception? thrown = null;
        var caller = new Thread(() => thrown = Record.Exception(() => SeedSearch.FindFirst(10, threads: 2, Fails)));

        caller.Start();
        Array.ForEach(workers, worker => Await(worker));
        caller.Interrupt();

        Assert.True(caller.Join(Forever));
        Assert.All(workers, worker => Assert.True(Await(worker).Join(Forever)));
        Assert.IsType<ThreadInterruptedException>(thrown);
        Assert.Equal((2, 2), (started, interrupted));

        bool Fails(int seed)
        {
            Interlocked.Increment(ref started);
            if (BlockUntilInterrupted(() => workers[seed].SetResult(Thread.CurrentThread)))
                Interlocked.Increment(ref interrupted);
            return false;
        }
    }

    private static Thread Await(TaskCompletionSource<Thread> source) =>
        source.Task.Wait(Forever) ? source.Task.Result : throw new TimeoutException("The other seed never started.");

    private static bool BlockUntilInterrupted(Action announce)
    {
        try
        {
            using var never = new ManualResetEventSlim();
            announce();
            never.Wait(Forever);
            return false;
        }
        catch (ThreadInterruptedException)
        {
            return true;
        }
    }
}
