namespace Fundamentals.Faults;

/// <summary>
/// Chooses the run that shows a pass. A run without faults looks the same for a broken design, so this looks for one
/// in which the design had something to cope with.
/// </summary>
internal static class SurvivedFault
{
    private const int MaxReplaysPerKind = 12;

    /// <summary>Replays a sample of the passing runs with the fewest faults, and returns the most telling.</summary>
    public static Simulation? Replay(SearchRuns runs)
    {
        var faulty = runs.Tally.Survived.FindAll(run => IsOnlyFaults(run.Schedule));
        if (faulty.Count == 0)
            return null;

        // Only a fault of MustSurvive never ends, and then that's what the design is about.
        if (faulty.Exists(run => IsPermanent(run.Schedule)))
            faulty.RemoveAll(run => !IsPermanent(run.Schedule));
        var fewest = faulty.Min(run => run.Schedule.Faults.Count);
        return faulty.Where(run => run.Schedule.Faults.Count == fewest)
            .GroupBy(run => run.Schedule.Faults[0].Fault.Kind)
            .SelectMany(alike => Phase.SampleEvenly([.. alike], MaxReplaysPerKind))
            .Select(run => runs.Runner.Play(run.Seed, run.Schedule, static sim => sim.RecordState()))
            .Where(trial => trial.Failure is null && HasStruck(trial.Simulation.Trace))
            .MaxBy(trial => Rank(trial.Simulation.Trace))?.Simulation;
    }

    // A late start is only other timing.
    private static bool IsOnlyFaults(FaultSchedule schedule) =>
        schedule.Faults.Count > 0 && schedule.Faults.All(scheduled => scheduled.Fault.Kind is not FaultKind.LateStart);

    private static bool IsPermanent(FaultSchedule schedule) => schedule.Faults is [{ For: null, Fault.Aim: null }];

    private static bool HasStruck(Trace trace) =>
        trace.Strikes.Count > 0 || trace.Events.Any(happened => happened.Detail is FaultChange);

    // Among equals, the shortest run makes the clearest picture.
    private static (bool, bool, bool, int) Rank(Trace trace)
    {
        var struck = trace.Strikes.Select(strike => strike.Sent.Message!).ToList();
        var handled = trace.Events.Where(happened => happened.Kind is TraceKind.Deliver)
            .Select(delivery => delivery.Message!).ToList();
        var hasTimeout = trace.Events.Any(happened => happened.Kind is TraceKind.Timeout);
        var isOvertaken = struck.Exists(message => IsOvertaken(message, handled));
        var isRepeated = struck.Exists(message => IsHandledAgain(message, handled));
        return (isOvertaken, isRepeated, hasTimeout, -trace.Events.Count);
    }

    // A late request arrives after a different one that its sender made later, as a Reserve does after its Cancel.
    private static bool IsOvertaken(Message late, List<Message> handled)
    {
        var place = handled.FindIndex(message => message.Id == late.Id);
        return place >= 0 && !IsResponse(late, handled)
            && handled[..place].Exists(newer => newer.Id > late.Id && IsOnSameLink(newer, late) && !IsAlike(newer, late));
    }

    // The request was handled, the fault struck its response, and the caller has sent it again.
    private static bool IsHandledAgain(Message response, List<Message> handled) =>
        RequestOf(response, handled) is { } request
        && handled.Exists(retry => retry.Id > response.Id && IsOnSameLink(retry, request) && IsAlike(retry, request));

    private static bool IsResponse(Message message, List<Message> handled) => RequestOf(message, handled) is not null;

    private static Message? RequestOf(Message response, List<Message> handled) => handled.Find(request =>
        request.Request > 0 && request.Request == response.Request && request.To == response.From
        && request.Id < response.Id);

    private static bool IsOnSameLink(Message one, Message other) => one.From == other.From && one.To == other.To;

    private static bool IsAlike(Message one, Message other) =>
        Message.LabelOf(one.Body) == Message.LabelOf(other.Body);
}
