namespace Chapters.Tests.Advice;

/// <summary>Chapter 04's token recipe, with EF Core. Ann has moved to Oak St, and the standby still says Elm St.</summary>
[Trait("Runs", "InFull")]
public sealed class EfCoreSessionTokenTests(PostgresPairSession lab) : IClassFixture<PostgresPairSession>
{
    private const string Transaction = "await using var transaction = await replica.Database.BeginTransactionAsync();";
    private const string AfterTheCheck = "if (hasCaughtUp";

    // The lab has one standby, which lags. The primary plays a second one, so it needs a replay position.
    private const string Servers = """
        using System.Data.Common;
        using System.Net;
        using System.Net.Sockets;
        using Microsoft.EntityFrameworkCore;
        using Microsoft.Extensions.Logging;
        using NpgsqlTypes;

        record Address([property: System.ComponentModel.DataAnnotations.Key] int UserId, string Street);

        class ProfileDb(NpgsqlDataSource source, int retries = 0) : DbContext
        {
            public DbSet<Address> Addresses => Set<Address>();
            protected override void OnConfiguring(DbContextOptionsBuilder options) => options.UseNpgsql(source, npgsql =>
            {
                if (retries > 0)
                    npgsql.EnableRetryOnFailure(retries);
            });
        }

        await RunSql(primary, new ProfileDb(primary).Database.GenerateCreateScript());
        await RunSql(primary, "CREATE FUNCTION public.pg_last_wal_replay_lsn() RETURNS pg_lsn LANGUAGE sql AS "
            + "'SELECT coalesce(pg_catalog.pg_last_wal_replay_lsn(), pg_current_wal_lsn())'");
        await RunSql(primary, "INSERT INTO \"Addresses\" VALUES (1, 'Elm St')");
        var bobsToken = $"{await RunSql(primary, "SELECT pg_current_wal_lsn()")}";
        await PollUntil(standby, "SELECT pg_last_wal_replay_lsn() >= $1::pg_lsn", bobsToken);
        lab.Network.Partition("postgres1", "postgres2");
        await RunSql(primary, "UPDATE \"Addresses\" SET \"Street\" = 'Oak St'");
        var annsToken = $"{await RunSql(primary, "SELECT pg_current_wal_lsn()")}";

        ILogger logger = Microsoft.Extensions.Logging.Abstractions.NullLogger.Instance;
        int PortOf(NpgsqlDataSource source) => new NpgsqlConnectionStringBuilder(source.ConnectionString).Port;
        NpgsqlDataSource ConnectReplicas(params int[] ports) =>
            NpgsqlDataSource.Create(new NpgsqlConnectionStringBuilder(primary.ConnectionString)
            {
                Host = string.Join(',', ports.Select(port => $"127.0.0.1:{port}")),
                LoadBalanceHosts = true,
                SearchPath = "public,pg_catalog",
                ApplicationName = "reader",
                MaxPoolSize = 2,
            });
        const string EndReaders =
            "SELECT count(pg_terminate_backend(pid, 4000)) FROM pg_stat_activity WHERE application_name = 'reader'";
        """;

    private static string Listing => ReaderSession.ListingOf("04-consistency-models.ipynb", "token-listing");

    [Fact]
    public async Task Read_OnAlternatingReplicas_IsFreshOnlyInATransaction()
    {
        const string FourReads = """
            await using var replicas = ConnectReplicas(PortOf(primary), PortOf(standby));
            var streets = new SortedSet<string?>();
            for (var request = 0; request < 4; request++)
                streets.Add(await Visit(replicas, annsToken));
            return string.Join(", ", streets);
            """;
        var interrupted = Listing.Edit(AfterTheCheck, $"await BreakConnections(); {AfterTheCheck}");

        Assert.Equal("Oak St", await RunAsync(Listing, FourReads));
        Assert.Equal("Oak St", await RunAsync(interrupted, FourReads));
        Assert.Contains("Elm St", await RunAsync(Listing.Edit(Transaction, ""), FourReads));
    }

    [Theory]
    [InlineData("annsToken", "Oak St")]
    [InlineData("bobsToken", "Elm St")]
    [InlineData("null", "Elm St")]
    [InlineData("\"\"", "Elm St")]
    [InlineData("\"FFFF/not a position\"", "Elm St")]
    public async Task Read_GoesToThePrimary_OnlyForATokenThatTheReplicaLacks(string token, string street) =>
        Assert.Equal(street, await RunAsync(Listing, $"return await Visit(standby, {token});"));

    [Fact]
    public async Task Read_WhileOthersWaitForAStalledPrimary_GetsAConnectionToTheReplica() =>
        Assert.Equal("Elm St, then Oak St, Oak St", await RunAsync(Listing, """
            await using var replicas = ConnectReplicas(PortOf(standby));
            await using var blocker = await primary.OpenConnectionAsync();
            await new NpgsqlCommand("BEGIN; LOCK \"Addresses\"", blocker).ExecuteNonQueryAsync();
            Task<string?>[] anns = [Visit(replicas, annsToken), Visit(replicas, annsToken)];
            await PollUntil(primary, "SELECT count(*) = 2 FROM pg_stat_activity WHERE wait_event_type = 'Lock'");

            var bobs = await Visit(replicas, bobsToken);

            await new NpgsqlCommand("ROLLBACK", blocker).ExecuteNonQueryAsync();
            return $"{bobs}, then {string.Join(", ", await Task.WhenAll(anns))}";
            """));

    [Fact]
    public async Task Read_FromAReplicaThatIsDown_GoesToThePrimary() => Assert.Equal("Oak St", await RunAsync(Listing, """
        using var notListening = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        notListening.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        await using var replicas = ConnectReplicas(((IPEndPoint)notListening.LocalEndPoint!).Port);
        return await Visit(replicas, bobsToken);
        """));

    [Fact]
    public async Task Read_WithRetriesOnTheReplica_Throws() => Assert.Contains(
        "does not support user-initiated transactions",
        await RunAsync(Listing, """
            try { return await Visit(standby, bobsToken, retries: 1); }
            catch (InvalidOperationException error) { return error.Message; }
            """));

    private async Task<string?> RunAsync(string listing, string scenario)
    {
        if (await lab.RunOnPostgresAsync("""$"{await RunSql(primary, "SELECT to_regclass('\"Addresses\"') IS NULL")}" """) == "True")
            await lab.RunAsync(Servers);
        return await lab.RunAsync($$"""
            Task BreakConnections() => RunSql(primary, EndReaders);

            async Task<Address?> Read(ProfileDb replica, ProfileDb primary, string? token, int userId)
            {
                {{listing}}
            }

            async Task<string?> Visit(NpgsqlDataSource replicas, string? token, int retries = 0)
            {
                await using ProfileDb replicaDb = new(replicas, retries), primaryDb = new(primary);
                return (await Read(replicaDb, primaryDb, token, userId: 1))?.Street;
            }

            async Task<string?> RunScenario()
            {
                {{scenario}}
            }

            await RunScenario()
            """);
    }
}
