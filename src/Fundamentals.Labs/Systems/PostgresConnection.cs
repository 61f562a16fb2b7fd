using Npgsql;

namespace Fundamentals.Labs;

/// <summary>How a client connects to one of a lab's PostgreSQL servers.</summary>
internal static class PostgresConnection
{
    /// <summary>Creates the settings for a port on the loopback address.</summary>
    public static NpgsqlConnectionStringBuilder To(int port) => new()
    {
        Host = "127.0.0.1",
        Port = port,
        Username = PostgresPair.User,
        Database = "postgres",

        // Npgsql fills in missing or empty settings from the reader's variables, such as PGOPTIONS and PGTZ.
        Options = "-c statement_timeout=0",
        Timezone = "UTC",
        ClientEncoding = "UTF8",
        RequireAuth = "None",
        SslNegotiation = SslNegotiation.Postgres,
        GssEncryptionMode = GssEncryptionMode.Disable,
    };
}
