using System.Threading.Channels;
using Fundamentals.Simulator;

namespace Fundamentals.Tests.Simulator;

/// <summary>Some runs may end while clients are still waiting.</summary>
public sealed class PartialRunTests
{
    private static readonly TimeSpan Hour = TimeSpan.FromHours(1);

    private readonly Simulation _sim = new(seed: 3);

    [Fact]
    public void RunFor_ClientResumedOutsideSinceTheLastRun_Throws()
    {
        var reply = new TaskCompletionSource();
        _sim.AddClient("ann", async ann =>
        {
            await reply.Task;
            await ann.Delay(Hour);
        });
        _sim.RunFor(1.Seconds);
        var other = new Thread(reply.SetResult);
        other.Start();
        other.Join();

        Assert.StartsWith("Client ann", Assert.Throws<LeftSimulationException>(() => _sim.RunFor(1.Seconds)).Message);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void RunFor_InlineChannelReaderWaitsForItsNextItem_ResumesInTheNextRun(bool singleReader)
    {
        var channel = Channel.CreateUnbounded<int>(
            new UnboundedChannelOptions { AllowSynchronousContinuations = true, SingleReader = singleReader });
        var total = 0;
        _sim.AddClient("ann", async _ => total = await channel.Reader.ReadAsync() + await channel.Reader.ReadAsync());
        _sim.At(1.Milliseconds, () => channel.Writer.TryWrite(1));
        _sim.At(Hour, () => channel.Writer.TryWrite(2));

        _sim.RunFor(1.Seconds);
        _sim.RunFor(Hour);

        Assert.Equal(3, total);
    }

    [Fact]
    public void RunFor_ClientsWaitForLaterEvents_ResumeInTheNextRun()
    {
        using var source = new CancellationTokenSource();
        var signal = new TaskCompletionSource();
        _sim.AddClient("signal", async _ => await signal.Task);
        _sim.AddClient("delay", async _ => await Task.Delay(Hour, _sim, source.Token));
        _sim.AddClient("all", async client => await Task.WhenAll(client.Delay(1.Milliseconds), signal.Task));
        var never = Task.Delay(Timeout.Infinite, source.Token);
        _sim.AddClient("any", async _ => await Task.WhenAny(never, signal.Task));

        _sim.RunFor(1.Seconds);
        _sim.At(Hour, signal.SetResult);
        _sim.RunFor(Hour);

        Assert.All(_sim.Clients, client => Assert.True(client.IsFinished));
    }
}
