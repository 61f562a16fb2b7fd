using System.Runtime.CompilerServices;

namespace Fundamentals.Exercises.Checking;

/// <summary>
/// Runs an answer on a thread of its own, for one case, and leaves it when it has worked or waited far more than any
/// answer needs.
/// </summary>
/// <remarks>
/// Seconds would say little: on a busy or slow machine a right answer takes many. What processor time another thread has
/// used .NET does not tell. So the thread that waits for the answer works, too, side by side with it, and by what it has
/// got done itself it knows what the answer could have done.
/// </remarks>
/// <param name="work">Does one unit of work.</param>
/// <param name="maxWork">How many units an answer is given for one case.</param>
/// <param name="maxWaits">How often an answer may be found waiting in one case, some 5 ms apart.</param>
internal sealed class AnswerThread(Action work, int maxWork, int maxWaits)
{
    /// <summary>Enough for any sensible recursion here, and so little that an endless one is over soon: unwinding it takes long.</summary>
    private const int StackBytes = 512 * 1024;

    /// <summary>A simulation often pauses this long for the compiler, the collector or a busy machine.</summary>
    private const int LooksBeforeWork = 100;

    private static readonly TimeSpan BetweenLooks = TimeSpan.FromMilliseconds(5);

    private static ulong Scratch = 1;

    /// <summary>
    /// Gets the one for learners. A unit takes a usual processor 5 ms, and most answers need less than one; nothing here is
    /// worth waiting for.
    /// </summary>
    public static AnswerThread Usual { get; } = new(Work, maxWork: 500, maxWaits: 1000);

    /// <summary>Runs it.</summary>
    /// <param name="ask">Asks the answer.</param>
    /// <param name="input">Is told to stop the answer, if it is left.</param>
    /// <param name="progress">Counts the events of a long simulation. The limits then apply to each event.</param>
    /// <returns>What it threw, a <see cref="StoppedException"/> if it was left, or null.</returns>
    public Exception? Run(Action ask, Input input, Func<long>? progress = null)
    {
        Exception? failure = null;
        void Ask()
        {
            // Nothing may escape from a thread: it would end the process.
            try
            {
                ask();
            }
            catch (Exception exception)
            {
                failure = exception;
            }
        }

        var thread = new Thread(Ask, StackBytes) { IsBackground = true, Name = "exercise check" };
        thread.Start();
        try
        {
            return Accompany(thread, progress) is { } reason ? new StoppedException(reason) : failure;
        }
        finally
        {
            // Also where the reader interrupts the check. Whatever looks at its input stops from here on, and the interrupt
            // ends waits. A loop that does neither ends where the notebook's host has loops listen for interrupts, as this
            // course's does between cells; elsewhere it goes on. To abort it could end the process, and at a lower priority
            // it would hold up every collection of garbage, which has to wait for it.
            if (thread.IsAlive)
            {
                input.Stop();
                thread.Interrupt();
            }
        }
    }

    private StopReason? Accompany(Thread thread, Func<long>? progress)
    {
        var worked = 0;
        var waited = 0;
        var stalled = 0;
        var events = 0L;
        while (!thread.Join(BetweenLooks))
        {
            Thread.Sleep(0); // Lets in the reader's interrupt, which Join ignores.
            if (progress?.Invoke() is { } current && current != events)
            {
                worked = waited = stalled = 0;
                events = current;
                continue;
            }

            if ((thread.ThreadState & ThreadState.WaitSleepJoin) != ThreadState.Running)
            {
                if (++waited == maxWaits)
                    return StopReason.Waiting;
                continue;
            }

            stalled++;
            if (progress is not null && stalled <= LooksBeforeWork)
                continue;
            work();
            if (++worked == maxWork)
                return StopReason.Work;
        }

        return null;
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static void Work()
    {
        var number = Scratch;
        for (var i = 0; i < 2_500_000; i++)
        {
            number ^= number << 13;
            number ^= number >> 7;
            number ^= number << 17;
        }

        Scratch = number; // or the loop might be left out
    }
}
