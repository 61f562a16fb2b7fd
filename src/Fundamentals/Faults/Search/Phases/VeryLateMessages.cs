namespace Fundamentals.Faults;

/// <summary>
/// Delivers each message, or a copy of it, in the <see cref="FarFuture"/>. Otherwise, a design could pass by giving a
/// timeout, a pause or a tombstone more time than the scenario has.
/// </summary>
internal sealed class VeryLateMessages(AimedSearch search) : Phase(search)
{
    public override string Name => "very late messages";

    protected override int Budget => 200;

    // Where a design polls, each of these runs takes thousands of events.
    protected override long MaxEvents => 150_000;

    protected override IEnumerable<Trial> Trials() =>
        from message in Search.Targets.Where(target => target is { IsMessage: true, IsRepeat: false })
        from kind in (FaultKind[])[FaultKind.Delay, FaultKind.Duplicate]
        where (kind is FaultKind.Delay || !message.IsResponse) && Search.Runs.Allows(message.Aim(kind, Scale.Longest))
        orderby message.Number, message.IsResponse
        let trial = Search.FarFuture.TryVeryLate(message, kind)
        where trial is not null
        select trial;
}
