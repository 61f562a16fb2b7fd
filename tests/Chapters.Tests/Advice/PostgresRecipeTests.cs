namespace Chapters.Tests.Advice;

/// <summary>The SQL that chapters 00 to 04 recommend works on PostgreSQL. Only one test uses the standby.</summary>
[Trait("Runs", "InFull")]
public sealed class PostgresRecipeTests(PostgresPairSession lab) : IClassFixture<PostgresPairSession>
{
    private const string Execute = """
        async Task<string> Execute(string sql, params (string Name, object Value)[] parameters)
        {
            await using var command = primary.CreateCommand(sql);
            foreach (var (name, value) in parameters)
                command.Parameters.AddWithValue(name, value);
            try
            {
                return $"{await command.ExecuteNonQueryAsync()}";
            }
            catch (PostgresException error) when (error.SqlState == PostgresErrorCodes.UniqueViolation)
            {
                return "unique violation";
            }
        }
        """;

    [Fact]
    public async Task VersionedUpsert_ConcurrentMessagesForTwoNewCarts_KeepsTheNewestOfEach()
    {
        var sql = ReaderSession.ListingOf("00-start-here.ipynb", "at-work");

        var carts = await lab.RunOnPostgresAsync($$"""
            {{Execute}}
            Task Deliver(string id, int version) =>
                Execute(@"{{sql}}", ("id", id), ("items", $"{id}: {version} books"), ("version", version));

            await Execute("CREATE TABLE carts (id text PRIMARY KEY, items text, version int)");
            await Task.WhenAll(Deliver("Ann", 3), Deliver("Ann", 1), Deliver("Bob", 1), Deliver("Bob", 2));
            await Deliver("Ann", 2);
            $"{await RunSql(primary, "SELECT string_agg(items, ', ' ORDER BY id) FROM carts")}"
            """);

        Assert.Equal("Ann: 3 books, Bob: 2 books", carts);
    }

    // Bob's order is new but clashes on another column, so taking any violation for success would make it free.
    [Fact]
    public async Task LedgerInsert_GivenRepeatsAndAnotherClash_IgnoresOnlyTheRepeats()
    {
        var sql = ReaderSession.ListingOf("solutions/01-fallacies.ipynb", "ex5");

        var results = await lab.RunOnPostgresAsync($$"""
            {{Execute}}
            Task<string> Charge(string key) => Execute(@"{{sql}}", ("key", key), ("cents", 2000));

            await Execute("CREATE TABLE charges (key text UNIQUE, cents int)");
            var annsAttempts = await Task.WhenAll(Charge("order 7"), Charge("order 7"), Charge("order 7"));
            await Execute("ALTER TABLE charges ADD receipt int UNIQUE DEFAULT 1");
            $"{string.Join(' ', annsAttempts.Order())}; {await Charge("order 7")}; {await Charge("order 8")}"
            """);

        Assert.Equal("0 0 1; 0; unique violation", results);
    }

    // Chapter 01 says this of a retry that overlaps its first attempt, and of a webhook that arrives twice at once.
    [Theory]
    [InlineData("COMMIT", "found 0, unique violation")]
    [InlineData("ROLLBACK", "found 0, 1")]
    public async Task RepeatedKey_WhileTheFirstAttemptRuns_IsMissedByAQueryButWaitsAtTheIndex(string end, string expected) =>
        Assert.Equal(expected, await lab.RunOnPostgresAsync($$"""
            {{Execute}}
            const string Insert = "INSERT INTO payment_keys VALUES ('P7')";

            await Execute("DROP TABLE IF EXISTS payment_keys; CREATE TABLE payment_keys (key text UNIQUE)");
            var firstAttempt = await primary.OpenConnectionAsync();
            await new NpgsqlCommand($"BEGIN; {Insert}", firstAttempt).ExecuteNonQueryAsync();
            var found = await RunSql(primary, "SELECT count(*) FROM payment_keys");
            var retry = Execute(Insert);
            await PollUntil(primary, "SELECT count(*) = 1 FROM pg_stat_activity WHERE wait_event_type = 'Lock'");
            await new NpgsqlCommand("{{end}}", firstAttempt).ExecuteNonQueryAsync();
            await firstAttempt.DisposeAsync();
            $"found {found}, {await retry}"
            """));

    [Fact]
    public async Task ConditionalDebit_TwoCheckoutsAtOnce_RefusesOneOnlyByItsRowCount()
    {
        var changedRows = await lab.RunOnPostgresAsync($$"""
            {{Execute}}
            Task<string> Debit() => Execute("UPDATE cards SET euros = euros - 80 WHERE euros >= 80");

            await Execute("CREATE TABLE cards AS SELECT 100 AS euros");
            string.Join(' ', (await Task.WhenAll(Debit(), Debit())).Order())
            """);

        Assert.Equal("0 1", changedRows);
    }

    [Fact]
    public async Task SessionToken_AfterAPromotion_IsNeverReachedButTheFallbackReadsTheWrite()
    {
        var position = ReaderSession.SourceOf("04-consistency-models.ipynb", "causal-limits").Split('`')
            .Single(code => code.StartsWith("pg_last_wal_replay_lsn", StringComparison.Ordinal));
        var caughtUp = await lab.RunOnPostgresAsync($$"""
            var check = "SELECT {{position}} >= $1::pg_lsn";

            async Task<string> Save(NpgsqlDataSource writer, string name)
            {
                await RunSql(writer, "UPDATE names SET name = $1", name);
                return $"{await RunSql(writer, "SELECT pg_current_wal_lsn()")}";
            }

            async Task<string> Load(NpgsqlDataSource writer, string token)
            {
                var isReached = await RunSql(standby, check, token);
                var name = await RunSql(isReached is true ? standby : writer, "SELECT name FROM names");
                return $"{isReached}: {name}";
            }

            var firstToken = await Save(primary, "Smith");
            await PollUntil(standby, check, firstToken);
            await Load(primary, firstToken)
            """);
        var lagging = await lab.RunAsync("""
            lab.Network.Partition("postgres1", "postgres2");
            await Load(primary, await Save(primary, "Miller"))
            """);
        var promoted = await lab.RunAsync("""
            await RunSql(standby, "SELECT pg_promote(wait => false)");
            await PollUntil(standby, "SELECT NOT pg_is_in_recovery()");
            await Load(standby, await Save(standby, "Jones"))
            """);
        var isNullOnAPrimary = await lab.RunAsync("""$"{await RunSql(primary, check, firstToken) is DBNull}" """);

        Assert.Equal("True: Smith", caughtUp);
        Assert.Equal("False: Miller", lagging);
        Assert.Equal("False: Jones", promoted);
        Assert.Equal("True", isNullOnAPrimary);
    }
}
