using Microsoft.Data.Sqlite;
using Microsoft.EntityFrameworkCore;
using Npgsql;

namespace Shop;

public static class DuplicateKeys
{
    private const int SqlitePrimaryKeyViolation = 1555;

    /// <summary>Tells whether a row with the same primary key exists.</summary>
    public static bool IsDuplicateKey(this DbUpdateException error) => error.InnerException switch
    {
        PostgresException { SqlState: PostgresErrorCodes.UniqueViolation } postgres =>
            postgres.ConstraintName == $"PK_{postgres.TableName}",
        SqliteException sqlite => sqlite.SqliteExtendedErrorCode == SqlitePrimaryKeyViolation,
        _ => false,
    };
}
