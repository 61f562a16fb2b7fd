using System.Net;

namespace Incidents.Harness;

/// <summary>The body of a response whose headers have arrived. The rest never does.</summary>
internal sealed class StalledBody(World world, Server server, Step? call) : HttpContent
{
    public Step? Call => call;

    /// <summary>Whether the shop is waiting for this body now.</summary>
    public bool IsAwaited { get; private set; }

    /// <summary>What to add to a failure that this wait caused.</summary>
    public string Note => $" {call?.Who} is waiting for a response's body, and a resilience handler's timeouts "
        + "end at the headers. HttpClient.Timeout covers the body, but "
        + (Deadline is null
            ? "it's off. AddStandardResilienceHandler turns it off, so set it after that, with ConfigureHttpClient."
            : "it's too long.");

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
        IsAwaited = true;
        await server.Crashed.WaitAsync(wait, clock, cancellationToken)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        IsAwaited = false;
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
