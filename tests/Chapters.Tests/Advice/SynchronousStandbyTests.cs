namespace Chapters.Tests.Advice;

/// <summary>Chapter 02's two conditional writes, on a PostgreSQL primary that loses its synchronous standby.</summary>
[Trait("Runs", "InFull")]
public sealed class SynchronousStandbyTests(PostgresPairSession lab) : IClassFixture<PostgresPairSession>
{
    private static readonly string Checkouts = $$"""
        using Microsoft.EntityFrameworkCore;

        class Seat
        {
            public string Id { get; set; } = "";
            public int? OrderId { get; set; }
        }

        class TicketDb(NpgsqlDataSource source) : DbContext
        {
            public DbSet<Seat> Seats => Set<Seat>();
            protected override void OnConfiguring(DbContextOptionsBuilder options) => options.UseNpgsql(source);
        }

        async Task<bool> Sell(TicketDb db, string seatId, int orderId)
        {
            {{ReaderSession.ListingOf("02-cap.ipynb", "race-why")}}
        }

        async Task<bool> SellCarefully(TicketDb db, string seatId, int orderId)
        {
            {{ReaderSession.ListingOf("02-cap.ipynb", "sync-standby")}}
        }

        async Task<string> Try(
            Func<TicketDb, string, int, Task<bool>> sell, NpgsqlDataSource server, string seatId, int orderId)
        {
            await using var db = new TicketDb(server);
            try
            {
                return await sell(db, seatId, orderId) ? "sold" : "taken";
            }
            catch (TimeoutException)
            {
                return "unknown";
            }
        }
        """;

    [Fact]
    public async Task Sale_WhileTheStandbyIsCutOff_IsConfirmedTwiceUnlessItChecksForTheWarning()
    {
        var healthy = await lab.RunOnPostgresAsync(Checkouts, """
            await RunSql(primary, new TicketDb(primary).Database.GenerateCreateScript());
            await RunSql(primary, "INSERT INTO \"Seats\" VALUES ('14A'), ('14B'), ('14C'), ('14D'), ('14E')");
            await RunSql(primary, "ALTER SYSTEM SET synchronous_standby_names = 'postgres2'");
            await RunSql(primary, "SELECT pg_reload_conf()");
            await PollUntil(primary, "SELECT sync_state = 'sync' FROM pg_stat_replication");
            await RunSql(primary, "CHECKPOINT"); // The checkpointer is what tells commits to wait.
            $"{await Try(SellCarefully, primary, "14A", 1)} {await Try(SellCarefully, primary, "14A", 2)}"
            """);
        var timedOut = await lab.RunAsync("""
            await RunSql(standby, "ALTER SYSTEM SET primary_conninfo = ''");
            await RunSql(standby, "SELECT pg_reload_conf()");
            await PollUntil(primary, "SELECT count(*) = 0 FROM pg_stat_replication");
            string.Join(' ', await Task.WhenAll(Try(Sell, primary, "14B", 1), Try(SellCarefully, primary, "14C", 1)))
            """);
        var canceledRetry = await lab.RunAsync("""
            var retry = Try(SellCarefully, primary, "14C", 1);
            await PollUntil(primary, "SELECT pg_cancel_backend(pid) FROM pg_stat_activity WHERE wait_event = 'SyncRep'");
            await retry
            """);
        var withoutWarnings = await lab.RunAsync("""
            async Task<string> SellAndCancelTheWait(string seatId, string? options)
            {
                await using var server = NpgsqlDataSource.Create(
                    new NpgsqlConnectionStringBuilder(primary.ConnectionString) { Options = options });
                var sale = Try(SellCarefully, server, seatId, 1);
                await PollUntil(primary, "SELECT pg_cancel_backend(pid) FROM pg_stat_activity WHERE wait_event = 'SyncRep'");
                return await sale;
            }

            await RunSql(primary, "ALTER SYSTEM SET client_min_messages = error");
            await RunSql(primary, "SELECT pg_reload_conf()");
            await PollUntil(primary, "SELECT current_setting('client_min_messages') = 'error'");
            $"{await SellAndCancelTheWait("14D", null)} {await SellAndCancelTheWait("14E", "-c client_min_messages=warning")}"
            """);
        var promoted = await lab.RunAsync("""
            await RunSql(standby, "SELECT pg_promote(wait => false)");
            await PollUntil(standby, "SELECT NOT pg_is_in_recovery()");
            $"{await Try(Sell, standby, "14A", 2)} {await Try(Sell, standby, "14B", 2)}"
            """);

        Assert.Equal("sold taken", healthy);
        Assert.Equal("sold unknown", timedOut);
        Assert.Equal("unknown", canceledRetry);
        Assert.Equal("sold unknown", withoutWarnings);
        Assert.Equal("taken sold", promoted);
    }
}
