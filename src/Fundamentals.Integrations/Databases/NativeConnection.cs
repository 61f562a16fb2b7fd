using Microsoft.Data.Sqlite;

namespace Fundamentals.Integrations;

/// <summary>SQLite as any program on .NET has it.</summary>
internal sealed class NativeConnection : IConnection
{
    private readonly SqliteConnection _connection;

    public NativeConnection(string database)
    {
        _connection = new SqliteConnection($"Data Source={database};Mode=Memory;Cache=Shared;Pooling=False");
        _connection.Open();
    }

    public (int Changed, object? Value) Run(string sql, params object?[] values)
    {
        using var command = _connection.CreateCommand();
        command.CommandText = sql;
        foreach (var (i, value) in values.Index())
            command.Parameters.AddWithValue($"$value{i}", value ?? DBNull.Value);
        using var reader = command.ExecuteReader();
        var first = reader.Read() && !reader.IsDBNull(0) ? reader.GetValue(0) : null;
        while (reader.NextResult())
        {
            // The statements after a query run only now.
        }

        return (reader.RecordsAffected, first);
    }

    public void Dispose() => _connection.Dispose();
}
