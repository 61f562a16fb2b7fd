using System.Data.Common;
using System.Runtime.CompilerServices;
using Microsoft.EntityFrameworkCore.Diagnostics;

namespace Incidents.Harness;

/// <summary>Turns each of a server's SQL commands into a step.</summary>
internal sealed class CommandSteps(World world, Server server) : DbCommandInterceptor, IDbConnectionInterceptor
{
    private readonly ConditionalWeakTable<DbConnection, Step?> _latest = [];
    private readonly ConditionalWeakTable<Step, string?> _valuesRead = [];

    public override async ValueTask<InterceptionResult<DbDataReader>> ReaderExecutingAsync(
        DbCommand command, CommandEventData eventData, InterceptionResult<DbDataReader> result,
        CancellationToken cancellationToken = default)
    {
        await BeginAsync(command);
        return result;
    }

    public override async ValueTask<InterceptionResult<int>> NonQueryExecutingAsync(
        DbCommand command, CommandEventData eventData, InterceptionResult<int> result,
        CancellationToken cancellationToken = default)
    {
        await BeginAsync(command);
        return result;
    }

    public override InterceptionResult<DbDataReader> ReaderExecuting(
        DbCommand command, CommandEventData eventData, InterceptionResult<DbDataReader> result)
    {
        world.Scheduler.Block(BeginAsync(command));
        return result;
    }

    public override InterceptionResult<int> NonQueryExecuting(
        DbCommand command, CommandEventData eventData, InterceptionResult<int> result)
    {
        world.Scheduler.Block(BeginAsync(command));
        return result;
    }

    public override ValueTask<DbDataReader> ReaderExecutedAsync(
        DbCommand command, CommandExecutedEventData eventData, DbDataReader result,
        CancellationToken cancellationToken = default) => new(ReaderExecuted(command, eventData, result));

    public override DbDataReader ReaderExecuted(DbCommand command, CommandExecutedEventData eventData, DbDataReader result)
    {
        var step = StepOf(command.Connection);
        var value = step is not null && _valuesRead.TryGetValue(step, out var read) ? read : null;
        world.Story.Record(step, value, hadEffect: step?.Kind == StepKind.Write);
        return result;
    }

    public override ValueTask<int> NonQueryExecutedAsync(
        DbCommand command, CommandExecutedEventData eventData, int result,
        CancellationToken cancellationToken = default) => new(NonQueryExecuted(command, eventData, result));

    public override int NonQueryExecuted(DbCommand command, CommandExecutedEventData eventData, int result)
    {
        world.Story.Record(StepOf(command.Connection), result == 0 ? "no row matches" : null, hadEffect: result > 0);
        return result;
    }

    public override Task CommandFailedAsync(
        DbCommand command, CommandErrorEventData eventData, CancellationToken cancellationToken = default)
    {
        CommandFailed(command, eventData);
        return Task.CompletedTask;
    }

    public override void CommandFailed(DbCommand command, CommandErrorEventData eventData)
    {
        world.Database.AfterError(eventData.Exception);
        if (!server.HasCrashed && eventData.Exception is not DatabaseException)
            world.Story.Record(StepOf(command.Connection), Story.FirstLineOf(eventData.Exception));
    }

    public ValueTask<InterceptionResult> ConnectionOpeningAsync(
        DbConnection connection, ConnectionEventData eventData, InterceptionResult result,
        CancellationToken cancellationToken = default)
    {
        world.Database.Watch(connection);
        return new(result);
    }

    // EF Core closes the connection when it has read the last row or committed, just before the shop sees the result.
    public async Task ConnectionClosedAsync(DbConnection connection, ConnectionEndEventData eventData)
    {
        if (server.HasCrashed || StepOf(connection) is not { } step)
            return;
        if (step.IsRead)
            await world.Steps.BeginAsync(server, StepKind.AfterRead, "use what it has read");
        else if (world.Steps.IncludesAfterWrite)
            await world.Steps.BeginAsync(server, StepKind.AfterWrite, "act on what it has committed");
    }

    private Step? StepOf(DbConnection? connection) =>
        connection is not null && _latest.TryGetValue(connection, out var step) ? step : null;

    private async Task BeginAsync(DbCommand command)
    {
        var (sql, connection) = (Sql.Of(command, world.Now), command.Connection!);
        var (kind, text) = sql.IsWrite ? (StepKind.Write, sql.Text)
            : world.Database.IsReplica(connection) ? (StepKind.ReplicaRead, $"{sql.Text} from the replica")
            : (StepKind.Read, sql.Text);
        var step = await world.Steps.BeginAsync(server, kind, text);
        _latest.AddOrUpdate(connection, step);
        if (server.HasStarted)
            await world.Database.BeforeCommandAsync(command, sql);
        if (step is { IsRead: true } && sql.Table == "Products" && world.Story.WatchedColumn is { } column)
            _valuesRead.AddOrUpdate(step, await PreviewAsync(command, column));
    }

    // A reader can't be rewound, so this runs the query an extra time, in the same turn as the shop's own run.
    private static async Task<string?> PreviewAsync(DbCommand query, string column)
    {
        await using var reader = await query.ExecuteReaderAsync();
        var hasColumn = Enumerable.Range(0, reader.FieldCount).Select(reader.GetName).Contains(column);
        return hasColumn && await reader.ReadAsync() ? $"{column} = {reader[column]}" : null;
    }
}
