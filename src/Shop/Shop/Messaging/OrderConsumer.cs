using System.Diagnostics;

namespace Shop;

public sealed class OrderConsumer(IServiceProvider root)
    : PollingWorker(root, TimeSpan.FromSeconds(1))
{
    protected override async Task<bool> PollAsync(IServiceProvider services)
    {
        var queue = services.GetRequiredService<MessageQueue>();
        if (await queue.ReceiveAsync() is not { } message)
            return false;

        using var activity = Telemetry.Source.StartActivity("process order", ActivityKind.Consumer);
        try
        {
            var fulfillment = services.GetRequiredService<Fulfillment>();
            await fulfillment.HandleAsync(OrderPaid.Parse(message.Body));
        }
        catch (Exception error)
        {
            activity?.AddException(error).SetStatus(ActivityStatusCode.Error);
            Logger.LogError(error, "Message {MessageId} failed", message.Id);
            await queue.AbandonAsync(message);
            return false;
        }

        await queue.CompleteAsync(message);
        return true;
    }
}
