namespace Fundamentals.Faults;

/// <summary>Strikes the first messages that recover from a fault, such as a retry, a refund or a reload.</summary>
internal sealed class TroubledRecoveries(AimedSearch search) : Phase(search)
{
    private const int FirstsPerKind = 20;
    private const int MessagesPerRecovery = 3;

    public override string Name => "other combinations";

    protected override int Budget => 200;

    protected override IEnumerable<Trial> Trials()
    {
        var firsts = Search.Firsts.All;
        var crashes = firsts.Where(first => first.Kind is FaultKind.Crash && Search.Menu.HasWork(first.Node));
        var hasErrors = Search.Runs.Coverage.CountOf(FaultKind.Error) > 0;
        var failedCalls = firsts.Where(first => hasErrors && first.Kind is FaultKind.Loss or FaultKind.Error);
        return InTurns(
        [
            TryEach(InTurns(AtMost(FirstsPerKind, crashes).Select(AfterRestart))),
            TryEach(InTurns(AtMost(FirstsPerKind, failedCalls).Select(AfterFailedCall))),
        ]);
    }

    private IEnumerable<ScheduledFault[]> AfterRestart(FirstFault crash)
    {
        var messages = Search.TargetsAfter(crash.Scheduled, since: crash.At + crash.Scheduled.Length)
            .Where(target => target.IsMessage && target.Node == crash.Node)
            .Take(MessagesPerRecovery)
            .ToList();
        var losses = messages.Select(message => message.Aim(FaultKind.Loss));
        var errors = messages.Take(1).SelectMany(Search.Menu.Errors);
        return losses.Concat(errors).Select(second => new[] { crash.Scheduled, second });
    }

    private IEnumerable<ScheduledFault[]> AfterFailedCall(FirstFault failed)
    {
        // After a period of errors, the retries that get through matter most.
        var end = failed.At + failed.Scheduled.Length;
        var messages = Search.TargetsAfter(failed.Scheduled, failed.At)
            .Where(target => target.IsMessage && Search.IsRecovery(target) && target.Event.Message!.Body is not Refusal)
            .OrderBy(target => target.At < end)
            .Take(MessagesPerRecovery);
        foreach (var message in messages)
        {
            foreach (var error in Search.Menu.Errors(message))
                yield return [failed.Scheduled, error];

            // The everyday pairs have already tried the rest after a loss.
            if (failed.Kind is FaultKind.Loss)
                continue;
            yield return [failed.Scheduled, message.Aim(FaultKind.Loss)];
            if (Search.Menu.HasWork(message.Node))
                yield return [failed.Scheduled, message.Aim(FaultKind.Crash, Scale.Brief)];
        }
    }
}
