using System.Data.Common;
using Microsoft.EntityFrameworkCore.Diagnostics;

namespace Incidents.Harness;

/// <summary>Turns each of a server's commits into a step.</summary>
internal sealed class TransactionSteps(World world, Server server) : DbTransactionInterceptor
{
    public override InterceptionResult<DbTransaction> TransactionStarting(
        DbConnection connection, TransactionStartingEventData eventData, InterceptionResult<DbTransaction> result) =>
        world.Database.BeginTransaction(connection, eventData.IsolationLevel) is { } transaction
            ? InterceptionResult<DbTransaction>.SuppressWithResult(transaction)
            : result;

    public override ValueTask<InterceptionResult<DbTransaction>> TransactionStartingAsync(
        DbConnection connection, TransactionStartingEventData eventData, InterceptionResult<DbTransaction> result,
        CancellationToken cancellationToken = default) => new(TransactionStarting(connection, eventData, result));

    public override InterceptionResult CreatingSavepoint(
        DbTransaction transaction, TransactionEventData eventData, InterceptionResult result)
    {
        world.Database.BeforeSavepoint(transaction.Connection!);
        return result;
    }

    public override ValueTask<InterceptionResult> CreatingSavepointAsync(
        DbTransaction transaction, TransactionEventData eventData, InterceptionResult result,
        CancellationToken cancellationToken = default) => new(CreatingSavepoint(transaction, eventData, result));

    public override InterceptionResult TransactionCommitting(
        DbTransaction transaction, TransactionEventData eventData, InterceptionResult result)
    {
        world.Scheduler.Block(CommitAsync());
        return result;
    }

    public override async ValueTask<InterceptionResult> TransactionCommittingAsync(
        DbTransaction transaction, TransactionEventData eventData, InterceptionResult result,
        CancellationToken cancellationToken = default)
    {
        await CommitAsync();
        return result;
    }

    private async Task CommitAsync() =>
        world.Story.Record(await world.Steps.BeginAsync(server, StepKind.Write, "commit"), hadEffect: false);
}
