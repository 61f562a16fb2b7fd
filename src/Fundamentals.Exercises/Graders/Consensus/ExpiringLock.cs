using Fundamentals.Exercises.Repairs;
using Fundamentals.Faults;
using Fundamentals.Simulator;
using Design = System.Action<Fundamentals.Simulator.Service, Fundamentals.Exercises.ReplicatedLog>;

namespace Fundamentals.Exercises;

/// <summary>Exercise 7.4: a replicated lock that stays with a dead job forever.</summary>
internal static class ExpiringLock
{
    // In this run the jobs ask so often, over so fast a network, that they notice an expiry that is a little early.
    private const int ImpatientSeed = 2;

    private static readonly TimeSpan ImpatientInterval = 100.Milliseconds;
    private static readonly TimeSpan ImpatientLatency = 1.Milliseconds;
    private static readonly TimeSpan UsualLatency = 10.Milliseconds;

    // Job B's second request comes after Job A's first lease has ended, but during its renewed one.
    private static readonly TimeSpan UsualInterval = 3.5.Seconds;

    private static readonly TimeSpan SecondJobStart = 1.Seconds;
    private static readonly TimeSpan Stall = 59.5.Seconds;

    public static Exercise<Func<Design>> Repair() => new RepairIt<Design>(
        "7.4",
        "Make the lock expire",
        "Each server applies an entry at a different time, and again after a restart. If no result of Apply may "
            + "depend on a clock, how else can it learn that time has passed?",
        "Let a server measure the lease on its own clock, and commit a command when it's over. That command can be "
            + "late, or come from a server that has missed a renewal, so it must say which grant it means.",
        "Save app.Time.GetTimestamp() whenever Apply grants the lock. Before committing a job's request, commit "
            + "Expire(token) if app.Time.GetElapsedTime says that the lease is over. Apply frees the lock only if "
            + "that token is still the current one.")
    {
        Original = LockServer,
        Scenario = RunNight,
        StagedFaults =
        [
            StallUntilAfterGrant(LockCluster.Oslo, startOfA: 59.Seconds, startOfB: 60.Seconds),
            StallUntilAfterGrant(LockCluster.Tokyo, startOfA: 60.Seconds, startOfB: 59.Seconds),
        ],
        Promise = "every job gets the lock, never during another's lease, and the servers agree",
        WhenSolved = "One server's clock may propose that a lease is over, but only the log can decide it.",
    };

    // A minute of one server's commits lands at once, just after the other server has granted the lock.
    private static FaultSchedule StallUntilAfterGrant(string server, TimeSpan startOfA, TimeSpan startOfB) => new(
        new ScheduledFault(Fault.StartLate("Job A", startOfA), TimeSpan.Zero),
        new ScheduledFault(Fault.StartLate("Job B", startOfB - SecondJobStart), TimeSpan.Zero),
        new ScheduledFault(Fault.Hold([server], [LockCluster.Raft]), TimeSpan.Zero, Stall));

    private static void LockServer(Service app, ReplicatedLog log)
    {
        string? holder = null;
        var token = 0;
        log.OnCommit(command =>
        {
            if (command is not TakeLock take || (holder is not null && holder != take.Job))
                return 0;
            holder = take.Job;
            return ++token;
        });
        app.Map((string job) => log.Commit(new TakeLock(job)));
    }

    private static void RunNight(Shoppers shoppers, Design design)
    {
        var sim = shoppers.Simulation;
        var isImpatient = sim.Seed == ImpatientSeed;
        shoppers.SetLatency(isImpatient ? ImpatientLatency : UsualLatency);
        _ = new LockCluster(shoppers, design);
        var jobs = new LockJobs(shoppers, isImpatient ? ImpatientInterval : UsualInterval);
        sim.AddUser("Job A", jobs.RunFirst);
        sim.AddUser("Job B", after: SecondJobStart, jobs.RunSecond);
        shoppers.Run();
    }

    private sealed record TakeLock(string Job);
}
