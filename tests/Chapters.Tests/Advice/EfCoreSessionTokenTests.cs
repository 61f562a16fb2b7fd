namespace Chapters.Tests.Advice;

/// <summary>Chapter 04's token recipe, with EF Core and a connection string that alternates between two servers.</summary>
[Trait("Runs", "InFull")]
public sealed class EfCoreSessionTokenTests(PostgresPairSession lab) : IClassFixture<PostgresPairSession>
{
    private const string Transaction = "await using var transaction = await replica.Database.BeginTransactionAsync();";
    private const string Strategy = "replica.Database.CreateExecutionStrategy().ExecuteAsync";
    private const string Read = "var db =";

    // The lab has one standby, which lags. The primary plays a second one, so it needs a replay position.
    private const string TwoReplicas = """
        using Microsoft.EntityFrameworkCore;

        record Address([property: System.ComponentModel.DataAnnotations.Key] int UserId, string Street);

        class ProfileDb(NpgsqlDataSource source) : DbContext
        {
            public DbSet<Address> Addresses => Set<Address>();
            protected override void OnConfiguring(DbContextOptionsBuilder options) =>
                options.UseNpgsql(source, npgsql => npgsql.EnableRetryOnFailure(5, TimeSpan.Zero, null));
        }

        await RunSql(primary, new ProfileDb(primary).Database.GenerateCreateScript());
        await RunSql(primary, "CREATE FUNCTION public.pg_last_wal_replay_lsn() RETURNS pg_lsn LANGUAGE sql AS "
            + "'SELECT coalesce(pg_catalog.pg_last_wal_replay_lsn(), pg_current_wal_lsn())'");
        await RunSql(primary, "INSERT INTO \"Addresses\" VALUES (1, 'Elm St')");
        var oldPosition = $"{await RunSql(primary, "SELECT pg_current_wal_lsn()")}";
        await PollUntil(standby, "SELECT pg_last_wal_replay_lsn() >= $1::pg_lsn", oldPosition);
        lab.Network.Partition("postgres1", "postgres2");
        await RunSql(primary, "UPDATE \"Addresses\" SET \"Street\" = 'Oak St'");
        var token = $"{await RunSql(primary, "SELECT pg_current_wal_lsn()")}";

        int PortOf(NpgsqlDataSource source) => new NpgsqlConnectionStringBuilder(source.ConnectionString).Port;
        var replicas = new NpgsqlConnectionStringBuilder(primary.ConnectionString)
        {
            Host = $"127.0.0.1:{PortOf(primary)},127.0.0.1:{PortOf(standby)}",
            LoadBalanceHosts = true,
            SearchPath = "public,pg_catalog",
            ApplicationName = "reader",
        };
        Task BreakConnections() => RunSql(primary,
            "SELECT count(pg_terminate_backend(pid, 4000)) FROM pg_stat_activity WHERE application_name = 'reader'");
        """;

    [Fact]
    public async Task Read_OnAlternatingReplicas_IsFreshAfterABrokenConnectionOnlyInATransaction()
    {
        await lab.RunOnPostgresAsync(TwoReplicas);
        var listing = ReaderSession.ListingOf("04-consistency-models.ipynb", "token-listing");
        var oneContext = listing.Edit(Transaction, "").Edit(Strategy, "Task.Run");
        var opened = listing.Edit(Transaction, "await replica.Database.OpenConnectionAsync();").Edit(Strategy, "Task.Run");

        Assert.Equal("Oak St", await ListStreetsAsync(listing));
        Assert.Equal("Oak St", await ListStreetsAsync(listing.Edit(Read, $"await BreakConnections(); {Read}")));
        Assert.Contains("Elm St", await ListStreetsAsync(oneContext));
        Assert.Equal("Oak St", await ListStreetsAsync(opened));
        Assert.Contains("Elm St", await ListStreetsAsync(opened.Edit(Read, $"await BreakConnections(); {Read}")));
    }

    private Task<string?> ListStreetsAsync(string read) => lab.RunAsync($$"""
        async Task<Address> Load(ProfileDb replica, ProfileDb primary, int userId)
        {
            {{read}}
        }

        var streets = new SortedSet<string>();
        await using (var servers = NpgsqlDataSource.Create(replicas))
        {
            for (var request = 0; request < 4; request++)
            {
                await using ProfileDb replicaDb = new(servers), primaryDb = new(primary);
                streets.Add((await Load(replicaDb, primaryDb, userId: 1)).Street);
            }
        }
        string.Join(", ", streets)
        """);
}
