using System.Diagnostics;

namespace Shop;

public sealed class OrderConsumer(IServiceProvider root)
    : PollingWorker(root, TimeSpan.FromSeconds(1))
{
    private const int MaxDeliveries = 10;

    protected override async Task<bool> PollAsync(IServiceProvider services)
    {
        var queue = services.GetRequiredService<MessageQueue>();
        if (await queue.ReceiveAsync() is not { } message)
            return false;

        // Continue the trace of the request that published the message.
        using var activity = Telemetry.Source.StartActivity(
            "process order", ActivityKind.Consumer, parentId: message.GetHeader("traceparent"));
        try
        {
            var fulfillment = services.GetRequiredService<Fulfillment>();
            await fulfillment.HandleAsync(OrderPaid.Parse(message.Body));
        }
        catch (Exception error)
        {
            activity?.AddException(error).SetStatus(ActivityStatusCode.Error);
            Logger.LogError(error, "Message {MessageId} failed", message.Id);
            await OnFailureAsync(queue, message, error);
            return false;
        }

        await queue.CompleteAsync(message);
        return true;
    }

    // The delays add up to 17 minutes, so a short outage dead-letters nothing.
    private static Task OnFailureAsync(MessageQueue queue, QueueMessage message, Exception error)
    {
        if (message.Deliveries >= MaxDeliveries)
            return queue.DeadLetterAsync(message, error.Message);

        var delay = TimeSpan.FromSeconds(Math.Pow(2, message.Deliveries));
        return queue.AbandonAsync(message, delay);
    }
}
