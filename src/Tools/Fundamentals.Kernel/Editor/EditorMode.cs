using System.IO.Pipes;
using System.Runtime;
using System.Text.Json;
using Fundamentals.Kernel.Startup;
using StreamJsonRpc;

namespace Fundamentals.Kernel.Editor;

/// <summary>Serves the VS Code extension with JSON-RPC. FrontEnd/vscode/extension/engine.ts has the methods.</summary>
internal static class EditorMode
{
    private const string CacheVariable = "FUNDAMENTALS_EDITOR_CACHE";
    private const int ConnectLimitMs = 30_000;

    /// <summary>Serves until the pipe closes, and then ends the process.</summary>
    /// <param name="pipeName">A socket's path, or a pipe's name on Windows. A cell's child processes would share standard output.</param>
    /// <exception cref="StartupException">Nothing listens on the pipe.</exception>
    public static async Task RunAsync(string pipeName)
    {
        // Another core then compiles the methods that the last start needed, before they're called.
        if (Environment.GetEnvironmentVariable(CacheVariable) is [_, ..] cache)
        {
            ProfileOptimization.SetProfileRoot(cache);
            ProfileOptimization.StartProfile("engine.profile");
        }

        await using var pipe = new NamedPipeClientStream(".", pipeName, PipeDirection.InOut, PipeOptions.Asynchronous);
        try
        {
            await pipe.ConnectAsync(ConnectLimitMs);
        }
        catch (Exception e) when (e is TimeoutException or IOException or UnauthorizedAccessException)
        {
            throw new StartupException($"No editor listens on {pipeName}. The course's VS Code extension starts this mode itself.");
        }

        await ServeAsync(pipe, Environment.CurrentDirectory);

        // Not by returning: a cell may still be running, and would be waited for.
        ProcessEnd.Schedule();
        Environment.Exit(0);
    }

    /// <summary>Serves one notebook until the stream closes.</summary>
    internal static async Task ServeAsync(Stream stream, string folder)
    {
        using var formatter = new SystemTextJsonFormatter { JsonSerializerOptions = new(JsonSerializerDefaults.Web) };
        await using var messages = new HeaderDelimitedMessageHandler(stream, formatter);
        using var rpc = new JsonRpc(messages) { CancelLocallyInvokedMethodsWhenConnectionIsClosed = true };
        using var notebook = new EditorSession(rpc, folder);
        rpc.AddLocalRpcMethod("run", notebook.RunAsync);
        rpc.AddLocalRpcMethod("move", notebook.MoveAsync);
        rpc.AddLocalRpcMethod("query", notebook.QueryAsync);
        var closed = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        rpc.Disconnected += (_, _) => closed.TrySetResult();
        rpc.StartListening();
        await closed.Task;
    }
}
