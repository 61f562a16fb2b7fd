namespace Fundamentals.Simulator;

/// <summary>Puts into words why a simulation cannot go on, and how to run the very same one again.</summary>
internal sealed class Diagnosis(Simulation simulation)
{
    public string Replay => simulation.WarningLog.Nondeterminism is { } cause
        ? $"The seed may not reproduce this run, because it used {cause}. It started as {Construction}."
        : $"To reproduce: {Construction}.";

    private string Construction => simulation.Options == new SimulationOptions()
        ? $"new Simulation(seed: {simulation.Seed})"
        : $"new Simulation(seed: {simulation.Seed}, options), with {simulation.Options}";

    /// <summary>A client's script has ended by an exception.</summary>
    public SimulationException OfScript(Client client, Exception failure)
    {
        if (failure is not LeftSimulationException left)
            return Of($"Client {client.Name}", failure);

        var what = left.What is null ? left.Message : $"{left.What} {LeavingCause.Describe(left.Cause ?? client.Outside)}";
        return new LeftSimulationException($"Client {client.Name}, {After(client)}: {what} {Replay}", failure);
    }

    /// <summary>Something else than a script has thrown.</summary>
    public SimulationException Of(string who, Exception failure) =>
        new($"{who} failed at {simulation.Now}: {failure.GetType().Name}: {failure.Message} {Replay}", failure);

    /// <summary>The watch had to end a wait that blocked the run's thread.</summary>
    public SimulationException OfBlocked(WatchedRun run, Exception failure)
    {
        var client = run.Culprit ?? run.During?.Client;
        var who = client is not null ? $"Client {client.Name}" : run.During?.Who ?? "The condition of RunWhile";
        var call = BlockingCall.Of(run.Place);
        var inner = run.Failure ?? (failure is SimulationException ? null : failure);
        var waits = client?.Waits.Count > 0 ? $"while it waits for {AllOf(client)}" : client is null ? "and waits" : $"and waits, {After(client)}";
        var what = $"{who} blocks the simulation's thread at {simulation.Now}{call}, {waits}.";
        if (call.IsSleep)
            return new LeftSimulationException($"{what} Sleeping does not advance virtual time. Use await client.Delay(…), and in a node SetTimer. {Replay}", inner);
        var text = $"{what} The simulation is single-threaded, so it cannot make progress while that thread is blocked. "
            + $"{(client is null ? "A node must not block: set a timer and return." : "Write await instead of Wait(), Result or GetResult(), and instead of a lock that another client holds.")} {Replay}";
        return client?.Waits.Count > 0 ? new DeadlockException(text, inner) : new LeftSimulationException(text, inner);
    }

    /// <summary>Nothing more will happen, and clients are not done.</summary>
    public SimulationException OfWaiting(IReadOnlyList<Client> waiting)
    {
        var outside = waiting.Where(client => client.Waits.Count == 0).Select(client => (client, cause: CauseOf(client))).ToList();
        if (outside.Count > 0)
        {
            // Of those who wait for each other, one may have left.
            var (client, cause) = outside.Find(one => one.cause is not null && one.cause != LeavingCause.Completion) is { client: not null } left ? left : outside[0];
            return OfLeft(client, cause);
        }

        var lines = waiting.Select(client => $"{client.Name} waits for {AllOf(client)}");
        return new DeadlockException($"Nothing is scheduled after {simulation.Now}, and {string.Join("; ", lines)}. {Replay}");
    }

    /// <summary>The event budget is spent. A stalled client may have left in a way that cannot be proved.</summary>
    public SimulationException OfSpentBudget(IReadOnlyList<Client> stalled)
    {
        var suspect = stalled.FirstOrDefault(client => CauseOf(client) != LeavingCause.Completion)
            ?? (stalled.Count > 0 ? stalled[0] : null);
        var hint = suspect is null
            ? ""
            : $"Client {suspect.Name} has no simulated call or delay pending, so it may be waiting for something "
                + $"outside the simulation. {LeavingCause.Describe(SuspectedCauseOf(suspect))} ";
        return new($"The run was stopped after {simulation.Options.EventBudget} events at {simulation.Now}: it may be "
            + $"in an infinite loop. If not, raise SimulationOptions.EventBudget. {hint}{Replay}");
    }

    /// <summary>A client is waiting for real time or for another thread.</summary>
    public LeftSimulationException OfLeft(Client client) => OfLeft(client, CauseOf(client));

    private LeftSimulationException OfLeft(Client client, LeavingCause? cause) => new(
        $"Client {client.Name} is waiting for something outside the simulation, at {simulation.Now}, {After(client)}. "
        + $"{LeavingCause.Describe(cause)} {Replay}");

    /// <summary>What a client awaits, or what made it leave: it may be about to.</summary>
    private static LeavingCause? CauseOf(Client client)
    {
        var awaited = client.Awaited();
        return client.Outside ?? awaited;
    }

    // While events remain, another client could still complete a plain task.
    private static LeavingCause? SuspectedCauseOf(Client client) =>
        CauseOf(client) is var cause && cause == LeavingCause.Completion ? null : cause;

    private static string AllOf(Client client) => string.Join(" and ", client.Waits.Select(wait => wait.What));

    /// <summary>Says where in its script a client is, as far as the simulation can know.</summary>
    private static string After(Client client) => client.LastWait is { } last ? $"after waiting for {last}" : "before its first simulated call or delay";
}
