namespace Fundamentals.Faults;

/// <summary>
/// Delivers each message, or a copy of it, in the <see cref="FarFuture"/>. Otherwise, a design could pass by giving a
/// timeout, a pause or a tombstone more time than the scenario has.
/// </summary>
internal sealed class VeryLateMessages(AimedSearch search) : Phase(search)
{
    private const int FirstFew = 3;
    private const int MaxWithOutages = 150;

    public override string Name => "very late messages";

    protected override int Budget => 300;

    // Where a design polls, each of these runs takes thousands of events.
    protected override long MaxEvents => 150_000;

    protected override IEnumerable<Trial> Trials()
    {
        List<List<FaultSchedule>> pairs = [];
        foreach (var (message, late) in Singles())
        {
            if (Search.FarFuture.TryStretched(Search.ScheduleOf(late)) is not { } trial)
                continue;
            yield return trial;
            pairs.Add([.. PairsFor(message, late, trial)]);
        }

        var combinations = AtMost(MaxWithOutages, WithOutages()).Concat(InTurns(pairs));
        foreach (var trial in combinations.Select(Search.FarFuture.TryStretched).OfType<Trial>())
            yield return trial;
    }

    private IEnumerable<(Target Message, ScheduledFault Late)> Singles() =>
        from message in Search.Targets.Where(target => target is { IsMessage: true, IsRepeat: false })
        from kind in (FaultKind[])[FaultKind.Delay, FaultKind.Duplicate]
        where kind is FaultKind.Delay || !message.IsResponse
        let late = message.Aim(kind, Scale.Longest)
        where Search.Options.Allows(late)
        orderby message.Number, message.IsResponse
        select (message, late);

    // What the design does after a long wait is in no other run, so this one is a new baseline for the single faults.
    private IEnumerable<FaultSchedule> PairsFor(Target message, ScheduledFault late, Trial stretched)
    {
        var arrival = message.At + stretched.Schedule.Faults[0].Length;
        var targets = TargetFinder.Find(stretched.Simulation, TimeSpan.Zero, arrival);
        var hasOutlastedAWait = targets.Exists(target => target.IsMessage && target.At > message.At + Scale.Longest);
        if (!hasOutlastedAWait)
            return [];
        return
            from target in targets.Where(target => target.Number <= FirstFew && target.Event.Id != message.Event.Id)
            from second in Search.Menu.SinglesFor(target).Index()
            where Search.Options.Allows(second.Item)
            orderby target.Number, second.Index
            select Search.ScheduleOf(late, second.Item);
    }

    // A failover has waits of its own, which no other run reaches.
    private IEnumerable<FaultSchedule> WithOutages() => InTurns(Search.Runs.Tally.Survived
        .Select(run => run.Schedule)
        .Where(pair => pair.Faults.Any(fault => fault.NeverEnds) && pair.Faults.Any(Search.FarFuture.CanStretch))
        .GroupBy(pair => pair.Faults.First(Search.FarFuture.CanStretch)));
}
