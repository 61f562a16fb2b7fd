namespace Fundamentals.Integrations;

/// <summary>A connection to an SQLite database in memory, which lives as long as any connection to it is open.</summary>
internal interface IConnection : IDisposable
{
    /// <summary>Connects to the database of a name; if there is none, to a new one.</summary>
    static IConnection Open(string database) => OperatingSystem.IsBrowser() ? new BrowserConnection(database) : new NativeConnection(database);

    /// <summary>Runs statements.</summary>
    /// <param name="sql">The statements.</param>
    /// <param name="values">What <c>$value0</c>, <c>$value1</c> and so on stand for in them.</param>
    /// <returns>How many rows they changed, -1 if they only read; and the first column of the first row, null for none or NULL.</returns>
    /// <exception cref="Microsoft.Data.Sqlite.SqliteException">The database refuses.</exception>
    (int Changed, object? Value) Run(string sql, params object?[] values);
}
