using Microsoft.EntityFrameworkCore;

namespace Shop;

public abstract class ShopSchema(DbContextOptions options) : DbContext(options)
{
    public DbSet<Product> Products => Set<Product>();

    public DbSet<Order> Orders => Set<Order>();

    public DbSet<PointsEntry> Points => Set<PointsEntry>();

    public DbSet<QueueMessage> Queue => Set<QueueMessage>();

    public DbSet<OutboxMessage> Outbox => Set<OutboxMessage>();

    public DbSet<InboxEntry> Inbox => Set<InboxEntry>();

    protected override void OnModelCreating(ModelBuilder modelBuilder)
    {
        modelBuilder.Entity<Order>().Property(order => order.Status).HasConversion<string>();
        modelBuilder.Entity<Product>().HasData(Product.Samples);
    }
}
