using System.Net;

namespace Incidents.Harness;

/// <summary>The body of a response whose headers have arrived. The rest never does.</summary>
internal sealed class StalledBody(World world, Server server) : HttpContent
{
    private const string Clue = "A response's body never arrived, and the shop is still waiting for it. "
        + "A resilience handler's timeouts end at the headers. HttpClient.Timeout covers the body, "
        + "but AddStandardResilienceHandler turns it off, so set it after that, with ConfigureHttpClient.";

    /// <summary>When HttpClient.Timeout ends the wait, if it does.</summary>
    public DateTimeOffset? Deadline { get; set; }

    protected override Task SerializeToStreamAsync(Stream stream, TransportContext? context) =>
        SerializeToStreamAsync(stream, context, CancellationToken.None);

    protected override async Task SerializeToStreamAsync(
        Stream stream, TransportContext? context, CancellationToken cancellationToken)
    {
        var clock = world.Scheduler.Clock;
        var wait = Deadline is { } deadline
            ? TimeSpan.FromTicks(Math.Max(0, (deadline - clock.GetUtcNow()).Ticks))
            : Timeout.InfiniteTimeSpan;
        using (world.Story.AddClue(Clue))
            await server.Crashed.WaitAsync(wait, clock, cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        cancellationToken.ThrowIfCancellationRequested();
        throw ClientTimeout.Elapsed();
    }

    // The default would drop the token.
    protected override async Task<Stream> CreateContentReadStreamAsync(CancellationToken cancellationToken)
    {
        await SerializeToStreamAsync(Stream.Null, context: null, cancellationToken);
        return Stream.Null;
    }

    protected override bool TryComputeLength(out long length)
    {
        length = 0;
        return false;
    }
}
