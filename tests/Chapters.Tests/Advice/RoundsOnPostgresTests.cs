namespace Chapters.Tests.Advice;

/// <summary>The attacks and answers of chapters 12 and 16 end on PostgreSQL as they do in their rounds.</summary>
[Trait("Runs", "InCi")]
public sealed class RoundsOnPostgresTests(PostgresPairSession lab) : IClassFixture<PostgresPairSession>
{
    // Runs steps such as "1 COMMIT" on their numbered connections, and names the first that fails.
    private const string Interleave = """
        async Task<string> Interleave(string level, string tables, string result, params string[] steps)
        {
            await RunSql(primary, $"DROP TABLE IF EXISTS account, inbox, rooms, bookings; {tables}");
            await using var first = await primary.OpenConnectionAsync();
            await using var second = await primary.OpenConnectionAsync();
            var failure = "no failure";
            foreach (var step in steps.Prepend($"2 BEGIN ISOLATION LEVEL {level}").Prepend($"1 BEGIN ISOLATION LEVEL {level}"))
            {
                await using var command = new NpgsqlCommand(step[2..], step[0] == '1' ? first : second);
                try { await command.ExecuteNonQueryAsync(); }
                catch (PostgresException error) when (error.SqlState is "40001" or "23505" or "55P03")
                {
                    failure = $"{step.Split(' ')[1]} fails with {error.SqlState}";
                    break;
                }
            }
            return $"{failure}, leaving {await RunSql(primary, result)}";
        }
        """;

    [Theory]
    [InlineData("READ COMMITTED", "no failure, leaving 2")]
    [InlineData("REPEATABLE READ", "UPDATE fails with 40001, leaving 2")]
    public async Task SecondSale_UnderSnapshotIsolation_FailsAtItsUpdate(string level, string expected) =>
        Assert.Equal(expected, await lab.RunOnPostgresAsync(Interleave, $"""
            await Interleave("{level}", "CREATE TABLE account AS SELECT 3 AS stock", "SELECT stock FROM account",
                "1 SELECT stock FROM account", "2 SELECT stock FROM account",
                "1 UPDATE account SET stock = 2", "1 COMMIT", "2 UPDATE account SET stock = 2", "2 COMMIT")
            """));

    [Theory]
    [InlineData("REPEATABLE READ", "no failure, leaving -20")]
    [InlineData("SERIALIZABLE", "COMMIT fails with 40001, leaving 20")]
    public async Task TwoPayments_FromDifferentWallets_OverspendUnlessSerializable(string level, string expected) =>
        Assert.Equal(expected, await lab.RunOnPostgresAsync(Interleave, $"""
            await Interleave("{level}",
                "CREATE TABLE account AS SELECT unnest(ARRAY['cash', 'gift']) AS wallet, 50 AS euros",
                "SELECT sum(euros) FROM account",
                "1 SELECT sum(euros) FROM account", "1 UPDATE account SET euros = -30 WHERE wallet = 'cash'",
                "2 SELECT sum(euros) FROM account", "2 UPDATE account SET euros = 10 WHERE wallet = 'gift'",
                "1 COMMIT", "2 COMMIT")
            """));

    [Fact]
    public async Task TwoPayments_OfWhichOnlyOneIsSerializable_Overspend() =>
        Assert.Equal("no failure, leaving -20", await lab.RunOnPostgresAsync(Interleave, """
            await Interleave("READ COMMITTED",
                "CREATE TABLE account AS SELECT unnest(ARRAY['cash', 'gift']) AS wallet, 50 AS euros",
                "SELECT sum(euros) FROM account",
                "1 SET TRANSACTION ISOLATION LEVEL SERIALIZABLE",
                "1 SELECT sum(euros) FROM account", "2 SELECT sum(euros) FROM account",
                "2 UPDATE account SET euros = 10 WHERE wallet = 'gift'", "2 COMMIT",
                "1 UPDATE account SET euros = -30 WHERE wallet = 'cash'", "1 COMMIT")
            """));

    // NOWAIT fails with 55P03 where the second request would wait for the first.
    [Theory]
    [InlineData("bookings", "no failure, leaving 2")]
    [InlineData("rooms", "SELECT fails with 55P03, leaving 0")]
    public async Task TwoBookings_OfAFreeRoom_TakeTurnsOnlyIfTheyLockARowThatExists(string locked, string expected) =>
        Assert.Equal(expected, await lab.RunOnPostgresAsync(Interleave, $"""
            await Interleave("READ COMMITTED",
                "CREATE TABLE rooms AS SELECT 7 AS room; CREATE TABLE bookings (room int)",
                "SELECT count(*) FROM bookings",
                "1 SELECT * FROM {locked} WHERE room = 7 FOR UPDATE",
                "2 SELECT * FROM {locked} WHERE room = 7 FOR UPDATE NOWAIT",
                "1 INSERT INTO bookings VALUES (7)", "1 COMMIT", "2 INSERT INTO bookings VALUES (7)", "2 COMMIT")
            """));

    [Theory]
    [InlineData("", "no failure, leaving 60")]
    [InlineData("PRIMARY KEY", "INSERT fails with 23505, leaving 80")]
    public async Task TwoHandlers_ThatBothFindNoKey_DebitTwiceWithoutAPrimaryKey(string constraint, string expected) =>
        Assert.Equal(expected, await lab.RunOnPostgresAsync(Interleave, $"""
            await Interleave("READ COMMITTED",
                "CREATE TABLE account AS SELECT 100 AS balance; CREATE TABLE inbox (key TEXT {constraint})",
                "SELECT balance FROM account",
                "1 SELECT COUNT(*) FROM inbox", "2 SELECT COUNT(*) FROM inbox",
                "1 INSERT INTO inbox VALUES ('order 1')", "1 UPDATE account SET balance = balance - 20", "1 COMMIT",
                "2 INSERT INTO inbox VALUES ('order 1')", "2 UPDATE account SET balance = balance - 20", "2 COMMIT")
            """));
}
