namespace Fundamentals.Faults;

/// <summary>The inputs for one run of a test scenario.</summary>
/// <param name="Seed">The simulation's seed.</param>
/// <param name="Schedule">The faults.</param>
/// <param name="Clients">The number of clients.</param>
public sealed record Attempt(ulong Seed, FaultSchedule Schedule, int Clients);

/// <summary>The result of shrinking: the smallest failing attempt that was found.</summary>
/// <param name="Attempt">The smallest failing attempt.</param>
/// <param name="Failure">Its failure message.</param>
/// <param name="Runs">The number of runs that shrinking took.</param>
/// <param name="IsMinimal">Whether shrinking finished. False if it reached the limit on runs.</param>
public sealed record Shrunk(Attempt Attempt, string Failure, int Runs, bool IsMinimal)
{
    /// <summary>Returns the source code of an xUnit regression test that reproduces the failure.</summary>
    /// <param name="name">The test's name.</param>
    /// <param name="scenario">
    /// The name of the scenario method for the test to call. It takes an <see cref="Faults.Attempt"/>.
    /// </param>
    public string ToTest(string name = "Scenario_ShortestFailingSchedule_Passes", string scenario = "Scenario")
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(name);
        ArgumentException.ThrowIfNullOrWhiteSpace(scenario);
        var schedule = ReplayCode.UnusedName("schedule", scenario);
        var attempt = $"new Attempt(Seed: {Attempt.Seed}, {schedule}, Clients: {Attempt.Clients})";
        var check = $"Assert.Null({scenario}({attempt}));";
        return ReplayCode.TestOf(name, Failure, [.. ReplayCode.Declare(schedule, Attempt.Schedule), check]);
    }
}

/// <summary>Shrinks a failing test to the clients and faults that are needed to reproduce the failure.</summary>
public static class Shrinking
{
    /// <summary>
    /// Removes clients and faults, and shortens faults, for as long as the scenario still fails. The result is
    /// deterministic if the scenario is.
    /// </summary>
    /// <remarks>
    /// Faults are removed by delta debugging: Zeller and Hildebrandt, "Simplifying and Isolating Failure-Inducing
    /// Input" (IEEE TSE 28(2), 2002), section 3. The result is a local minimum: the failure disappears if you remove
    /// any one fault, halve its duration or remove a client. A different schedule may be smaller still.
    /// </remarks>
    /// <param name="failing">An attempt that fails.</param>
    /// <param name="scenario">
    /// Runs an attempt and returns a failure message, or null if it passes. If the first attempt throws, then only an
    /// exception of that type counts as a failure. Otherwise, no exception does.
    /// </param>
    /// <param name="maxRuns">The maximum number of runs. Must be at least 1. Default: 500.</param>
    /// <exception cref="ArgumentException">The attempt does not fail.</exception>
    public static Shrunk Shrink(Attempt failing, Func<Attempt, string?> scenario, int maxRuns = 500)
    {
        ArgumentNullException.ThrowIfNull(failing);
        ArgumentNullException.ThrowIfNull(scenario);
        ArgumentOutOfRangeException.ThrowIfLessThan(maxRuns, 1);
        var search = new ShrinkSearch(scenario, maxRuns);
        if (!search.Fails(failing))
            throw new ArgumentException("There is nothing to shrink: this attempt does not fail.", nameof(failing));
        search.Run();
        return new Shrunk(search.Best, search.Failure, search.Runs, search.Runs < maxRuns);
    }
}

/// <summary>A search for a smaller failing attempt. It stops early at the limit on runs.</summary>
internal sealed class ShrinkSearch(Func<Attempt, string?> scenario, int maxRuns)
{
    private Type? _errorType;

    public int Runs { get; private set; }

    /// <summary>Gets the smallest attempt that has failed so far.</summary>
    public Attempt Best { get; private set; } = null!;

    public string Failure { get; private set; } = "";

    /// <summary>Runs an attempt, and keeps it if it fails.</summary>
    public bool Fails(Attempt attempt)
    {
        if (Runs == maxRuns)
            return false;
        Runs++;
        string? failure;
        Type? errorType = null;
        try
        {
            failure = scenario(attempt);
        }
        catch (Exception error) when (error is not ThreadInterruptedException)
        {
            (failure, errorType) = ($"{error.GetType().Name}: {error.Message}", error.GetBaseException().GetType());
        }

        // A scenario often throws when it has too few clients, and that is a different bug.
        if (failure is null || (Runs > 1 && errorType != _errorType))
            return false;
        (Best, Failure, _errorType) = (attempt, failure, errorType);
        return true;
    }

    /// <summary>Shrinks the best attempt until a full pass makes no progress.</summary>
    public void Run()
    {
        Attempt before;
        do
        {
            before = Best;
            ReduceClients();
            DropFaults();
            ShortenFaults();
        }
        while (Best != before && Runs < maxRuns);
    }

    private void ReduceClients()
    {
        // Try a single client first, which is often enough, then halve the number removed whenever the scenario passes.
        var minimum = Math.Min(1, Best.Clients);
        var step = Best.Clients - minimum;
        while (step > 0)
        {
            if (Best.Clients - step < minimum || !Fails(Best with { Clients = Best.Clients - step }))
                step /= 2;
        }
    }

    private void DropFaults()
    {
        var parts = 2;
        while (Best.Schedule.Faults.Count > 0)
        {
            var faults = Best.Schedule.Faults;
            parts = Math.Min(parts, faults.Count);
            if (TryDropChunk(faults, parts))
                parts = Math.Max(parts - 1, 1);
            else if (parts == faults.Count)
                return;
            else
                parts = Math.Min(parts * 2, faults.Count);
        }
    }

    /// <summary>Splits the faults into chunks, and removes the first chunk that the failure doesn't need.</summary>
    private bool TryDropChunk(IReadOnlyList<ScheduledFault> faults, int parts) => Enumerable.Range(0, parts).Any(part =>
    {
        var (from, to) = (part * faults.Count / parts, (part + 1) * faults.Count / parts);
        return Fails(Best with { Schedule = new FaultSchedule(faults.Take(from).Concat(faults.Skip(to))) });
    });

    private void ShortenFaults()
    {
        for (var i = 0; i < Best.Schedule.Faults.Count; i++)
        {
            // Round down to whole milliseconds, to keep the schedule readable.
            while (Best.Schedule.Faults[i].For is { } length && length >= TimeSpan.FromMilliseconds(2))
            {
                var shorter = TimeSpan.FromMilliseconds((long)length.TotalMilliseconds / 2);
                List<ScheduledFault> faults = [.. Best.Schedule.Faults];
                faults[i] = faults[i] with { For = shorter };
                if (!Fails(Best with { Schedule = new FaultSchedule(faults) }))
                    break;
            }
        }
    }
}
