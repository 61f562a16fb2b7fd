namespace Fundamentals.Faults;

/// <summary>Finds the reasons not to trust a pass. Each may be deliberate, so it says how to settle it.</summary>
internal sealed class DoubtFinder(SearchRuns runs, Simulation calm, bool returnsFailure)
{
    private Coverage Coverage => runs.Tally.Coverage;

    public IEnumerable<string> OfAimed(AimedSearch search)
    {
        string?[] aboutTime = [FindStall(), new Overtime(runs, calm).FindDoubt(search) ?? runs.Hangs?.Doubt];
        return [.. search.Starts.Doubts, .. aboutTime.OfType<string>(), .. OfAnySearch()];
    }

    public IEnumerable<string> OfAnySearch() =>
        [.. Coverage.Doubts, .. AboutRules(), .. AboutClients(), .. AboutServices()];

    // Only a wrong clock earns a run more than another whole length to meet its goals.
    private string? FindStall()
    {
        if (Coverage.SlowestRecovery is not { GoalWait: { } wait } slowest || wait.Length <= calm.Now)
            return null;
        if (!slowest.Schedule.Faults.Any(scheduled => scheduled.Fault.Kind is FaultKind.Skew))
            return null;
        return $"“{wait.Goal}” doesn't settle in time. {FailureReport.DescribeWhen(slowest.Schedule)}, it stays false "
            + $"for {Code.Words(wait.Length)} beyond the time to recover. If the design may wait out a wrong clock, "
            + "give sim.AssumeClocksWithin a bound that is shorter than RunFor.";
    }

    private IEnumerable<string> AboutRules()
    {
        if (!returnsFailure && calm.Trace.Invariants is null)
            yield return "The scenario has no rule. State one with sim.Never or sim.Eventually.";
        var hasGoal = returnsFailure || calm.Trace.Invariants is { HasGoals: true };
        if (!hasGoal && calm.Assumptions.FaultsToSurvive.Count > 0)
            yield return "sim.MustSurvive has no goal to check. State what must still get done with sim.Eventually.";
        foreach (var goal in runs.Tally.Goals.NeverFalse)
        {
            yield return $"“{goal}” was never seen to be false, not even in the middle of the work. "
                + "Check what it reads. If it should hold at every moment, state its opposite with sim.Never.";
        }
    }

    private IEnumerable<string> AboutClients()
    {
        foreach (var client in calm.Clients)
        {
            if (client.IsServed is false && !Coverage.HasServed(client.Name))
            {
                yield return $"{client.Name} ends with a timeout or an error in every run. "
                    + "If that's a deliberate rejection, return it as a response.";
            }
            else if (!client.IsFinished)
            {
                yield return $"{client.Name} hasn't finished when the run ends, even without faults. "
                    + "Make RunFor longer, or let the script end.";
            }
        }
    }

    private IEnumerable<string> AboutServices()
    {
        // A repair may leave a service without work, but a scenario in which no node has any tests nothing.
        if (Coverage.IdleServicesOf(calm).Count == calm.Nodes.Count)
            yield return "No service gets a message or runs a job. Add a user who sends a request.";
        foreach (var (what, runCount) in Coverage.Exceptions)
        {
            yield return Invariant($"{what} in {runCount:N0} of the runs. ")
                + "If that's deliberate, catch it, or throw an UnavailableException instead.";
        }
    }
}
