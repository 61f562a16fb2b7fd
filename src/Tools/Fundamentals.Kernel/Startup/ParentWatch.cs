using System.Diagnostics;
using System.Runtime.InteropServices;

namespace Fundamentals.Kernel.Startup;

/// <summary>
/// Detects that the client that started the kernel has exited, so that the kernel doesn't outlive it. Jupyter sets
/// <c>JPY_PARENT_PID</c> to its process ID, or on Windows to a handle to its process that the kernel inherits.
/// </summary>
/// <remarks>
/// VS Code's Jupyter extension doesn't set the variable. On Windows, Node.js puts the processes that it starts in a job
/// object, which ends them when Node.js exits.
/// </remarks>
internal static class ParentWatch
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(500);

    private static Task Never => Task.Delay(Timeout.Infinite);

    /// <summary>Completes when the client has exited, and never if the variable doesn't identify a client.</summary>
    /// <param name="variable">The value of <c>JPY_PARENT_PID</c>.</param>
    public static Task WhenGoneAsync(string? variable) =>
        OperatingSystem.IsWindows() ? WatchHandleAsync(variable, GetProcessId) : WatchIdAsync(variable);

    /// <summary>Watches the process behind a Windows handle. Its ID can't be reused while the handle is open.</summary>
    /// <param name="variable">The handle, as a decimal number.</param>
    /// <param name="processIdOf">Returns the ID of a handle's process, or 0 if it isn't a process handle.</param>
    internal static Task WatchHandleAsync(string? variable, Func<nint, int> processIdOf) =>
        nint.TryParse(variable, out var handle) && processIdOf(handle) is not 0 and var pid
            ? PollAsync(() => Exists(pid))
            : Never;

    private static Task WatchIdAsync(string? variable)
    {
        if (!int.TryParse(variable, out var pid) || pid <= 1)
            return Never;
        // An orphan gets a new parent at once, even while the dead one is still in the process table. A kernel
        // started through a script is not the client's own child, and must look the process up.
        return GetParentId() == pid ? PollAsync(() => GetParentId() == pid) : PollAsync(() => Exists(pid));
    }

    private static async Task PollAsync(Func<bool> alive)
    {
        using var timer = new PeriodicTimer(Interval);
        while (alive())
            await timer.WaitForNextTickAsync();
    }

    private static bool Exists(int pid)
    {
        try
        {
            using var process = Process.GetProcessById(pid);
            return !process.HasExited;
        }
        catch (ArgumentException)
        {
            return false;
        }
    }

    [DllImport("libc", EntryPoint = "getppid")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int GetParentId();

    [DllImport("kernel32")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.System32)]
    private static extern int GetProcessId(nint process);
}
