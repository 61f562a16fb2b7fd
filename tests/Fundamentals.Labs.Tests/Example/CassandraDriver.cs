using System.Collections;
using System.Net;

// What the example uses of Cassandra's driver, as its version 3.22 declares it. Nothing here runs the example, and compiling it takes no more.
namespace Cassandra;

internal enum ConsistencyLevel
{
    One = 1,
    Quorum = 4,
}

internal interface ISession
{
    Task<RowSet> ExecuteAsync(IStatement statement);
}

internal interface IStatement
{
    IStatement SetConsistencyLevel(ConsistencyLevel? consistency);
}

internal abstract class Cluster : IDisposable
{
    public static Builder Builder() => throw new NotSupportedException();

    public abstract ICollection<Host> AllHosts();

    public abstract Task<ISession> ConnectAsync();

    public abstract void Dispose();
}

internal abstract class Builder
{
    public abstract Builder AddContactPoint(string address);

    public abstract Builder WithPort(int port);

    public abstract Cluster Build();
}

internal abstract class Host
{
    public abstract IPEndPoint Address { get; }
}

internal abstract class Row
{
    public abstract T GetValue<T>(string name);
}

internal abstract class RowSet : IEnumerable<Row>
{
    public abstract IEnumerator<Row> GetEnumerator();

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();
}

internal sealed class SimpleStatement(string query, params object[] values) : IStatement
{
    public IStatement SetHost(Host host) => throw new NotSupportedException($"{host}: {query}, {values.Length}");

    public IStatement SetConsistencyLevel(ConsistencyLevel? consistency) => throw new NotSupportedException();
}
