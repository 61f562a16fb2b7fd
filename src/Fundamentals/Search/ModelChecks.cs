namespace Fundamentals.Faults;

/// <summary>Rejects the mistakes in a model that would let a broken design pass, and says what to change.</summary>
internal static class ModelChecks
{
    public static void RequireClientsInside(Simulation sim)
    {
        foreach (var client in sim.Clients)
        {
            if (client.AdviceIfOutside is { } advice)
                throw sim.Guard.Diagnosis.OfMistake(advice, $"Client {client.Name}");
        }
    }

    public static void RequireUnchangedMessages(Simulation sim)
    {
        if (sim.Guard.SharedBodyWarning is { } warning)
            throw Mistake(warning);
    }

    public static void RequireUsableFaultsToSurvive(Simulation calm, bool isAimed)
    {
        foreach (var fault in calm.Assumptions.FaultsToSurvive)
        {
            calm.Effects.Require(fault);
            if (!isAimed)
                throw Mistake("Remove the faults argument, because the nemesis doesn't try those of sim.MustSurvive.");
            if (!calm.StoppedOnTime)
                throw Mistake("End the scenario with RunFor, because sim.MustSurvive needs a time to judge the goals.");
        }
    }

    /// <summary>Checks that every user and job took part. Only a pass depends on that.</summary>
    public static void RequireEveryPartRan(Simulation calm)
    {
        foreach (var client in calm.Clients)
            RequireActed(client, calm);
        foreach (var node in calm.Nodes.Where(node => node.Service is not null))
            RequireJobsStarted(node, calm);
        RequireNoBrokenCode(calm);
    }

    /// <summary>Checks that no job always throws, and that no service has a slip such as a null reference.</summary>
    public static void RequireNoBrokenCode(Simulation calm)
    {
        foreach (var node in calm.Nodes.Where(node => node.Service is not null))
        {
            RequireJobsSucceeded(node);
            RequireNoSlip(node);
        }
    }

    private static void RequireActed(Client client, Simulation calm)
    {
        if (client.IsFinished || calm.Trace.Events.Any(happened => happened.Node == client.Name))
            return;
        throw Mistake($"Make the run longer, or let {client.Name} start earlier. "
            + $"The run ends at {Code.Words(calm.Now)}, before {client.Name} has done anything.");
    }

    private static void RequireJobsStarted(Node node, Simulation calm)
    {
        // A run that waits for its work to be done may need a recovery job only during the outages that it asks for.
        if (!calm.StoppedOnTime && calm.Assumptions.LongestFault is not null)
            return;
        foreach (var job in node.Service!.Jobs)
        {
            if (job is not { Runs: 0, Period: { } period } || period < calm.Now)
                continue;
            throw Mistake($"Make the run longer with RunFor, or shorten the period of {node.Name}'s job. "
                + $"The run ends at {Code.Words(calm.Now)}, and the job first runs after {Code.Words(period)}.");
        }
    }

    private static void RequireJobsSucceeded(Node node)
    {
        var service = node.Service!;
        foreach (var job in service.Jobs)
        {
            // A standby's job may be refused every time, and the end of the run may cut a job's last run short.
            if (job.LastError is null || job.LastError.IsFailedCall())
                continue;
            var finishedRuns = service.IsBusy ? job.Runs - 1 : job.Runs;
            if (job.Failures >= finishedRuns)
                throw Mistake($"Fix {node.Name}'s job, which always throws, even without faults.", job.LastError);
        }
    }

    // Any other exception may be a handler's way of refusing a request.
    private static void RequireNoSlip(Node node)
    {
        var slip = node.Service!.Errors.FirstOrDefault(error => error is NullReferenceException
            or IndexOutOfRangeException or InvalidCastException or DivideByZeroException or NotImplementedException);
        if (slip is not null)
            throw Mistake($"Fix {node.Name}'s code, which throws even without faults.", slip);
    }

    private static SimulationException Mistake(string advice) => new(advice) { IsMistake = true };

    private static SimulationException Mistake(string advice, Exception cause) =>
        new($"{advice} {ThrownError.Describe(cause)}", cause) { IsMistake = true };
}
