namespace Fundamentals.Notebooks.Session;

/// <summary>
/// Keeps the thread pool going when tasks of a cell block all of its threads. The host needs it, too, for its sockets and for
/// the compiler, and .NET would add but one thread each half second.
/// </summary>
internal static class PoolWatch
{
    private const int FirstStep = 16;
    private const int Most = 4_000;

    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(200);
    private static int Installed;

    /// <summary>Starts to watch, once for the process.</summary>
    public static void Install()
    {
        if (Interlocked.Exchange(ref Installed, 1) == 0)
            new Thread(Watch) { IsBackground = true, Name = "pool watch" }.UnsafeStart();
    }

    private static void Watch()
    {
        ThreadPool.GetMinThreads(out var usual, out var ports);
        var (least, step, done) = (usual, FirstStep, 0L);
        while (true)
        {
            Thread.Sleep(Interval);
            var before = done;
            done = ThreadPool.CompletedWorkItemCount;
            // The host's own work goes on, slowly, while the rest blocks: some progress is none.
            if (ThreadPool.PendingWorkItemCount > 0 && done - before < ThreadPool.ThreadCount)
            {
                least = Math.Min(ThreadPool.ThreadCount + step, Most);
                step *= 2;
                ThreadPool.SetMinThreads(least, ports);
                continue;
            }

            // As long as threads are blocked, others are needed beside them.
            step = FirstStep;
            if (least > usual && ThreadPool.ThreadCount <= usual)
                ThreadPool.SetMinThreads(least = usual, ports);
        }
    }
}
