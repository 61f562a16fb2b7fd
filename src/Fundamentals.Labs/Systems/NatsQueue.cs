using System.Globalization;
using NATS.Client.Core;
using NATS.Client.JetStream;
using NATS.Client.JetStream.Models;

namespace Fundamentals.Labs;

/// <summary>A queue in NATS JetStream, on disk: each message is handed out until it is acknowledged.</summary>
public sealed class NatsQueue : IAsyncDisposable
{
    /// <summary>The program.</summary>
    public static readonly ServerProgram Program = new("nats-server", Apt: "nats-server", Brew: "nats-server");

    private const string Name = "orders";

    private readonly Lab _lab;
    private readonly int _port;
    private readonly TimeSpan _acknowledgeWithin;
    private readonly NatsConnection _publisher;

    private NatsQueue(Lab lab, int port, TimeSpan acknowledgeWithin) =>
        (_lab, _port, _acknowledgeWithin, _publisher) = (lab, port, acknowledgeWithin, Connect(lab, "publisher", port));

    /// <summary>Starts a server with a queue.</summary>
    /// <param name="lab">The lab that it belongs to; it calls the server <c>nats</c>.</param>
    /// <param name="acknowledgeWithin">How long the queue waits for an acknowledgement before it hands a message out again.</param>
    /// <exception cref="LabException">NATS is not on this machine, or does not start.</exception>
    public static async Task<NatsQueue> StartAsync(Lab lab, TimeSpan acknowledgeWithin)
    {
        ArgumentNullException.ThrowIfNull(lab);
        ArgumentOutOfRangeException.ThrowIfLessThanOrEqual(acknowledgeWithin, TimeSpan.Zero);
        var port = Lab.FreePort();
        await lab.StartAsync("nats", Program, port, folder => ["--addr", "127.0.0.1", "--port", port.ToString(CultureInfo.InvariantCulture), "--jetstream", "--store_dir", folder]);
        var queue = new NatsQueue(lab, port, acknowledgeWithin);
        lab.Add(queue);
        await new NatsJSContext(queue._publisher).CreateStreamAsync(new StreamConfig(Name, [Name]) { Retention = StreamConfigRetention.Workqueue });
        return queue;
    }

    /// <summary>Publishes messages, each confirmed by the queue.</summary>
    /// <param name="messages">The messages.</param>
    public async Task PublishAsync(IEnumerable<string> messages)
    {
        ArgumentNullException.ThrowIfNull(messages);
        var queue = new NatsJSContext(_publisher);
        foreach (var message in messages)
            (await queue.PublishAsync(Name, message)).EnsureSuccess();
    }

    /// <summary>Handles messages one by one, each acknowledged afterwards, until the queue is empty.</summary>
    /// <param name="consumer">The consumer's name, by which the lab's network knows it.</param>
    /// <param name="handle">Handles a message, and says whether the consumer lives on; if not it is gone at once, without an acknowledgement, and another one of its name takes over.</param>
    public async Task ConsumeAsync(string consumer, Func<string, bool> handle)
    {
        ArgumentNullException.ThrowIfNull(handle);
        while (!await ConsumeUntilKilledAsync(consumer, handle))
        {
            // The next one.
        }
    }

    /// <summary>Ends the publisher's connection.</summary>
    public ValueTask DisposeAsync() => _publisher.DisposeAsync();

    private async Task<bool> ConsumeUntilKilledAsync(string consumer, Func<string, bool> handle)
    {
        await using var connection = Connect(_lab, consumer, _port);
        var queue = await new NatsJSContext(connection).CreateOrUpdateConsumerAsync(Name, new ConsumerConfig(consumer) { AckWait = _acknowledgeWithin, MaxAckPending = 1 });
        while (true)
        {
            await queue.RefreshAsync();
            if (queue.Info is { NumPending: 0, NumAckPending: 0 })
                return true;
            if (await queue.NextAsync<string>(opts: new NatsJSNextOpts { Expires = TimeSpan.FromSeconds(1) }) is not { } message)
                continue;
            if (!handle(message.Data!))
                return false;
            await message.AckAsync(new AckOpts { DoubleAck = true });
        }
    }

    private static NatsConnection Connect(Lab lab, string name, int port) => new(new NatsOpts
    {
        Url = string.Create(CultureInfo.InvariantCulture, $"nats://127.0.0.1:{lab.Network.AddProxy(name, "nats", port)}"),
    });
}
