using Microsoft.Data.Sqlite;

namespace Fundamentals.Integrations.Tests.Databases;

public sealed class SqlSnapshotTests
{
    private readonly SqlSnapshot _empty = new("CREATE TABLE inbox (key TEXT PRIMARY KEY)");

    [Fact]
    public void TryCommit_FromOneSnapshotTwice_GivesIndependentDatabases()
    {
        var withA = _empty.TryCommit($"INSERT INTO inbox VALUES ({"a"})")!;
        var withB = _empty.TryCommit($"INSERT INTO inbox VALUES ({"b"})")!;
        var withBoth = withA.TryCommit($"INSERT INTO inbox VALUES ({"b"})")!;

        Assert.Equal(["b"], KeysIn(withB));
        Assert.Equal(["a", "b"], KeysIn(withBoth));
        Assert.Equal(["a"], KeysIn(withA));
        Assert.Empty(KeysIn(_empty));
    }

    [Fact]
    public void TryCommit_WithADuplicateKey_UndoesTheWholeTransaction()
    {
        var withA = _empty.TryCommit($"INSERT INTO inbox VALUES ('a')")!;

        Assert.Null(withA.TryCommit($"INSERT INTO inbox VALUES ('b')", $"INSERT INTO inbox VALUES ('a')"));
        Assert.Equal(["a"], KeysIn(withA));
    }

    [Fact]
    public void TryCommit_ThatChangesNothing_ReturnsTheSameSnapshot()
    {
        Assert.Same(_empty, _empty.TryCommit($"DELETE FROM inbox"));
        Assert.NotSame(_empty, _empty.TryCommit($"CREATE TABLE outbox (message TEXT)"));
    }

    [Fact]
    public void TryCommit_WithAMistake_ThrowsAndLeavesTheDatabaseUsable()
    {
        Assert.Throws<SqliteException>(
            () => _empty.TryCommit($"INSERT INTO inbox VALUES ('a')", $"INSERT INTO outbox VALUES ('a')"));

        Assert.Empty(KeysIn(_empty));
    }

    private static IReadOnlyList<string> KeysIn(SqlSnapshot db) => db.List($"SELECT key FROM inbox ORDER BY key");
}
