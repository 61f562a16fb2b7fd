using System.Text.Json;
using Microsoft.EntityFrameworkCore;

namespace Shop;

/// <summary>
/// A durable queue that works like Service Bus or SQS. It's stored in the shop's database so that
/// you don't need a broker, but it uses its own connections, as a broker's client would.
/// </summary>
public sealed class MessageQueue(IDbContextFactory<ShopDb> databases, TimeProvider clock)
{
    private static readonly TimeSpan VisibilityTimeout = TimeSpan.FromMinutes(1);

    private DateTime Now => clock.GetUtcNow().UtcDateTime;

    public async Task PublishAsync(string body, IDictionary<string, string?>? headers = null)
    {
        await using var db = await databases.CreateDbContextAsync();
        db.Queue.Add(new() { Body = body, HeadersJson = JsonSerializer.Serialize(headers) });
        await db.SaveChangesAsync();
    }

    /// <summary>Takes the oldest visible message, if any, and hides it for a minute.</summary>
    public async Task<QueueMessage?> ReceiveAsync()
    {
        await using var db = await databases.CreateDbContextAsync();
        var visible = db.Queue.Where(m => m.VisibleAt <= Now && m.DeadLetterReason == null);
        var message = await visible.OrderBy(m => m.Id).AsNoTracking().FirstOrDefaultAsync();
        if (message is null)
            return null;

        // Another server may have taken it since the query.
        var hiddenUntil = Now + VisibilityTimeout;
        var rows = await visible
            .Where(m => m.Id == message.Id && m.Deliveries == message.Deliveries)
            .ExecuteUpdateAsync(s => s
                .SetProperty(m => m.Deliveries, message.Deliveries + 1)
                .SetProperty(m => m.VisibleAt, hiddenUntil));
        message.Deliveries++;
        return rows == 1 ? message : null;
    }

    /// <summary>Acknowledges a message, which deletes it.</summary>
    public async Task CompleteAsync(QueueMessage message)
    {
        await using var db = await databases.CreateDbContextAsync();
        await db.Queue.Where(m => m.Id == message.Id).ExecuteDeleteAsync();
    }

    /// <summary>Makes a message visible again, at once or after a delay.</summary>
    public async Task AbandonAsync(QueueMessage message, TimeSpan delay = default)
    {
        await using var db = await databases.CreateDbContextAsync();
        var visibleAt = Now + delay;
        await db.Queue
            .Where(m => m.Id == message.Id)
            .ExecuteUpdateAsync(s => s.SetProperty(m => m.VisibleAt, visibleAt));
    }

    /// <summary>Stops delivering a message, and keeps it for a person to look at.</summary>
    public async Task DeadLetterAsync(QueueMessage message, string reason)
    {
        await using var db = await databases.CreateDbContextAsync();
        await db.Queue
            .Where(m => m.Id == message.Id)
            .ExecuteUpdateAsync(s => s.SetProperty(m => m.DeadLetterReason, reason));
    }

    public async Task<List<QueueMessage>> ListDeadLettersAsync()
    {
        await using var db = await databases.CreateDbContextAsync();
        return await db.Queue.Where(m => m.DeadLetterReason != null).ToListAsync();
    }
}
