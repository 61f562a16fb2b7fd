using System.Diagnostics;
using Microsoft.EntityFrameworkCore;

namespace Shop;

/// <summary>A message that is saved in the same transaction as the change it announces.</summary>
public sealed class OutboxMessage
{
    public long Id { get; set; }

    public required string Body { get; set; }

    public string? TraceParent { get; set; }

    public DateTime ClaimedUntil { get; set; }

    // Capture the trace now, because the relay runs outside the request.
    public static OutboxMessage For(OrderPaid order) =>
        new() { Body = order.ToJson(), TraceParent = Activity.Current?.Id };
}

/// <summary>Moves messages from the outbox to the queue, at least once.</summary>
public sealed class OutboxRelay(IServiceProvider root)
    : PollingWorker(root, TimeSpan.FromSeconds(1))
{
    protected override async Task<bool> PollAsync(IServiceProvider services)
    {
        var db = services.GetRequiredService<ShopDb>();
        var now = Clock.GetUtcNow().UtcDateTime;
        var unclaimed = db.Outbox.Where(m => m.ClaimedUntil <= now);
        if (await unclaimed.OrderBy(m => m.Id).FirstOrDefaultAsync() is not { } message)
            return false;

        // Every server runs a relay, so claim the row. The claim expires if this one crashes.
        var rows = await unclaimed
            .Where(m => m.Id == message.Id)
            .ExecuteUpdateAsync(s => s.SetProperty(m => m.ClaimedUntil, now.AddMinutes(1)));
        if (rows == 0)
            return true;

        // Publish first and delete second. A crash in between makes a duplicate, not a loss.
        var headers = new Dictionary<string, string?> { ["traceparent"] = message.TraceParent };
        await services.GetRequiredService<MessageQueue>().PublishAsync(message.Body, headers);
        await db.Outbox.Where(m => m.Id == message.Id).ExecuteDeleteAsync();
        return true;
    }
}
