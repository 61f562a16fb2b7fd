using Chapters.Tests.Determinism;
using System.Net;

namespace Chapters.Tests.Live;

/// <summary>The guards read runtime internals, which could differ in the browser's trimmed runtime.</summary>
[Collection(LiveEngine.Collection)]
[Trait("Runs", "InCi")]
public sealed class LiveEverydayCodeTests(LiveEngine engine)
{
    [Fact]
    [Trait("Runs", "InFull")]
    public async Task Run_EverydayCode_WarnsAndFailsAsOnADesktop()
    {
        var page = await engine.OpenAsync();
        await RunAsync("#!import \"setup.csx\"");

        Assert.Equal("", await RunAsync(EverydayCode.Setup));
        Assert.Equal("", await RunAsync(EverydayCode.Safe));
        EverydayCode.AssertWarnsOfAllHazards(await RunAsync(EverydayCode.AllHazards));
        foreach (var (error, script) in EverydayCode.Failures)
            Assert.Contains(error, await RunAsync(EverydayCode.Simulate(script), succeeds: false));
        await page.CloseAsync();

        async Task<string> RunAsync(string code, bool succeeds = true)
        {
            var result = await page.RunAsync(code);
            var output = WebUtility.HtmlDecode(await page.LastOutputsAsync());
            Assert.True(result.Ok == succeeds, $"{code}\n{output}");
            return output;
        }
    }
}
