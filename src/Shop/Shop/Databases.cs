using System.Data.Common;
using Microsoft.EntityFrameworkCore;

namespace Shop;

/// <summary>The primary database.</summary>
public sealed class ShopDb(DbContextOptions<ShopDb> options) : ShopSchema(options);

/// <summary>A read replica, which takes load off the primary.</summary>
public sealed class ReplicaDb(DbContextOptions<ReplicaDb> options) : ShopSchema(options);

public static class Databases
{
    public static void AddDatabases(this IServiceCollection services, IConfiguration settings)
    {
        var database = settings["Database"];
        if (database is not ("Sqlite" or "Postgres"))
        {
            throw new InvalidOperationException(
                $"The setting Database is '{database}'. Set it to Sqlite or Postgres.");
        }

        var primary = settings.GetConnectionString(database);
        var replica = settings.GetConnectionString("Replica") ?? primary;
        services.AddDbContextFactory<ShopDb>(options => Use(options, primary));
        services.AddDbContextFactory<ReplicaDb>(options => Use(options, replica));

        void Use(DbContextOptionsBuilder options, string? connection)
        {
            if (database == "Postgres")
                options.UseNpgsql(connection);
            else
                options.UseSqlite(connection);
        }
    }

    // There are no migrations, so delete the database after you change the schema.
    public static async Task CreateDatabaseAsync(this IServiceProvider services)
    {
        await using var scope = services.CreateAsyncScope();
        var database = scope.ServiceProvider.GetRequiredService<ShopDb>().Database;
        for (var attempt = 1; ; attempt++)
        {
            try
            {
                await database.EnsureCreatedAsync();
                return;
            }
            catch (DbException) when (attempt < 5)
            {
                // Another server may be creating it at this moment.
                await Task.Delay(200 * attempt);
            }
        }
    }
}
