using Fundamentals.Labs.Tests.Example;
using Fundamentals.Labs.Tests.Systems;

namespace Fundamentals.Labs.Tests.Networking;

public sealed class LoopbackHttpTests
{
    // .NET reads the proxy variables once per process, so these tests rerun other tests in a child process.
    [Theory]
    [Trait("Runs", "InFull")]
    [InlineData(typeof(EtcdClusterTests))]
    [InlineData(typeof(DotNextClusterTests))]
    [InlineData(typeof(StockServiceTests))]
    public async Task Requests_WithProxyVariablesSet_BypassTheProxy(Type tests)
    {
        LabServers.Require();
        using var proxy = new MockProxy();
        string[] arguments = [tests.Assembly.Location, "-class", tests.FullName!, "-failSkips"];

        using var run = new ProgramRun("dotnet", arguments, proxy.Variables);
        var (exitCode, output, error) = await run.EndAsync();

        Assert.Empty(proxy.Requests);
        Assert.True(exitCode == 0, output + error);
    }

    [Theory]
    [InlineData(null, null, "localhost,127.0.0.1", "localhost,127.0.0.1")]
    [InlineData("a.test", "b.test", "a.test,localhost,127.0.0.1", "b.test,localhost,127.0.0.1")]
    [InlineData("", "b.test", "b.test,localhost,127.0.0.1", "b.test,localhost,127.0.0.1")]
    [InlineData("*", null, "*", "*")]
    public void ExemptFromProxy_ExistingExemptions_AreKept(
        string? lower, string? upper, string expectedLower, string expectedUpper)
    {
        var environment = new Dictionary<string, string?> { ["no_proxy"] = lower, ["NO_PROXY"] = upper };

        LoopbackHttp.ExemptFromProxy(environment);

        Assert.Equal((expectedLower, expectedUpper), (environment["no_proxy"], environment["NO_PROXY"]));
    }
}
