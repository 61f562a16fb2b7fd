using Npgsql;

namespace Fundamentals.Labs;

/// <summary>Starts a single PostgreSQL server for experiments with transactions.</summary>
public static class PostgresServer
{
    private const int MaxConnectAttempts = 600;
    private static readonly TimeSpan ConnectInterval = TimeSpan.FromMilliseconds(50);

    /// <summary>
    /// Starts a server named <c>postgres</c> and waits until it answers queries. Connections bypass the lab's network,
    /// and have a <c>deadlock_timeout</c> of 20 ms instead of 1 s, so that deadlocks don't dominate the running time.
    /// </summary>
    /// <param name="lab">The lab that stops the server and disposes of the data source.</param>
    /// <exception cref="LabException">PostgreSQL isn't installed, or doesn't start.</exception>
    public static async Task<NpgsqlDataSource> StartAsync(Lab lab)
    {
        ArgumentNullException.ThrowIfNull(lab);
        var server = await PostgresPair.StartEmptyAsync(lab, "postgres", Lab.FreePort());
        var settings = PostgresConnection.To(server.Port);
        settings.Options = "-c deadlock_timeout=20ms";
        settings.MaxPoolSize = 50;
        settings.Timeout = 60;
        var dataSource = NpgsqlDataSource.Create(settings);
        lab.Add(dataSource);
        await WaitUntilReadyAsync(dataSource);
        return dataSource;
    }

    // The server listens on its port before it has finished starting.
    private static async Task WaitUntilReadyAsync(NpgsqlDataSource dataSource)
    {
        for (var attempt = 0; attempt < MaxConnectAttempts; attempt++)
        {
            try
            {
                await using var connection = await dataSource.OpenConnectionAsync();
                return;
            }
            catch (PostgresException error) when (error.SqlState == PostgresErrorCodes.CannotConnectNow)
            {
                await Task.Delay(ConnectInterval);
            }
        }

        throw new LabException("PostgreSQL was still starting after 30 s. Check the machine's load and try again.");
    }
}
