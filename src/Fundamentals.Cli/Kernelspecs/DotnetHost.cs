using System.Runtime.InteropServices;

namespace Fundamentals.Cli.Kernelspecs;

/// <summary>The <c>dotnet</c> program that this process runs on; clients that start a kernel may not have it on their path.</summary>
internal static class DotnetHost
{
    private const string RunOrUsePath = """if [ -x "$0" ]; then exec "$0" "$@"; else exec dotnet "$@"; fi""";

    /// <summary>Gets its full path.</summary>
    public static string Path
    {
        get
        {
            // <root>/shared/Microsoft.NETCore.App/<version>/
            var root = System.IO.Path.GetFullPath(System.IO.Path.Combine(RuntimeEnvironment.GetRuntimeDirectory(), "..", "..", ".."));
            var program = System.IO.Path.Combine(root, OperatingSystem.IsWindows() ? "dotnet.exe" : "dotnet");
            return File.Exists(program) ? program : "dotnet";
        }
    }

    /// <summary>Builds a command that runs a <c>dotnet</c> program, or the one on the PATH once that is gone.</summary>
    /// <remarks>Homebrew gives each version a folder, which an upgrade deletes. Windows upgrades in place.</remarks>
    public static string[] WithFallback(string program) =>
        OperatingSystem.IsWindows() ? [program] : ["/bin/sh", "-c", RunOrUsePath, program];
}
