using Fundamentals.Charts;
using Fundamentals.Integrations;
using Fundamentals.Networking;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises;

/// <summary>
/// A catalog that moves while 50 shops use it. After 100 s its machine, the node <c>catalog-1</c>, dies, and
/// <c>catalog-2</c> takes over. The node <c>registry</c> answers every request with the name of the one that is in charge.
/// </summary>
public static class MovingCatalog
{
    private const int Shops = 50;

    private static readonly TimeSpan Moves = TimeSpan.FromSeconds(100);

    private static readonly TimeSpan Ends = TimeSpan.FromSeconds(240);

    /// <summary>Runs a four-minute simulation in which each shop instance calls the catalog once per second.</summary>
    /// <param name="name">The name of the series in the chart.</param>
    /// <param name="open">Creates an instance's catalog call, which returns whether it succeeded. Instances start at
    /// random times in the first minute, so their caches expire at different times.</param>
    /// <returns>The failed calls in each second of the minute after the failover. The series name includes the mean
    /// number of registry lookups per instance.</returns>
    public static Series MeasureFailures(string name, Func<Client, Func<Task<bool>>> open)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(name);
        ArgumentNullException.ThrowIfNull(open);
        var lookups = 0;
        var unanswered = new int[(int)(Ends - Moves).TotalSeconds];
        var simulation = new Simulation(seed: 5, new SimulationOptions { Trace = false });
        simulation.AddService("registry", app => app.Map((HttpCall _) =>
        {
            lookups++;
            return HttpReply.OfText(simulation.Now < Moves ? "catalog-1" : "catalog-2");
        }));
        foreach (var machine in (string[])["catalog-1", "catalog-2"])
            simulation.AddService(machine, app => app.Map((HttpCall _) => HttpReply.Of(200)));
        for (var i = 0; i < Shops; i++)
            simulation.AddClient($"shop-{i}", shop => Use(shop, open(shop), unanswered));
        simulation.At(Moves, () => simulation.Faults.Crash("catalog-1"));
        simulation.Run();
        return Series.Measured($"{name}: {lookups / (double)Shops:F0} lookups", Enumerable.Range(0, 61), second => unanswered[second]);
    }

    private static async Task Use(Client shop, Func<Task<bool>> ask, int[] unanswered)
    {
        await shop.Delay(Latency.Uniform(TimeSpan.Zero, TimeSpan.FromMinutes(1)).Sample(shop.Random));
        for (; shop.Now < Ends; await shop.Delay(TimeSpan.FromSeconds(1)))
        {
            var begin = shop.Now;
            if (!await ask())
                unanswered[Math.Max(0, (int)(begin - Moves).TotalSeconds)]++;
        }
    }
}
