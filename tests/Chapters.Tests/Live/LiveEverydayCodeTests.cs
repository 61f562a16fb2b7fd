using System.Net;

namespace Chapters.Tests.Live;

/// <summary>Trimming could remove the analyzer, or the private fields that the run-time guards read.</summary>
[Collection(LiveEngine.Collection)]
[Trait("Runs", "InCi")]
public sealed class LiveEverydayCodeTests(LiveEngine engine)
{
    [Fact]
    public async Task Run_EverydayCode_WarnsAndFailsAsOnADesktop()
    {
        var page = await engine.OpenAsync();
        await RunAsync("#!import \"setup.csx\"");

        Assert.Equal("", await RunAsync("var sim = new Simulation(seed: 1); Guid NewId() => Guid.NewGuid();"));
        Assert.Contains(
            "warning SIM002: Guid.NewGuid (reached through NewId) ignores the simulation's seed",
            await RunAsync("sim.At(1.Seconds, () => NewId());"));
        Assert.Equal("", await RunAsync("#pragma warning disable SIM002\nsim.At(1.Seconds, () => NewId());"));
        Assert.Contains("Out of stock", await RunAsync("""
            async Task Watch(Client ann) { await ann.Delay(1.Seconds); throw new Exception("Out of stock."); }
            sim.AddClient("ann", async ann => { _ = Watch(ann); await ann.Delay(5.Seconds); });
            sim.Run();
            """, succeeds: false));
        await page.CloseAsync();

        async Task<string> RunAsync(string code, bool succeeds = true)
        {
            var result = await page.RunAsync(code);
            var output = WebUtility.HtmlDecode(await page.LastOutputsAsync());
            Assert.True(result.Ok == succeeds, $"{code}\n{output}");
            return output;
        }
    }

    [Fact]
    public async Task Json_Clocks_ComeBackEqual()
    {
        var page = await engine.OpenAsync();
        await page.RunAsync("#!import \"setup.csx\"");

        await page.RunAsync("""
            using System.Text.Json;
            bool Survives<T>(T sent) => sent.Equals(JsonSerializer.Deserialize<T>(JsonSerializer.Serialize(sent)));
            bool[] results =
            [
                Survives(new LamportClock("a").Tick()),
                Survives(new HybridLogicalClock("a").Tick(DateTimeOffset.UnixEpoch)),
                Survives(VectorClock.Zero.Increment("a")),
                Survives(new Siblings<int>().Write(VersionVector.Zero, "a", 7)),
            ];
            Console.Write(string.Join(' ', results));
            """);

        Assert.Contains("True True True True", await page.LastOutputsAsync());
        await page.CloseAsync();
    }
}
