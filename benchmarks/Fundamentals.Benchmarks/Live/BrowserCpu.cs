using Microsoft.Playwright;

namespace Fundamentals.Benchmarks.Live;

/// <summary>Reads the CPU time that all of a browser's processes have used.</summary>
internal sealed class BrowserCpu(ICDPSession processes)
{
    private const double IdleCpuShare = 0.05;

    // A new page prepares the editor and saves the book for offline use, which isn't what we measure.
    public async Task<double> SecondsWhenIdleAsync()
    {
        var latest = await SecondsAsync();
        while (true)
        {
            var earlier = latest;
            await Task.Delay(TimeSpan.FromSeconds(1));
            latest = await SecondsAsync();
            if (latest - earlier < IdleCpuShare)
                return latest;
        }
    }

    public async Task<double> SecondsAsync()
    {
        var answer = (await processes.SendAsync("SystemInfo.getProcessInfo"))!.Value;
        return answer.GetProperty("processInfo").EnumerateArray().Sum(process => process.GetProperty("cpuTime").GetDouble());
    }
}
