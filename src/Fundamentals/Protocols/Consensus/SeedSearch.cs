using System.Runtime.ExceptionServices;

namespace Fundamentals.Consensus;

/// <summary>Finds the lowest seed for which a test fails, with the same outcome on any number of threads.</summary>
/// <remarks>
/// Threads take seeds in ascending order, and a failure counts only once every lower seed has passed. Whatever a
/// higher seed does is ignored, even if it throws or never ends, because a sequential search wouldn't have reached it.
/// </remarks>
internal sealed class SeedSearch
{
    private readonly Func<int, bool> _fails;
    private readonly object _gate = new();
    private readonly List<int> _running = [];
    private int _next;
    private int _end; // the lowest seed that has failed so far, or the number of seeds
    private ExceptionDispatchInfo? _error;
    private volatile bool _isOver;

    private SeedSearch(int seeds, Func<int, bool> fails) => (_end, _fails) = (seeds, fails);

    private bool IsDecided => _next >= _end && _running.TrueForAll(seed => seed > _end);

    /// <summary>Returns the first failing seed, or null. If that seed's test threw, rethrows the exception.</summary>
    /// <param name="seeds">How many seeds to try, starting at 0.</param>
    /// <param name="threads">How many seeds to try at once. A browser has only one thread.</param>
    /// <param name="fails">Runs the test with a seed.</param>
    public static int? FindFirst(int seeds, int threads, Func<int, bool> fails)
    {
        if (threads > 1 && seeds > 1 && !OperatingSystem.IsBrowser())
        {
            var end = new SeedSearch(seeds, fails).Run(Math.Min(threads, seeds));
            return end < seeds ? end : null;
        }

        for (var seed = 0; seed < seeds; seed++)
        {
            if (fails(seed))
                return seed;
        }

        return null;
    }

    // The calling thread only waits, so it can always be interrupted. The workers aren't pool threads, because they
    // get interrupted in turn, and a pending interrupt would hit the pool's next job.
    private int Run(int threads)
    {
        var workers = Enumerable.Range(0, threads)
            .Select(_ => new Thread(Work) { IsBackground = true, Name = "Seed search" })
            .ToList();
        try
        {
            workers.ForEach(worker => worker.Start());
            lock (_gate)
            {
                while (!IsDecided)
                    Monitor.Wait(_gate);
            }
        }
        finally
        {
            _isOver = true;
            workers.ForEach(worker => worker.Interrupt());
        }

        _error?.Throw();
        return _end;
    }

    private void Work()
    {
        try
        {
            while (TakeSeed() is { } seed)
                Test(seed);
        }
        catch (ThreadInterruptedException)
        {
            // The search ended while this thread was waiting for the lock.
        }
    }

    private int? TakeSeed()
    {
        lock (_gate)
        {
            if (_isOver || _next >= _end)
                return null;
            _running.Add(_next);
            return _next++;
        }
    }

    private void Test(int seed)
    {
        bool failed;
        ExceptionDispatchInfo? error = null;
        try
        {
            failed = _fails(seed);
        }
        catch (Exception exception)
        {
            (failed, error) = (true, ExceptionDispatchInfo.Capture(exception));
        }

        lock (_gate)
        {
            _running.Remove(seed);
            if (failed && seed < _end)
                (_end, _error) = (seed, error);
            if (IsDecided)
                Monitor.Pulse(_gate);
        }
    }
}
