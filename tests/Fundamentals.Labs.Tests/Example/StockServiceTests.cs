using Fundamentals.Simulator;

namespace Fundamentals.Labs.Tests.Example;

public sealed class StockServiceTests
{
    [Fact]
    public async Task Stock_WhileOneInstanceCannotReachTheDatabase_IsNotFromThePast()
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "Servers are started on Linux and macOS only.");
        await using var lab = new Lab();
        var redis = await RedisServer.StartAsync(lab, "redis");

        // Two instances of the service, each with a cable to the database of its own.
        await using var first = await StockService.StartAsync($"127.0.0.1:{lab.Network.Connect("first", "redis", redis.Port)}");
        await using var second = await StockService.StartAsync($"127.0.0.1:{lab.Network.Connect("second", "redis", redis.Port)}");
        using var buyer = new HttpClient { BaseAddress = new Uri(first.Urls.Single()) };
        using var visitor = new HttpClient { BaseAddress = new Uri(second.Urls.Single()) };

        // What throws is noted as "nobody knows whether it was done".
        static async Task<string?> Look(HttpClient user) => await user.GetStringAsync("stock") is { Length: > 0 } stock ? stock : null;
        async Task Change(string stock) => (await buyer.PutAsync($"stock/{stock}", null)).EnsureSuccessStatusCode();
        var run = await LabRecording.MakeAsync(lab, 4.Seconds, [new("buyer", () => Look(buyer), Change), new("visitor", () => Look(visitor))], async () =>
        {
            await Task.Delay(1.Seconds);
            using (lab.Network.Partition("second", "redis"))
                await Task.Delay(2.Seconds);
        });

        var verdict = run.Check("linearizable");
        Assert.True(verdict.IsSatisfied, $"{verdict}");
        Assert.Contains(run.WhileCut, asked => !asked.HasAnswer);
    }
}
