using Fundamentals.Labs;
using Npgsql;

[assembly: AssemblyFixture(typeof(PostgresServers))]

namespace Incidents.Harness;

/// <summary>Starts PostgreSQL with the lab kit when a test first needs it, and stops it after the last test.</summary>
public sealed class PostgresServers : IAsyncDisposable
{
    private static readonly Lazy<Lab> Lab = new();
    private static readonly Lazy<(string, string)> Started = new(() => StartAsync().GetAwaiter().GetResult());

    internal static (string Primary, string Standby) ConnectionStrings => Started.Value;

    public ValueTask DisposeAsync() => Lab.IsValueCreated ? Lab.Value.DisposeAsync() : default;

    private static async Task<(string, string)> StartAsync()
    {
        var pair = await PostgresPair.StartAsync(Lab.Value);
        await using var example = pair.Connect("shop", pair.Primary.Name);
        return (At(pair.Primary), At(pair.Standby));

        // Without the lab's proxies, and without real timeouts, because a test may hold a lock for a long time.
        string At(LabServer server) => new NpgsqlConnectionStringBuilder(example.ConnectionString)
        {
            Port = server.Port,
            Timeout = 0,
            CommandTimeout = 0,
            SslMode = SslMode.Disable,
            GssEncryptionMode = GssEncryptionMode.Disable,
        }.ToString();
    }
}
