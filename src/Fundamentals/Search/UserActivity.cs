namespace Fundamentals.Faults;

/// <summary>Something that happens in a run.</summary>
/// <param name="Node">Where it happens.</param>
/// <param name="At">When it happens.</param>
/// <param name="User">The user who set it off, or null if a job did.</param>
/// <param name="Actor">That user, or else the job's node.</param>
internal sealed record OwnedStep(string Node, TimeSpan At, string? User, string Actor);

/// <summary>The time from a user's first request to the last step that the user set off.</summary>
internal sealed record Visit(string User, TimeSpan Start, TimeSpan End)
{
    public ScheduledFault StartLate(TimeSpan delay) => new(Fault.StartLate(User, delay), At: TimeSpan.Zero);
}

/// <summary>Follows the causes in a trace to find out which user is behind each step.</summary>
internal sealed class UserActivity
{
    private readonly string?[] _userBehind;
    private readonly string?[] _origins;
    private readonly int[] _stepsUpTo;

    public UserActivity(Trace trace, List<Target> targets)
    {
        var targetIds = targets.Select(target => target.Event.Id).ToHashSet();
        _userBehind = new string?[trace.Events.Count + 1];
        _origins = new string?[trace.Events.Count + 1];
        _stepsUpTo = new int[trace.Events.Count + 1];
        foreach (var happened in trace.Events)
        {
            var isAtClient = happened.Message is not null && !trace.Nodes.Contains(happened.Node);
            var user = isAtClient ? happened.Node : _userBehind[happened.Cause];
            _userBehind[happened.Id] = user;
            _origins[happened.Id] = _origins[happened.Cause] ?? happened.Node;

            // A job's idle repeats aren't targets, and meeting one of them is like meeting any other.
            var isUsersStep = user is not null && happened.Kind is TraceKind.Deliver or TraceKind.Timer;
            if (isAtClient || isUsersStep || targetIds.Contains(happened.Id))
                Steps.Add(new OwnedStep(happened.Node, happened.At, user, ActorBehind(happened)));
            _stepsUpTo[happened.Id] = Steps.Count;
        }

        foreach (var own in Steps.Where(step => step.User is not null).GroupBy(step => step.User!))
            Visits.Add(new Visit(own.Key, own.First().At, own.Last().At));
    }

    public List<OwnedStep> Steps { get; } = [];

    /// <summary>Gets each client's visit, earliest first.</summary>
    public List<Visit> Visits { get; } = [];

    /// <summary>Returns the user who set off an event, or null if a job did.</summary>
    public string? UserBehind(TraceEvent happened) => _userBehind[happened.Id];

    /// <summary>Returns the user who set off an event, or else the node whose job did.</summary>
    public string ActorBehind(TraceEvent happened) => _userBehind[happened.Id] ?? _origins[happened.Id]!;

    public IEnumerable<OwnedStep> StepsAfter(TraceEvent happened) => Steps.Skip(_stepsUpTo[happened.Id]);

    /// <summary>Returns the kinds of message that a user set off in a run, which outline the path it took.</summary>
    public static HashSet<Series> MessagesOf(string user, Trace trace)
    {
        var isOwn = new bool[trace.Events.Count + 1];
        HashSet<Series> messages = [];
        foreach (var happened in trace.Events)
        {
            isOwn[happened.Id] = isOwn[happened.Cause] || happened.Node == user;
            if (isOwn[happened.Id] && happened.Kind is TraceKind.Send)
                messages.Add(Series.Of(happened.Message!));
        }

        return messages;
    }
}
