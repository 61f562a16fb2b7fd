using Fundamentals.Simulator;
using Polly;

namespace Fundamentals.Integrations.Tests.Leaving;

/// <summary>A service's startup, which returns its one handler.</summary>
internal delegate Func<Task<object>> Idiom(Simulation sim, Service app);

/// <summary>Runs an idiom in a service that three users call at once.</summary>
internal static class IdiomRun
{
    /// <summary>Takes 2 ms, and returns 1, 2, 3 and so on.</summary>
    public static Task<object> Next(this Service app) => app.Call("db", "next");

    /// <summary>Takes 502 ms.</summary>
    public static Task<object> Slow(this Service app, CancellationToken token = default) => app.Call("db", "slow", token);

    public static async Task<object> OrLate(Func<Task> work)
    {
        try
        {
            await work();
            return "in time";
        }
        catch (Exception error) when (error is OperationCanceledException or TimeoutException or ExecutionRejectedException)
        {
            return "late";
        }
    }

    /// <summary>Returns the users' results with their times in ms, or the error. Parallel repeats must all agree.</summary>
    public static string Repeat(Idiom idiom)
    {
        var runs = ParallelEnumerable.Range(0, Sweep.Of(200)).Select(_ => Once(idiom)).Distinct().ToList();
        return Assert.Single(runs).Outcome;
    }

    private static (string Outcome, string? Fingerprint) Once(Idiom idiom)
    {
        var sim = new Simulation(seed: 1);
        sim.AddService("api", app => app.Map("go", idiom(sim, app)));
        sim.AddDurableService("db", db =>
        {
            var count = 0;
            db.Map("next", () => ++count);
            db.Map("slow", () => db.Delay(500.Milliseconds));
        });
        foreach (var name in new[] { "Ann", "Bob", "Cy" })
            sim.AddUser(name, async user => $"{await user.Call("api", "go")}@{sim.Now.TotalMilliseconds}");
        try
        {
            sim.RunFor(5.Seconds);
            Assert.Empty(sim.Warnings);
            return (string.Join(" ", sim.Clients.Select(user => user.Result)), sim.Trace.Fingerprint());
        }
        catch (SimulationException error)
        {
            return (error.Message, null);
        }
    }
}
