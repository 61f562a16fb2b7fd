namespace Fundamentals.Faults;

/// <summary>Lists the moves at the end of a route. A holdup is long, as a later move can cut it short.</summary>
internal sealed class MoveMenu(AimedSearch search)
{
    private const int MaxAttempts = 6;

    private TimeScale Scale => search.Scale;

    /// <summary>Returns a whole schedule for each move, in the same order for every route into a situation.</summary>
    public IEnumerable<ScheduledFault[]> For(Route route)
    {
        if (route.Target is not { } target)
        {
            yield return route.Faults;
            yield break;
        }

        var additions = target.IsMessage ? ForMessage(target) : ForStep(target, route);
        foreach (var fault in additions.Where(search.Options.Allows))
            yield return [.. route.Faults, fault];

        var isRequest = target is { IsMessage: true, IsResponse: false };
        if (!isRequest || route.Faults is not [] || !search.Options.Allows(FaultKind.Delay))
            yield break;
        yield return [.. DelayEveryAttempt(target)];

        // Both copies arrive after whatever the sender does about its timeout, such as canceling the request.
        if (search.Options.Allows(FaultKind.Duplicate))
            yield return [target.Aim(FaultKind.Duplicate, Scale.Brief), target.Aim(FaultKind.Delay, Scale.Longest)];
    }

    private IEnumerable<ScheduledFault> ForMessage(Target message)
    {
        yield return message.Aim(FaultKind.Delay, Scale.Longest);
        foreach (var error in search.Menu.Errors(message))
            yield return error;
        if (message.IsResponse)
            yield break;
        yield return new(Fault.PartitionOneWay([message.Node], [message.Receiver]), message.At, Scale.Longest);
        yield return message.Aim(FaultKind.Duplicate, Scale.Longest);

        // Here a period may also begin at a retry, after the first attempt has taken effect.
        foreach (var period in search.Menu.PeriodsOfErrors(message with { IsRepeat = false }, Scale.Longest))
            yield return period;
    }

    private IEnumerable<ScheduledFault> ForStep(Target step, Route route)
    {
        if (search.Menu.HasWork(step.Node))
            yield return FaultMenu.CrashAfter(step, Scale.Brief);

        // Crashing a database that only responds is like holding its request up, unless the search mustn't do that.
        if (!search.Menu.HasWork(step.Node) && !search.Options.Allows(FaultKind.Delay))
            yield return new(Fault.Crash(step.Node), step.At, Scale.Brief);
        yield return new(Fault.Pause(step.Node), step.At, Scale.Longest);

        // Two wrong clocks could differ by more than the design allows.
        var hasWrongClock = route.Faults.Any(scheduled => scheduled.Fault.Kind is FaultKind.Skew);
        if (hasWrongClock || !search.ClockReaders.Contains(step.Node))
            yield break;
        foreach (var skew in search.Menu.SkewBothWays(step.Node, Scale.MaxClockError, step.At))
            yield return skew;
    }

    // A request and its retries are all late, so that whatever the sender tries next overtakes them.
    private IEnumerable<ScheduledFault> DelayEveryAttempt(Target request) =>
        from number in Enumerable.Range(request.Number, MaxAttempts)
        select (request with { Number = number }).Aim(FaultKind.Delay, Scale.Longest);
}
