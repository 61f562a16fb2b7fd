using Fundamentals.Labs.Tests.Networking;

namespace Fundamentals.Labs.Tests.Compatibility;

public sealed class LabNamesTests : IAsyncDisposable
{
    private readonly Lab _lab = new();

    [Fact]
    public async Task LabRecording_FormerNames_MatchTheNewOnes()
    {
        using var server = new EchoServer();
        using var client = await EchoServer.CallAsync(_lab.Network.AddProxy("ann", "shop", server.Port));
        await client.SayAsync("hello");
        await client.HearAsync();
        var ann = new LabUser("ann", () => Task.FromResult<string?>("never written"));
        using var partition = _lab.Network.Partition("ann", "shop");

        var run = await LabRecording.MakeAsync(_lab, TimeSpan.FromTicks(1), [ann]);

        Assert.Equal(Assert.Single(run.DuringPartition), Assert.Single(run.WhileCut));
        Assert.Equal(("no", "no"), (run.Satisfies("linearizable"), run.Keeps("linearizable")));
        Assert.Equal(run.MedianLatencyMs("ann", "read"), run.MedianMs("ann", "read"));
    }

    [Fact]
    public async Task Connect_BothOverloads_AddAProxy()
    {
        using var server = new EchoServer();
        using var ann = await EchoServer.CallAsync(_lab.Network.Connect("ann", "shop", server.Port));
        using var bob = await EchoServer.CallAsync(_lab.Network.Connect(text => text, "shop", server.Port, "bob"));

        using (_lab.Network.Partition(["ann", "bob"], ["shop"]))
        {
            await ann.SayAsync("ann");
            await bob.SayAsync("bob");
        }

        Assert.Equal(("ann", "bob"), (await ann.HearAsync(), await bob.HearAsync()));
    }

    [Fact]
    [Trait("Runs", "InCi")]
    public async Task LeaderAsync_RaftStore_WaitsForTheLeader()
    {
        var store = await RaftStore.StartAsync(_lab);

        Assert.Contains(await store.LeaderAsync(), store.Members);
    }

    public ValueTask DisposeAsync() => _lab.DisposeAsync();
}
