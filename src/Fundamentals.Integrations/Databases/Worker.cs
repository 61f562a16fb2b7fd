using System.ComponentModel;
using System.Globalization;
using System.Runtime.CompilerServices;
using Fundamentals.Simulator;
using Microsoft.Data.Sqlite;

namespace Fundamentals.Integrations;

/// <summary>
/// Plays a process with an SQLite database of its own, which may be killed before any of its steps. A step is a statement, a
/// commit, or something that is sent to another system.
/// </summary>
/// <remarks>
/// The database is the real one, in memory. To be killed is to lose the connection: SQLite then rolls back what was not
/// committed. What was sent is sent. Reads are no steps: a crash before one is the same as a crash after it. That what was
/// committed outlives the whole machine is not tried here.
/// </remarks>
public sealed class Worker : IDisposable
{
    private const string Never = "never";
    private const string AsyncTransaction =
        "A transaction can't be async, because it would commit at its first await. Await before or after it.";
    private const string AsyncWork =
        "The work can't be async, because the steps after its first await would never be killed. Remove async.";

    private static int Made;

    private readonly string _database = $"worker {Interlocked.Increment(ref Made)}";
    private readonly IConnection _disk;
    private readonly List<string> _sent = [];
    private IConnection _connection;
    private int _stepsLeft;
    private bool _isDown;
    private bool _isInTransaction;

    private Worker(string tables, int steps)
    {
        // The database lives as long as a connection to it is open, so this one stays when the process dies.
        _disk = IConnection.Open(_database);
        _connection = IConnection.Open(_database);
        _stepsLeft = steps;
        _connection.Run(tables);
        foreach (var statement in tables.Split(';', StringSplitOptions.TrimEntries))
        {
            if (statement.StartsWith("INSERT", StringComparison.OrdinalIgnoreCase))
                WarnIfNondeterministic(statement);
        }
    }

    /// <summary>Gets the step before which it was killed; "never" if it was not.</summary>
    public string KilledBefore { get; private set; } = Never;

    /// <summary>Gets what it has sent to other systems, in order.</summary>
    public IReadOnlyList<string> Sent => _sent;

    /// <summary>Gets or sets what runs before each statement or query, including BEGIN and COMMIT.</summary>
    internal Action<string>? BeforeStatement { get; set; }

    /// <summary>Starts a worker with a fresh database. It is never killed.</summary>
    /// <param name="tables">SQL that creates the tables and inserts their initial rows.</param>
    /// <exception cref="SqliteException">The database rejects the SQL.</exception>
    public static Worker Start(string tables)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(tables);
        return new Worker(tables, int.MaxValue);
    }

    /// <summary>Does some work over and over, each time with a fresh database, and kills the worker before the first step, then before the second, and so on; the last time it is left alone.</summary>
    /// <param name="tables">SQL that makes the tables, and puts in what is there at first.</param>
    /// <param name="work">The work.</param>
    /// <param name="afterwards">What happens when the worker is up again: the work once more where somebody repeats it, or whatever it does whenever it starts.</param>
    /// <returns>The worker at each end, which can be looked at until the next one is taken.</returns>
    /// <remarks>An exception simulates the crash. Work that catches it still can't run SQL or send anything.</remarks>
    public static IEnumerable<Worker> KilledAtEveryStep(string tables, Action<Worker> work, Action<Worker> afterwards)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(tables);
        AsyncVoid.Refuse(work, AsyncWork);
        AsyncVoid.Refuse(afterwards, AsyncWork);
        return Try();

        IEnumerable<Worker> Try()
        {
            for (var steps = 0; ; steps++)
            {
                using var worker = new Worker(tables, steps);
                var isKilled = worker.IsKilledIn(work);
                if (isKilled)
                    afterwards(worker);
                yield return worker;
                if (!isKilled)
                    yield break;
            }
        }
    }

    /// <summary>Makes async work a compile error.</summary>
    [Obsolete(AsyncWork, error: true), EditorBrowsable(EditorBrowsableState.Never), OverloadResolutionPriority(1)]
    public static IEnumerable<Worker> KilledAtEveryStep<TTask>(
        string tables, Func<Worker, TTask> work, Action<Worker> afterwards)
        where TTask : Task => throw new NotSupportedException(AsyncWork);

    /// <summary>Makes async work a compile error.</summary>
    [Obsolete(AsyncWork, error: true), EditorBrowsable(EditorBrowsableState.Never)]
    public static IEnumerable<Worker> KilledAtEveryStep<TTask>(
        string tables, Action<Worker> work, Func<Worker, TTask> afterwards)
        where TTask : Task => throw new NotSupportedException(AsyncWork);

    /// <summary>Executes an INSERT, UPDATE or DELETE. The worker may be killed just before it.</summary>
    /// <param name="statement">The statement. Its values are handed over as parameters.</param>
    /// <returns>How many rows it changed.</returns>
    /// <exception cref="SqliteException">The database refuses it.</exception>
    public int Execute(FormattableString statement)
    {
        ArgumentNullException.ThrowIfNull(statement);
        Step($"{statement}");
        if (!_isInTransaction)
            RunGuard.Current?.RunningService?.OnCommit();
        return Run(statement).Changed;
    }

    /// <summary>Executes a query and returns a single value.</summary>
    /// <typeparam name="T">The type to convert it to, such as int, long? or string.</typeparam>
    /// <param name="query">The query. Its values are handed over as parameters.</param>
    /// <returns>The first column of the first row; the type's default if there is none, or it is NULL.</returns>
    public T? ExecuteScalar<T>(FormattableString query)
    {
        ArgumentNullException.ThrowIfNull(query);
        var type = Nullable.GetUnderlyingType(typeof(T)) ?? typeof(T);
        return Run(query).Value switch
        {
            null => default,
            T value => value,
            var value => (T)Convert.ChangeType(value, type, CultureInfo.InvariantCulture),
        };
    }

    /// <summary>Does several steps in one transaction: all of them, or none.</summary>
    /// <param name="steps">The steps. If they throw, what they have changed is rolled back, and the exception comes through.</param>
    /// <exception cref="SqliteException">The database refuses it, as it does a transaction within a transaction.</exception>
    public void Transaction(Action steps)
    {
        AsyncVoid.Refuse(steps, AsyncTransaction);
        BeginStatement("BEGIN");
        _connection.Run("BEGIN IMMEDIATE");
        _isInTransaction = true;
        try
        {
            steps();
            Step("COMMIT");
            RunGuard.Current?.RunningService?.OnCommit();
            BeginStatement("COMMIT");
            _connection.Run("COMMIT");
        }
        catch (Exception failure) when (failure is not KilledException)
        {
            _connection.Run("ROLLBACK");
            throw;
        }
        finally
        {
            _isInTransaction = false;
        }
    }

    /// <summary>Makes an async transaction a compile error.</summary>
    /// <remarks>It's generic because a <c>Func&lt;Task&gt;</c> would also match steps that end by throwing.</remarks>
    [Obsolete(AsyncTransaction, error: true), EditorBrowsable(EditorBrowsableState.Never)]
    public void Transaction<TTask>(Func<TTask> steps)
        where TTask : Task => throw new NotSupportedException(AsyncTransaction);

    /// <summary>Sends something to another system. No rollback takes it back.</summary>
    /// <param name="what">What.</param>
    public void Send(string what)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(what);
        Step($"send: {what}");
        _sent.Add(what);
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        _connection.Dispose();
        _disk.Dispose();
    }

    private bool IsKilledIn(Action<Worker> work)
    {
        try
        {
            work(this);
        }
        catch (Exception error) when (_isDown && error.GetBaseException() is KilledException)
        {
            // Whether the work lets the crash through, wraps it or swallows it makes no difference.
        }

        if (!_isDown)
            return false;
        _connection.Dispose();
        _connection = IConnection.Open(_database);
        (_stepsLeft, _isDown) = (int.MaxValue, false);
        return true;
    }

    private void Step(string step)
    {
        if (_stepsLeft-- > 0)
            return;
        if (!_isDown)
            (KilledBefore, _isDown) = (step, true);
        throw new KilledException();
    }

    private void BeginStatement(object statement)
    {
        if (_isDown)
            throw new KilledException();
        BeforeStatement?.Invoke($"{statement}");
    }

    private (int Changed, object? Value) Run(FormattableString statement)
    {
        BeginStatement(statement);
        object[] names = [.. statement.GetArguments().Select((_, i) => $"$value{i}")];
        var sql = string.Format(statement.Format, names);
        WarnIfNondeterministic(sql, statement.GetArguments());
        return _connection.Run(sql, statement.GetArguments());
    }

    private void WarnIfNondeterministic(string sql, params object?[] values)
    {
        if (RunGuard.Current is { } guard
            && SqlHazards.Of(sql, values, query => _connection.Run(query).Value) is { } hazard)
            guard.Warnings.Add(hazard, "Worker");
    }

    private sealed class KilledException() : Exception("This exception simulates a crash of the worker.");
}
