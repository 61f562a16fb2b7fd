using System.Collections.Concurrent;
using Fundamentals.Notebooks.Display;

namespace Fundamentals.Notebooks.Tests.Session;

public sealed class StrayExceptionTests : IDisposable
{
    private readonly SessionUnderTest _session = new();

    [Fact]
    public async Task Task_FailsUnobserved_IsReportedWithItsLine()
    {
        // Other tests collect garbage, too, so the report may come during the first cell, or between two.
        var outputs = new ConcurrentQueue<CellOutput>();
        await _session.Session.RunAsync("void Leave() { _ = Task.Run(() => throw new InvalidOperationException(\"lost task\")).ContinueWith(_ => { }); }\nLeave(); await Task.Delay(50);", 1, outputs.Enqueue);
        for (var i = 2; i < 1000 && outputs.IsEmpty; i++)
            await _session.Session.RunAsync("GC.Collect(); GC.WaitForPendingFinalizers(); await Task.Delay(20);", i, outputs.Enqueue);
        var text = string.Concat(outputs.OfType<StreamOutput>().Select(o => o.Text));
        Assert.Contains("in an unawaited task", text, StringComparison.Ordinal);
        Assert.Contains("lost task", text, StringComparison.Ordinal);
        Assert.Contains("in Cell 1, line 1", text, StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Runs", "InCi")]
    public async Task Tasks_CollectedUnderSeveralLaterCells_AreReportedOncePerRunOfTheirCell()
    {
        const string Start = """
            async Task Fail() => throw new InvalidOperationException("lost order");
            var tasks = Enumerable.Range(0, 2).Select(_ => Fail()).ToList();
            """;
        const string Collect = "tasks.RemoveAt(0); GC.Collect(); GC.WaitForPendingFinalizers();";
        var outputs = new ConcurrentQueue<CellOutput>();

        for (var run = 1; run <= 2; run++)
        {
            await _session.Session.RunAsync(Start, 1, outputs.Enqueue);
            await _session.Session.RunAsync(Collect, 2, outputs.Enqueue);
            await _session.Session.RunAsync(Collect, 3, outputs.Enqueue);

            var text = string.Concat(outputs.OfType<StreamOutput>().Select(output => output.Text));
            Assert.Equal(run, text.AsSpan().Count("lost order"));
        }
    }

    [Fact]
    public async Task Threads_FailInTwoWaysManyTimes_AreReportedOncePerWay()
    {
        const string Code = """
            foreach (var reason in Enumerable.Range(0, 20).Select(i => $"reason {i % 2}"))
            {
                var thread = new Thread(() => throw new InvalidOperationException(reason));
                thread.Start();
                thread.Join();
            }
            """;
        var outputs = new ConcurrentQueue<CellOutput>();

        await _session.Session.RunAsync(Code, 1, outputs.Enqueue);

        var text = string.Concat(outputs.OfType<StreamOutput>().Select(output => output.Text));
        Assert.Equal([1, 1], [text.AsSpan().Count("reason 0"), text.AsSpan().Count("reason 1")]);
    }

    public void Dispose() => _session.Dispose();
}
