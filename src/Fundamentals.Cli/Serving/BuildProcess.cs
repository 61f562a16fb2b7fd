using System.Diagnostics;
using Fundamentals.Cli.Kernelspecs;

namespace Fundamentals.Cli.Serving;

/// <summary>
/// Builds the book in a child process. The compiler needs hundreds of megabytes, which a server that built the book
/// itself would hold for as long as it runs.
/// </summary>
internal static class BuildProcess
{
    /// <summary>The hidden verb that the child runs.</summary>
    public const string Verb = "build-book";

    /// <summary>Runs the build, which writes to this process's console, and returns its exit code.</summary>
    public static async Task<int> RunAsync(ServedBook book, CancellationToken cancellationToken)
    {
        string[] arguments = [typeof(BuildProcess).Assembly.Location, Verb, .. book.Arguments];
        var start = new ProcessStartInfo(DotnetHost.Path, arguments)
        {
            RedirectStandardInput = true,
            UseShellExecute = false,
        };
        using var child = Process.Start(start)!;
        await using var stop = cancellationToken.Register(child.StandardInput.Close);
        await child.WaitForExitAsync(CancellationToken.None);
        return child.ExitCode;
    }

    /// <summary>
    /// Gets a token for the child, which is canceled when its standard input closes. That also happens if the parent
    /// is killed.
    /// </summary>
    public static CancellationToken WatchParent()
    {
        var closed = new CancellationTokenSource();
        new Thread(() =>
        {
            Console.OpenStandardInput().CopyTo(Stream.Null);
            closed.Cancel();
        })
        { IsBackground = true }.Start();
        return closed.Token;
    }
}
