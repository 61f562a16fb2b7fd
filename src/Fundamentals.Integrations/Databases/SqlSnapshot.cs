using System.ComponentModel;
using System.Globalization;
using Microsoft.Data.Sqlite;

namespace Fundamentals.Integrations;

/// <summary>
/// A real SQLite database at one moment. It never changes, and it remembers its answers, so the hundreds of runs of a
/// search can share one and rarely wait for SQLite. It isn't thread-safe.
/// </summary>
[ImmutableObject(true)]
public sealed class SqlSnapshot
{
    private const int ConstraintFailed = 19;

    private readonly Engine _engine;
    private readonly SqlSnapshot? _previous;
    private readonly FormattableString[] _transaction;
    private readonly Dictionary<string, string[]> _rowsByQuery = new(StringComparer.Ordinal);
    private readonly Dictionary<string, SqlSnapshot?> _nextByTransaction = new(StringComparer.Ordinal);

    /// <summary>Creates a new database.</summary>
    /// <param name="tables">The statements that create its tables and first rows.</param>
    public SqlSnapshot(string tables)
        : this(new Engine(tables), previous: null, transaction: []) => ArgumentException.ThrowIfNullOrWhiteSpace(tables);

    private SqlSnapshot(Engine engine, SqlSnapshot? previous, FormattableString[] transaction)
    {
        _engine = engine;
        _previous = previous;
        _transaction = transaction;
    }

    /// <summary>Returns the text of each row that a query finds.</summary>
    /// <param name="query">A SELECT of one column. Its interpolated values become parameters.</param>
    /// <exception cref="SqliteException">The database refuses it.</exception>
    public IReadOnlyList<string> List(FormattableString query)
    {
        ArgumentNullException.ThrowIfNull(query);
        var key = KeyOf(query);
        if (!_rowsByQuery.TryGetValue(key, out var rows))
            _rowsByQuery[key] = rows = [.. _engine.List(this, query)];
        return rows;
    }

    /// <summary>Returns the database after a transaction, or null if a constraint such as a unique key undoes it.</summary>
    /// <param name="statements">Its statements. Their interpolated values become parameters.</param>
    /// <exception cref="SqliteException">The database refuses one for another reason.</exception>
    public SqlSnapshot? TryCommit(params FormattableString[] statements)
    {
        ArgumentNullException.ThrowIfNull(statements);
        var key = string.Join('\n', statements.Select(KeyOf));
        if (!_nextByTransaction.TryGetValue(key, out var next))
            _nextByTransaction[key] = next = _engine.TryCommit(this, statements);
        return next;
    }

    // The number 1 and the text "1" are different parameters.
    private static string KeyOf(FormattableString statement) => string.Join('\0', statement.GetArguments()
        .Select(value => string.Create(CultureInfo.InvariantCulture, $"{value?.GetType().Name} {value}"))
        .Prepend(statement.Format));

    /// <summary>The one open database of a family of snapshots, which is rebuilt when another of them needs it.</summary>
    private sealed class Engine(string tables)
    {
        private static int Opened;

        private IConnection? _connection;
        private SqlSnapshot? _current;

        public IEnumerable<string> List(SqlSnapshot snapshot, FormattableString query)
        {
            MoveTo(snapshot);
            var rows = $"WITH found (value) AS ({SqlOf(query).TrimEnd(';', ' ')}) SELECT coalesce(value, '') FROM found";
            var values = query.GetArguments();
            for (var row = 0; _connection!.Run($"{rows} LIMIT 1 OFFSET {row}", values).Value is { } value; row++)
                yield return Convert.ToString(value, CultureInfo.InvariantCulture)!;
        }

        public SqlSnapshot? TryCommit(SqlSnapshot snapshot, FormattableString[] statements)
        {
            MoveTo(snapshot);
            try
            {
                // A job that keeps deleting nothing would otherwise make an endless chain of snapshots.
                return _current = Commit(statements) ? new SqlSnapshot(this, snapshot, statements) : snapshot;
            }
            catch (SqliteException error) when (error.SqliteErrorCode == ConstraintFailed)
            {
                return null;
            }
        }

        private static string SqlOf(FormattableString statement) => string.Format(
            CultureInfo.InvariantCulture, statement.Format,
            [.. statement.GetArguments().Select(object (_, index) => $"$value{index}")]);

        private void MoveTo(SqlSnapshot snapshot)
        {
            var missing = new Stack<SqlSnapshot>();
            var known = snapshot;
            for (; known is not null && known != _current; known = known._previous)
                missing.Push(known);
            _current = null;
            if (known is null)
            {
                _connection?.Dispose();
                _connection = IConnection.Open($"snapshot {Interlocked.Increment(ref Opened)}");
                _connection.Run(tables);
            }

            foreach (var step in missing)
                Commit(step._transaction);
            _current = snapshot;
        }

        /// <summary>Says whether the statements have changed any row or table.</summary>
        private bool Commit(FormattableString[] statements)
        {
            const string Changes = "SELECT total_changes() + schema_version FROM pragma_schema_version";
            var before = _connection!.Run(Changes).Value;
            _connection.Run("BEGIN");
            try
            {
                foreach (var statement in statements)
                    _connection.Run(SqlOf(statement), statement.GetArguments());
                _connection.Run("COMMIT");
            }
            catch (SqliteException)
            {
                _connection.Run("ROLLBACK");
                throw;
            }

            return !Equals(before, _connection.Run(Changes).Value);
        }
    }
}
