using Fundamentals.Histories;
using Fundamentals.Simulator;

namespace Fundamentals.Labs.Tests.Example;

public sealed class StockServiceTests
{
    [Fact]
    [Trait("Runs", "InCi")]
    public async Task Stock_OneInstancePartitionedFromRedis_IsLinearizable()
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "Lab servers require Linux or macOS.");
        await using var lab = new Lab();
        var redis = await RedisServer.StartAsync(lab, "redis");

        // Each instance of the service reaches Redis through its own proxy.
        var firstProxyPort = lab.Network.AddProxy("first", "redis", redis.Port);
        var secondProxyPort = lab.Network.AddProxy("second", "redis", redis.Port);
        await using var first = await StockService.StartAsync($"127.0.0.1:{firstProxyPort}");
        await using var second = await StockService.StartAsync($"127.0.0.1:{secondProxyPort}");
        using var buyer = CreateClient(first.Urls.Single());
        using var visitor = CreateClient(second.Urls.Single());
        LabUser[] clients =
        [
            new("buyer", () => ReadStockAsync(buyer), stock => WriteStockAsync(buyer, stock)),
            new("visitor", () => ReadStockAsync(visitor)),
        ];

        // A first request can be slow enough to span the whole partition.
        await Task.WhenAll(ReadStockAsync(buyer), ReadStockAsync(visitor));

        var run = await LabRecording.RecordAsync(lab, 5.Seconds, clients, async () =>
        {
            await Task.Delay(1.Seconds);
            using (lab.Network.Partition("second", "redis"))
                await Task.Delay(3.Seconds); // The Redis client checks its timeouts only once per second.
        });

        var verdict = run.Check("linearizable");
        Assert.True(verdict.IsSatisfied, $"{verdict}");
        Assert.Contains(run.DuringPartition, request => request is { Process: "visitor", Outcome: Outcome.Unknown });
    }

    // By default, HttpClient sends even loopback requests to the proxy that http_proxy names.
    private static HttpClient CreateClient(string url) =>
        new(new SocketsHttpHandler { UseProxy = false }) { BaseAddress = new Uri(url) };

    private static async Task<string?> ReadStockAsync(HttpClient client)
    {
        var stock = await client.GetStringAsync("stock");
        return stock.Length == 0 ? null : stock;
    }

    private static async Task WriteStockAsync(HttpClient client, string stock)
    {
        using var response = await client.PutAsync($"stock/{stock}", null);
        response.EnsureSuccessStatusCode(); // An exception is recorded as an unknown outcome.
    }
}
