using System.Diagnostics;
using System.Net;

namespace Shop;

public sealed class OrderConsumer(IServiceProvider root)
    : PollingWorker(root, TimeSpan.FromSeconds(1))
{
    private const int MaxDeliveries = 15;

    protected override async Task<bool> PollAsync(IServiceProvider services)
    {
        var queue = services.GetRequiredService<MessageQueue>();
        if (await queue.ReceiveAsync() is not { } message)
            return false;

        // Continue the publisher's trace. Without isRemote, an unsampled trace would end here.
        var header = message.GetHeader("traceparent");
        _ = ActivityContext.TryParse(header, traceState: null, isRemote: true, out var parent);
        using var activity =
            Telemetry.Source.StartActivity("process order", ActivityKind.Consumer, parent);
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
            return true;
        }

        await queue.CompleteAsync(message);
        return true;
    }

    // The delays let other orders pass, and add up to 105 minutes, which outlasts most outages.
    private static Task OnFailureAsync(MessageQueue queue, QueueMessage message, Exception error)
    {
        var isPermanent =
            error is HttpRequestException { StatusCode: HttpStatusCode.UnprocessableEntity };
        return isPermanent || message.Deliveries >= MaxDeliveries
            ? queue.DeadLetterAsync(message, error.Message)
            : queue.AbandonAsync(message, TimeSpan.FromMinutes(message.Deliveries));
    }
}
