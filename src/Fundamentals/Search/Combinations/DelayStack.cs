namespace Fundamentals.Faults;

/// <summary>
/// Delays the messages of one piece of work one after another, each for as long as its callers put up with it. Such
/// delays add up to more than any one of them may last, and can outlast a lease without a single timeout.
/// </summary>
internal sealed class DelayStack(AimedSearch search, List<Target> chain)
{
    private const int MaxMessages = 16;
    private const int MaxRivals = 2;
    private const int MeetingsPerRival = 2;

    // A rival comes near the end of a delay, when the most time has passed, but still has time for its own steps.
    private const double ShareLeftForRival = 0.1;

    private readonly HashSet<string> _callers = [.. chain.Select(CallerOf)];
    private readonly List<(Target Message, TimeSpan Length)> _delays = [];

    // The calls that can wait no longer, by the ID of their request in the run without faults.
    private readonly HashSet<long> _exhaustedCalls = [];

    // The run with every delay so far, and its messages.
    private Trace _slowRun = search.Baseline.Trace;
    private Dictionary<(Series, int), Target> _sent = Index(search.Messages);

    private bool AreDelaysLimited => search.Baseline.Assumptions.LongestFault is not null;

    private IEnumerable<ScheduledFault> Faults =>
        _delays.Select(delay => delay.Message.Aim(FaultKind.Delay, delay.Length));

    /// <summary>Stacks the delays of each caller, then of each user or job, and then of the whole design.</summary>
    public static IEnumerable<Trial> TryAll(AimedSearch search)
    {
        if (!search.Options.Allows(FaultKind.Delay))
            return [];
        var activity = search.Starts.Activity;
        var messages = MessagesAtWork(search).ToList();
        var byCaller = messages.GroupBy(message => (activity.ActorBehind(message.Event), CallerOf(message)))
            .Select(chain => chain.ToList())
            .OrderByDescending(chain => chain.Count);

        // A user's own call would use up the time that it leaves to the calls behind it.
        var inner = messages.FindAll(message => search.Baseline.Trace.Nodes.Contains(CallerOf(message)));
        var byActor = inner.GroupBy(message => activity.ActorBehind(message.Event)).Select(chain => chain.ToList());
        return byCaller.Concat(byActor).Append(inner)
            .Where(chain => chain.Count > 1)
            .DistinctBy(chain => (chain[0], chain.Count))
            .SelectMany(chain => new DelayStack(search, [.. chain.Take(MaxMessages)]).Trials());
    }

    private static string CallerOf(Target message) => message.IsResponse ? message.Receiver : message.Node;

    private static long CallOf(Target message) => message.Event.Message!.Request;

    private static Dictionary<(Series, int), Target> Index(List<Target> messages) =>
        messages.ToDictionary(message => (message.Series, message.Number));

    // A repeated message is an idle poll if a timer sets it off, but not if it goes straight on with earlier work.
    private static IEnumerable<Target> MessagesAtWork(AimedSearch search)
    {
        var events = search.Baseline.Trace.Events;
        HashSet<long> sends = [];
        foreach (var message in search.Messages)
        {
            var step = message.Event.Cause > 0 ? events[(int)message.Event.Cause - 1] : default;
            var continuesWork = step.Kind is TraceKind.Deliver && sends.Contains(step.Cause);
            if (message.IsRepeat && !continuesWork)
                continue;
            sends.Add(message.Event.Id);
            yield return message;
        }
    }

    // A lease runs from the moment at which it's granted, so a slow response uses it up, but a slow request doesn't.
    private IEnumerable<Trial> Trials() =>
        Stack(chain.Where(message => message.IsResponse)).Concat(Stack(chain.Where(message => !message.IsResponse)));

    private IEnumerable<Trial> Stack(IEnumerable<Target> messages)
    {
        var earlierCount = _delays.Count;
        foreach (var trial in messages.SelectMany(AddDelay))
            yield return trial;
        foreach (var trial in _delays.Count > earlierCount ? MeetRivals() : [])
            yield return trial;
    }

    private IEnumerable<Trial> AddDelay(Target message)
    {
        var isUnlimited = CallOf(message) == 0 && !AreDelaysLimited;
        if (isUnlimited || _exhaustedCalls.Contains(CallOf(message)))
            yield break;
        var length = search.Scale.Longest;
        var trial = TryWith(message, length);
        yield return trial;

        var slack = FindSlack(message, trial);
        if (slack is null && KeepsPath(trial))
        {
            // A delay that may last for any time has no need of others.
            if (AreDelaysLimited)
                Keep(message, length, trial);
            yield break;
        }

        // Without a timeout, it's the design's own look at the clock that has changed the path.
        length = slack ?? length / 2;
        if (slack is not null && CallOf(message) > 0)
            _exhaustedCalls.Add(CallOf(message));
        if (length <= TimeScale.Margin)
            yield break;
        trial = TryWith(message, length);
        yield return trial;
        if (KeepsPath(trial))
            Keep(message, length, trial);
    }

    private Trial TryWith(Target message, TimeSpan length) =>
        search.Try([.. Faults, message.Aim(FaultKind.Delay, length)]);

    private TimeSpan? FindSlack(Target message, Trial heldUp)
    {
        var atCallers = heldUp.Simulation.Trace.Events.Where(happened => _callers.Contains(happened.Node));
        return new OwnTimes(_slowRun, search.Scale.Brief)
            .JustBeforeTimeouts(InSlowRun(message), atCallers)
            .Min(slack => (TimeSpan?)slack);
    }

    private bool KeepsPath(Trial trial)
    {
        var sent = Index(TargetFinder.FindAllMessages(trial.Simulation));
        return chain.TrueForAll(message => sent.ContainsKey((message.Series, message.Number)));
    }

    private void Keep(Target message, TimeSpan length, Trial trial)
    {
        _delays.Add((message, length));
        _slowRun = trial.Simulation.Trace;
        _sent = Index(TargetFinder.FindAllMessages(trial.Simulation));
    }

    private Target InSlowRun(Target message) => _sent[(message.Series, message.Number)];

    // An expired lease does harm only if somebody else takes it.
    private IEnumerable<Trial> MeetRivals()
    {
        var actor = search.Starts.Activity.ActorBehind(chain[0].Event);
        var own = search.Starts.Movable.FirstOrDefault(visit => visit.User == actor);
        var meetings = _delays
            .Select(delay => InSlowRun(delay.Message).At + (delay.Length * (1 - ShareLeftForRival)))
            .Order().Skip(1).TakeLast(MeetingsPerRival).Reverse();
        foreach (var meeting in meetings)
        {
            foreach (var rival in search.Starts.Movable.Where(visit => visit != own).Take(MaxRivals))
            {
                // No user can start earlier, so the slow one waits if the rival comes too long after it.
                var mover = rival.Start <= meeting ? rival : own;
                var delay = (meeting - rival.Start).Duration();
                if (mover is not null && search.Starts.CanWait(mover, delay))
                    yield return search.Try([mover.StartLate(delay), .. Faults]);
            }
        }
    }
}
