using Fundamentals.Kernel.Startup;
using Fundamentals.Kernel.Tests.Processes;

namespace Fundamentals.Kernel.Tests.Startup;

/// <summary>The Windows path, with a fake in place of the one Windows call so that it runs on every system.</summary>
public sealed class ParentWatchTests
{
    [Fact]
    public async Task WatchHandle_ProcessBehindTheHandleExits_Completes()
    {
        Task gone;
        using (var client = new RunningKernel())
        {
            gone = ParentWatch.WatchHandleAsync("1234", handle => handle == 1234 ? client.Process.Id : 0);
            Assert.False(gone.IsCompleted);
        }

        await gone.WaitAsync(Patience.Limit, TestContext.Current.CancellationToken);
    }

    // No process has this ID, so a watch on it would complete immediately.
    [Theory]
    [InlineData(null)]
    [InlineData("not a number")]
    public void WatchHandle_WithoutAHandle_KeepsTheKernelRunning(string? variable) =>
        Assert.False(ParentWatch.WatchHandleAsync(variable, _ => int.MaxValue).IsCompleted);
}
