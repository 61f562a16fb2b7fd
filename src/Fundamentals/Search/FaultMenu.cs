namespace Fundamentals.Faults;

/// <summary>Lists the faults that can strike a target, leaving out those that another one is equivalent to.</summary>
internal sealed class FaultMenu(Simulation baseline, TimeScale scale, SearchRuns runs)
{
    private const int TooManyRequests = 429;
    private const int InternalServerError = 500;
    private const int BadGateway = 502;
    private const int ServiceUnavailable = 503;
    private const int GatewayTimeout = 504;

    // A loop that retries without a delay would otherwise make millions of calls.
    private const int MaxRefusals = 200;

    private readonly TimeSpan[] _singleLengths = [.. new[] { scale.Brief, scale.Outage, scale.Longest }.Distinct()];

    /// <summary>Lists every kind of fault, with brief, long and very long delays and pauses.</summary>
    public IEnumerable<ScheduledFault> SinglesFor(Target target) =>
        For(target, _singleLengths, scale.Outage).Concat(OtherStatuses(target, scale.Outage));

    /// <summary>Lists every kind of fault, all with the same length.</summary>
    public List<ScheduledFault> For(Target target, TimeSpan length) => For(target, [length], length);

    /// <summary>Says whether a crash could interrupt a node's work or wipe its memory.</summary>
    public bool HasWork(string name) =>
        NodeNamed(name) is { } node
        && (node.Service is not { IsDurable: true } || runs.Tally.Coverage.HasWaited(name));

    /// <summary>Crashes a node once it has taken a step, and sent that step's messages.</summary>
    public static ScheduledFault CrashAfter(Target step, TimeSpan downtime) =>
        new(Fault.Crash(step.Node), step.At + TimeSpan.FromTicks(1), downtime);

    /// <summary>Skews a clock for the rest of the run, but not while the design recovers and meets its goals.</summary>
    public ScheduledFault Skew(string node, TimeSpan offset, TimeSpan at) =>
        new(Fault.Skew(node, offset), at, For: TimeScale.Max(scale.Horizon - at, scale.Outage));

    public ScheduledFault[] SkewBothWays(string node, TimeSpan offset, TimeSpan at) =>
        [Skew(node, -offset, at), Skew(node, offset, at)];

    /// <summary>Refuses a call's request, or replaces its response with an error.</summary>
    public IEnumerable<ScheduledFault> Errors(Target message)
    {
        if (!CanFail(message))
            return [];
        var errors = message.IsResponse ? ErrorsAfterEffect(message) : Refusals(message);
        return errors.Select(error => new ScheduledFault(error, TimeSpan.Zero));
    }

    /// <summary>Refuses a request and its retries, along with every other call to that node.</summary>
    public IEnumerable<ScheduledFault> PeriodsOfErrors(Target request, TimeSpan length)
    {
        if (request.IsResponse || request.IsRepeat || !CanFail(request))
            return [];
        return Refusals(request)
            .Select(refusal => Fault.Refuse(request.Receiver, refusal.HttpStatus, MaxRefusals))
            .Select(period => new ScheduledFault(period, request.At, length));
    }

    // An HttpClient throws for a broken connection but not for a bad status, so those take different paths.
    private static IEnumerable<Fault> Refusals(Target request)
    {
        var (_, from, to, name) = request.Series;
        yield return Fault.RefuseRequest(from, to, name, request.Number);
        if (IsHttp(request))
            yield return Fault.RefuseRequest(from, to, name, request.Number, ServiceUnavailable);
    }

    private static IEnumerable<Fault> ErrorsAfterEffect(Target response)
    {
        var (_, from, to, name) = response.Series;
        yield return Fault.FailResponse(from, to, name, response.Number);
        if (!IsHttp(response))
            yield break;
        yield return Fault.FailResponse(from, to, name, response.Number, BadGateway);

        // A proxy may also respond with a 503 when its upstream goes away in the middle of a request.
        yield return Fault.FailResponse(from, to, name, response.Number, ServiceUnavailable);
        yield return Fault.CloseBeforeResponding(from, to, name, response.Number);
    }

    private static bool IsHttp(Target message) => message.Event.Message!.Body is INamedBody;

    // Most code treats these statuses like those of Errors, so they're only worth trying as single faults.
    private IEnumerable<ScheduledFault> OtherStatuses(Target message, TimeSpan period)
    {
        if (!runs.Options.Allows(FaultKind.Error) || !CanFail(message) || !IsHttp(message))
            yield break;
        var (_, from, to, name) = message.Series;

        // Neither of these says whether the request took effect.
        foreach (var status in (int[])[InternalServerError, GatewayTimeout])
        {
            var error = message.IsResponse
                ? Fault.FailResponse(from, to, name, message.Number, status)
                : Fault.RefuseRequest(from, to, name, message.Number, status);
            yield return new(error, TimeSpan.Zero);
        }

        if (message.IsResponse)
            yield break;
        yield return new(Fault.RefuseRequest(from, to, name, message.Number, TooManyRequests), TimeSpan.Zero);
        if (!message.IsRepeat)
            yield return new(Fault.Refuse(to, TooManyRequests, MaxRefusals), message.At, period);
    }

    private bool CanFail(Target target)
    {
        if (target is not { IsMessage: true, Event.Message: { Request: > 0 } message })
            return false;
        var (caller, callee) = target.IsResponse ? (message.To, message.From) : (message.From, message.To);
        if (NodeNamed(callee) is null)
            return false;
        var isClient = NodeNamed(caller) is null;
        return isClient ? IsHttp(target) || baseline.Trace.IsService(callee) : baseline.Trace.IsService(caller);
    }

    private List<ScheduledFault> For(Target target, TimeSpan[] lengths, TimeSpan outage)
    {
        var faults = target.IsMessage ? ForMessage(target, lengths, outage) : ForStep(target, lengths, outage);
        return [.. faults.Where(runs.Options.Allows)];
    }

    private IEnumerable<ScheduledFault> ForMessage(Target message, TimeSpan[] lengths, TimeSpan outage)
    {
        yield return message.Aim(FaultKind.Loss);
        foreach (var error in Errors(message).Concat(PeriodsOfErrors(message, outage)))
            yield return error;
        foreach (var length in lengths)
            yield return message.Aim(FaultKind.Delay, length);

        var isForStateMachine = NodeNamed(message.Receiver) is { Service: null };
        if (!message.IsResponse || isForStateMachine)
        {
            yield return message.Aim(FaultKind.Duplicate, lengths[0]);
            yield return message.Aim(FaultKind.Duplicate, outage);
        }

        if (HasWork(message.Node))
            yield return message.Aim(FaultKind.Crash, lengths[0]);
    }

    private IEnumerable<ScheduledFault> ForStep(Target step, TimeSpan[] lengths, TimeSpan outage)
    {
        var crash = Fault.Crash(step.Node);
        var pause = Fault.Pause(step.Node);
        yield return new(crash, step.At, outage);

        // To a database that only responds, a brief crash is a lost message and a brief pause is a delayed one.
        if (!HasWork(step.Node))
        {
            yield return new(pause, step.At, outage);
            yield break;
        }

        foreach (var length in lengths)
            yield return new(pause, step.At, length);
        yield return new(crash, step.At, lengths[0]);
        yield return CrashAfter(step, lengths[0]);
        yield return new(Fault.Isolate(step.Node), step.At, outage);

        // A failover may wait for longer than an outage.
        if (lengths[^1] > outage && step.Number == 1)
            yield return new(Fault.Isolate(step.Node), step.At, lengths[^1]);
    }

    private Node? NodeNamed(string name) => baseline.FindNode(name);
}
