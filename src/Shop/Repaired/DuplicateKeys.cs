using Microsoft.Data.Sqlite;
using Microsoft.EntityFrameworkCore;
using Npgsql;

namespace Shop;

/// <summary>Knows the errors of PostgreSQL and SQLite. Another database needs its own case below.</summary>
public static class DuplicateKeys
{
    /// <summary>Tells whether a save failed because this entity's table has such a row.</summary>
    public static bool IsDuplicateKey<TEntity>(this DbUpdateException error, DbContext db) =>
        IsDuplicateIn(db.Model.FindEntityType(typeof(TEntity))?.GetTableName(), error);

    /// <summary>The same for any of the save's tables. Use it only if it writes to one.</summary>
    public static bool IsDuplicateKey(this DbUpdateException error) =>
        error.Entries.Any(entry => IsDuplicateIn(entry.Metadata.GetTableName(), error));

    // Match the table, because a clash in another one doesn't mean that the work is already done.
    // If you partition the table, match its partitions instead, which is what PostgreSQL reports.
    private static bool IsDuplicateIn(string? table, Exception error) => error.InnerException switch
    {
        PostgresException { SqlState: PostgresErrorCodes.UniqueViolation } postgres =>
            postgres.TableName == table,
        SqliteException sqlite => sqlite.Message.Contains($"UNIQUE constraint failed: {table}."),
        _ => false,
    };
}
