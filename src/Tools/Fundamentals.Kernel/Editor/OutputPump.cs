using System.Text.Json.Nodes;
using System.Threading.Channels;
using Fundamentals.Notebooks.Display;
using Fundamentals.Notebooks.Documents;
using StreamJsonRpc;

namespace Fundamentals.Kernel.Editor;

/// <summary>Sends outputs to the editor in order and in batches, without making a cell wait for the pipe.</summary>
internal sealed class OutputPump
{
    private readonly Channel<object> _queue = Channel.CreateUnbounded<object>(new() { SingleReader = true });

    public OutputPump(JsonRpc rpc) => _ = Task.Run(() => PumpAsync(rpc));

    /// <summary>Queues an output. Any thread may call it, also after its cell has ended.</summary>
    public void Add(int run, CellOutput output) => _queue.Writer.TryWrite(new OutputMessage(
        run,
        output is ClearOutput ? null : NotebookOutputs.Write(output, run),
        (output as DisplayOutput)?.DisplayId,
        output is DisplayOutput { IsUpdate: true }));

    /// <summary>Queues a text for the running cell's status line, or null to clear it.</summary>
    public void AddStatus(string? text) => _queue.Writer.TryWrite(new StatusMessage(text));

    /// <summary>Ends when everything that is queued has been sent.</summary>
    public Task FlushAsync()
    {
        var sent = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        _queue.Writer.TryWrite(sent);
        return sent.Task;
    }

    private async Task PumpAsync(JsonRpc rpc)
    {
        while (await _queue.Reader.WaitToReadAsync())
        {
            var batch = new List<object>();
            while (_queue.Reader.TryRead(out var item))
                batch.Add(item);
            if (batch.OfType<OutputMessage>().ToList() is [_, ..] outputs)
                await rpc.NotifyAsync("outputs", [outputs]).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (batch.OfType<StatusMessage>().LastOrDefault() is { } status)
                await rpc.NotifyAsync("status", [status.Text]).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            foreach (var sent in batch.OfType<TaskCompletionSource>())
                sent.SetResult();
        }
    }

    /// <summary>An output in the notebook's format. Without one, it clears the cell's outputs.</summary>
    private sealed record OutputMessage(int Run, JsonNode? Output, string? DisplayId, bool IsUpdate);

    private sealed record StatusMessage(string? Text);
}
