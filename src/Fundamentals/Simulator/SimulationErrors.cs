namespace Fundamentals.Simulator;

/// <summary>A simulation cannot go on. The message says why, and how to run the very same one again.</summary>
/// <param name="message">What is wrong and what to do.</param>
/// <param name="inner">What caused it, if another error did.</param>
public partial class SimulationException(string message, Exception? inner = null) : Exception(message, inner);

/// <summary>
/// Code of a client has left the simulation's thread, or waits for something that the simulation does not know; or code of
/// anybody blocks that thread. The message says how, and what to write instead; it names the usual causes where the runtime
/// does not let one see: behind Task.WhenAll, which forgets the tasks it was given, and behind awaiters of one's own.
/// </summary>
public sealed partial class LeftSimulationException : SimulationException
{
    internal const string UsualCauses =
        "The usual causes: Task.Run, Task.Yield, Task.Delay with a token or without the simulation as TimeProvider, Task.WhenEach, "
        + "ContinueWith, Channel, CancelAsync, a SemaphoreSlim that had to wait, and a TaskCompletionSource with RunContinuationsAsynchronously. Wait with client.Delay and client.Call, and combine with Task.WhenAll or Task.WhenAny.";

    /// <summary>Makes an error.</summary>
    /// <param name="message">What is wrong and what to do.</param>
    /// <param name="inner">What caused it, if another error did.</param>
    public LeftSimulationException(string message, Exception? inner = null)
        : base(message, inner)
    {
    }

    internal LeftSimulationException(string what, LeavingCause? cause)
        : base($"{what} {LeavingCause.Describe(cause)}") => (What, Cause) = (what, cause);

    /// <summary>Gets what is wrong, without its cause; null if the message says all there is to say.</summary>
    internal string? What { get; }

    /// <summary>Gets how the code left, as far as can be seen where the error was thrown.</summary>
    internal LeavingCause? Cause { get; }
}

/// <summary>
/// Somebody is still waiting, and nothing more will happen; or nothing more can, since the wait blocks the simulation's
/// thread. The message says who, and for what.
/// </summary>
/// <param name="message">Who waits for what.</param>
/// <param name="inner">What caused it, if another error did.</param>
public sealed partial class DeadlockException(string message, Exception? inner = null) : SimulationException(message, inner);
