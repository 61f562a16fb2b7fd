using System.Diagnostics;
using System.Net.NetworkInformation;
using System.Runtime.CompilerServices;

namespace Fundamentals.Labs.Tests.Servers;

/// <summary>What a lab leaves behind when the process that it is in, such as a notebook's kernel, has no time to clean up.</summary>
public sealed class KilledProcessTests
{
    private const string NoteVariable = "FUNDAMENTALS_LABS_NOTE";

    [Theory]
    [InlineData("alone")]
    [InlineData("with its tree")]
    [InlineData("with its group")]
    [Trait("Runs", "InCi")]
    public async Task Lab_WhoseProcessIsKilled_LeavesNoServerAndNoFile(string how)
    {
        LabServers.Require();
        Assert.SkipWhen(how == "with its group" && !OperatingSystem.IsLinux(), "Only Linux has setsid, which gives the process a group of its own.");
        string[] command = [.. OperatingSystem.IsLinux() ? (string[])["setsid"] : [], "dotnet", typeof(KilledProcessTests).Assembly.Location];
        using var notes = new TemporaryFolder();
        using var run = new ProgramRun(command[0], command[1..], (NoteVariable, notes["note"]));
        await UntilAsync(() => notes.Has("note"));
        var (port, folder) = notes.Read("note").Split('\n') is [var first, var second, ..] ? (int.Parse(first), second) : default;
        Assert.True(IsListening(port));
        Assert.True(Directory.Exists(folder));

        using var process = Process.GetProcessById(run.Id);
        if (how == "with its group")
            Process.Start("/bin/sh", ["-c", $"kill -9 -{run.Id}"]).Dispose();
        else
            process.Kill(entireProcessTree: how == "with its tree");

        await UntilAsync(() => !IsListening(port));
        await UntilAsync(() => !Directory.Exists(Path.GetDirectoryName(folder)));
        Assert.Equal("The process exited while a lab was running. Stopping the lab's servers and deleting its files.", (await run.EndAsync()).Error.Trim());
    }

    /// <summary>What the process does that the test starts: it begins a lab, notes the port and the folder of a server, and never ends.</summary>
    [ModuleInitializer]
    internal static void BeginALab()
    {
        if (Environment.GetEnvironmentVariable(NoteVariable) is not { } note)
            return;
        var server = RedisServer.StartAsync(new Lab(), "redis").GetAwaiter().GetResult();
        File.WriteAllLines($"{note}.new", [$"{server.Port}", server.Folder]);
        File.Move($"{note}.new", note);
        Thread.Sleep(Timeout.Infinite);
    }

    private static bool IsListening(int port) => IPGlobalProperties.GetIPGlobalProperties().GetActiveTcpListeners().Any(listener => listener.Port == port);

    private static async Task UntilAsync(Func<bool> condition)
    {
        for (var since = Stopwatch.GetTimestamp(); !condition(); await Task.Delay(20, TestContext.Current.CancellationToken))
            Assert.True(Stopwatch.GetElapsedTime(since) < Patience.Limit);
    }
}
