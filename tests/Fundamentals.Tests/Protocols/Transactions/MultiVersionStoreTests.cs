using Fundamentals.Simulator;
using Fundamentals.Transactions;

namespace Fundamentals.Tests.Transactions;

public sealed class MultiVersionStoreTests
{
    private static readonly string[] Keys = ["x", "y", "z"];

    [Theory]
    [InlineData(Isolation.ReadUncommitted, 11, 11)]
    [InlineData(Isolation.ReadCommitted, 10, 11)]
    [InlineData(Isolation.Snapshot, 10, 10)]
    [InlineData(Isolation.Serializable, 10, 10)]
    public void Read_BeforeAndAfterAnotherCommit_ReturnsWhatTheLevelSelects(Isolation level, int before, int after)
    {
        var store = NewStore(level);
        var (writer, reader) = (store.Begin("writer"), store.Begin("reader"));

        writer.Write("x", 11);
        Assert.Equal((11, before, 10), (writer.Read("x"), reader.Read("x"), store["x"]));
        Assert.True(writer.TryCommit());
        Assert.Equal(after, reader.Read("x"));
        Assert.True(reader.TryCommit());
    }

    [Theory]
    [InlineData(Isolation.ReadCommitted, "x", AnomalyKind.LostUpdate)]
    [InlineData(Isolation.Snapshot, "x", null)]
    [InlineData(Isolation.Snapshot, "y", AnomalyKind.WriteSkew)]
    [InlineData(Isolation.Serializable, "x", null)]
    [InlineData(Isolation.Serializable, "y", null)]
    public void TryCommit_AfterAConcurrentWrite_AbortsOrLeavesTheAnomaly(
        Isolation level, string key, AnomalyKind? anomaly)
    {
        var store = NewStore(level);
        var (first, second) = (store.Begin("first"), store.Begin("second"));
        first.Write("x", first.Read("x") + first.Read(key));
        second.Write(key, second.Read("x") + second.Read(key) + 1);

        Assert.Equal((true, anomaly is not null), (first.TryCommit(), second.TryCommit()));
        Assert.Equal(anomaly is not null, store[key] == 21);
        var report = IsolationChecker.Check(store.History, IsolationModel.Serializable);
        Assert.True(anomaly is { } kind ? report.Has(kind) : report.IsSatisfied, $"{report}");
    }

    [Fact]
    public void Rollback_AfterADirtyRead_DiscardsTheWriteAndLeavesAnAbortedRead()
    {
        var store = NewStore(Isolation.ReadUncommitted);
        var (writer, reader) = (store.Begin("writer"), store.Begin("reader"));
        writer.Write("x", 11);
        reader.Read("x");
        reader.TryCommit();
        writer.Rollback();
        store.Begin("later").Read("x");

        Assert.Equal(
            ["writer: write x = 11", "reader: read x → 11", "reader: commit", "writer: rollback", "later: read x → 10"],
            store.Statements.Select(each => $"{each.Transaction}: {each.Statement}"));
        Assert.True(IsolationChecker.Check(store.History, IsolationModel.ReadCommitted).Has(AnomalyKind.AbortedRead));
    }

    [Theory]
    [InlineData(0, 11)]
    [InlineData(1, 10)]
    [InlineData(5, 10)]
    public void BeginOnReplica_ThatLags_IsSerializableButNotStrict(int commitsBehind, int expected)
    {
        var store = NewStore(Isolation.Serializable);
        var writer = store.Begin("writer");
        writer.Write("x", 11);
        writer.TryCommit();
        var reader = store.BeginOnReplica("reader", commitsBehind);

        Assert.Equal((expected, true), (reader.Read("x"), reader.TryCommit()));
        Assert.True(Satisfies(store, IsolationModel.Serializable));
        Assert.Equal(commitsBehind == 0, Satisfies(store, IsolationModel.StrictSerializable));
    }

    [Fact]
    public void History_OfRandomInterleavings_SatisfiesItsLevelButNotTheNext()
    {
        static bool Always(Isolation level, IsolationModel model) =>
            Enumerable.Range(0, 100).All(seed => Satisfies(RunRandom(level, (ulong)seed), model));

        Assert.False(Always(Isolation.ReadUncommitted, IsolationModel.ReadCommitted));
        Assert.True(Always(Isolation.ReadCommitted, IsolationModel.ReadCommitted));
        Assert.False(Always(Isolation.ReadCommitted, IsolationModel.SnapshotIsolation));
        Assert.True(Always(Isolation.Snapshot, IsolationModel.SnapshotIsolation));
        Assert.False(Always(Isolation.Snapshot, IsolationModel.Serializable));
        Assert.True(Always(Isolation.Serializable, IsolationModel.StrictSerializable));
    }

    [Fact]
    public void Methods_Misused_SayWhatToDo()
    {
        var store = NewStore(Isolation.Snapshot);
        var ann = store.Begin("Ann");

        Assert.Equal(
            "There is no row 'w'. The rows are: x, y, z.",
            Assert.Throws<KeyNotFoundException>(() => ann.Write("w", 1)).Message);
        Assert.True(ann.TryCommit());
        Assert.Equal(
            "The transaction 'Ann' has ended. To retry it, begin a new one.",
            Assert.Throws<InvalidOperationException>(() => ann.Read("x")).Message);
        Assert.Throws<InvalidOperationException>(() => store.BeginOnReplica("Bob", 0).Write("x", 1));
        Assert.Throws<ArgumentException>(() => new MultiVersionStore(Isolation.Snapshot, ("x", 1), ("x", 2)));
    }

    private static MultiVersionStore NewStore(Isolation level) => new(level, Keys.Select(key => (key, 10)));

    private static bool Satisfies(MultiVersionStore store, IsolationModel model) =>
        IsolationChecker.Check(store.History, model).IsSatisfied;

    private static MultiVersionStore RunRandom(Isolation level, ulong seed)
    {
        var random = new RandomStream(seed, "interleaving");
        var store = NewStore(level);
        var sessions = new StoreTransaction?[3];
        for (var step = 0; step < 60; step++)
        {
            var session = random.Next(sessions.Length);
            var transaction = sessions[session] is { IsActive: true } active ? active : store.Begin($"T{step}");
            sessions[session] = transaction;
            switch (random.Next(10))
            {
                case < 4:
                    transaction.Read(random.Pick(Keys));
                    break;
                case < 7:
                    transaction.Write(random.Pick(Keys), random.Next(3));
                    break;
                case < 9:
                    transaction.TryCommit();
                    break;
                default:
                    transaction.Rollback();
                    break;
            }
        }

        return store;
    }
}
