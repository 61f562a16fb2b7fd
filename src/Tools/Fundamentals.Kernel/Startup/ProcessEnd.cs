using System.Diagnostics;

namespace Fundamentals.Kernel.Startup;

/// <summary>Sees to it that a kernel that is to end does, whatever the cells have left behind.</summary>
internal static class ProcessEnd
{
    // A machine with other work to do may need seconds for an orderly end.
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(10);

    /// <summary>Kills this process unless it ends by itself in time; handlers of a cell for the process's exit may hang.</summary>
    public static void Schedule() => new Thread(Kill) { IsBackground = true, Name = "process end" }.Start();

    private static void Kill()
    {
        Thread.Sleep(Limit);
        using var self = Process.GetCurrentProcess();
        self.Kill();
    }
}
