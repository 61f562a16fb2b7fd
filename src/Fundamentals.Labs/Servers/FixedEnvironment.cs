using System.Diagnostics;
using System.Runtime.InteropServices;

namespace Fundamentals.Labs;

/// <summary>
/// The environment of a lab's servers and their tools. They would otherwise obey variables that the reader has
/// set for other work, such as <c>PGSSLMODE</c>, <c>ETCD_NAME</c> or <c>JAVA_TOOL_OPTIONS</c>.
/// </summary>
internal static class FixedEnvironment
{
    // A program may need these to run on this machine at all.
    private static readonly string[] Inherited =
        ["PATH", "HOME", "TMPDIR", "LD_LIBRARY_PATH", "DOTNET_SYSTEM_GLOBALIZATION_INVARIANT"];

    /// <summary>Replaces the variables that a process would inherit.</summary>
    public static void ApplyTo(ProcessStartInfo start)
    {
        foreach (var name in start.Environment.Keys.Except(Inherited).ToList())
            start.Environment.Remove(name);

        // Redis exits if its locale isn't installed, and PostgreSQL on macOS exits if it has none.
        // On Linux, Java needs UTF-8 to open a path that isn't ASCII.
        start.Environment["LC_ALL"] = OperatingSystem.IsLinux() ? "C.UTF-8" : "C";

        // etcd 3.4 needs this on arm64. Elsewhere it logs a warning, which would look like a failed start's reason.
        if (RuntimeInformation.OSArchitecture == Architecture.Arm64)
            start.Environment["ETCD_UNSUPPORTED_ARCH"] = "arm64";
    }

    /// <summary>Starts a tool in this environment, with its output and errors redirected.</summary>
    public static Process StartTool(string file, params string[] arguments)
    {
        var start = new ProcessStartInfo(file, arguments)
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            UseShellExecute = false,
            WorkingDirectory = "/",
        };
        ApplyTo(start);
        return Process.Start(start)!;
    }
}
