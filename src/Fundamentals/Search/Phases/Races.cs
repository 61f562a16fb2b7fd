namespace Fundamentals.Faults;

/// <summary>Starts each user or job later, so that its steps interleave with others. That takes no fault.</summary>
internal sealed class Races(AimedSearch search) : Phase(search)
{
    private const int MaxUsers = 8;
    private const int MaxReplicas = 3;
    private const int RunsAmongUsers = 300;
    private const int RunsWithJobs = 150;

    // Heartbeats make every run dear, but mustn't keep a short search from letting the users meet.
    private const int FirstRuns = 30;
    private const int EventsForFirstRuns = 50_000;

    public override string Name => "late starts";

    protected override int Budget => 500;

    protected override int FewestRuns => (int)Math.Min(FirstRuns, EventsForFirstRuns / Search.Baseline.EventCount);

    protected override IEnumerable<Trial> Trials()
    {
        if (!Search.Options.Allows(FaultKind.LateStart))
            return [];
        var starts = Search.Starts;
        var visits = AtMost(MaxUsers, starts.Movable);
        return First(RunsAmongUsers, InTurns(visits.Select(starts.MeetUsers)))
            .Concat(First(RunsWithJobs, InTurns(visits.Select(starts.MeetJobs))))
            .Concat(ReplicasOutOfStep())
            .Concat(visits.SelectMany(starts.MeetExpiries));
    }

    // Services with the same schedule would otherwise always act at the same instant, and in the same order.
    private IEnumerable<Trial> ReplicasOutOfStep()
    {
        var schedules =
            from node in Search.Baseline.Nodes
            from job in node.Service?.Jobs ?? []
            where job.Period is not null
            group node.Name by job.Period.GetValueOrDefault();
        foreach (var schedule in schedules.Where(replicas => replicas.Distinct().Count() > 1))
        {
            var halfPeriod = TimeScale.Min(schedule.Key / 2, Scale.Outage);
            var movable = schedule.Distinct().Where(Search.Baseline.Assumptions.MayStartLate);
            foreach (var replica in AtMost(MaxReplicas, movable))
            {
                yield return StartJobsLate(replica, halfPeriod);
                yield return StartJobsLate(replica, TimeScale.Margin);
            }
        }
    }

    private Trial StartJobsLate(string replica, TimeSpan delay)
    {
        var trial = Search.Try([new ScheduledFault(Fault.StartJobsLate(replica, delay), TimeSpan.Zero)]);
        Search.Starts.Remember(trial, delay);
        return trial;
    }

    private IEnumerable<Trial> First(int count, IEnumerable<Trial> trials)
    {
        foreach (var (index, trial) in trials.Index())
        {
            yield return trial;
            if (index < count * Search.Effort)
                continue;
            IsSample = true;
            yield break;
        }
    }
}
