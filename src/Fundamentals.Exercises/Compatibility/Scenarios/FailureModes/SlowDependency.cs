using System.ComponentModel;
using Fundamentals.Charts;
using Fundamentals.Serving;
using Fundamentals.Simulator;
using Trace = Fundamentals.Simulator.Trace;

namespace Fundamentals.Exercises;

/// <summary>
/// Simulates a shop with ten worker threads for 90 s. Each page takes 90 ms to render and then calls the optional
/// <c>recommendations</c> service, whose service time is normally 2 ms but rises to 3 s from second 30 to second 60.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class SlowDependency
{
    private const int Threads = 10;

    private static readonly TimeSpan End = TimeSpan.FromSeconds(90);

    /// <summary>Runs the simulation.</summary>
    /// <param name="name">The name of the throughput series in a chart.</param>
    /// <param name="recommend">
    /// Fetches recommendations and returns whether it succeeded. An exception ends the run.
    /// </param>
    /// <returns>Pages per second, pages with recommendations per second, and the trace.</returns>
    public static (Series Pages, Series Complete, Trace Trace) Run(string name, Func<Client, Task<bool>> recommend)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(name);
        ArgumentNullException.ThrowIfNull(recommend);
        var (pages, complete) = (new int[(int)End.TotalSeconds], new int[(int)End.TotalSeconds]);
        var simulation = new Simulation(seed: 1);
        var dependency = new Server(TimeSpan.FromMilliseconds(2));
        simulation.AddNode("recommendations", dependency);
        simulation.At(TimeSpan.FromSeconds(30), () => dependency.ServiceTime = TimeSpan.FromSeconds(3));
        simulation.At(TimeSpan.FromSeconds(60), () => dependency.ServiceTime = TimeSpan.FromMilliseconds(2));
        for (var i = 1; i <= Threads; i++)
            simulation.AddClient($"thread {i}", thread => MakePages(thread, recommend, pages, complete));
        simulation.Run();
        return (InEachSecond(name, pages), InEachSecond("with recommendations", complete), simulation.Trace);
    }

    private static Series InEachSecond(string name, int[] pages) => Series.Measured(name, Enumerable.Range(0, pages.Length), second => pages[second]);

    private static async Task MakePages(Client thread, Func<Client, Task<bool>> recommend, int[] pages, int[] complete)
    {
        while (true)
        {
            await thread.Delay(TimeSpan.FromMilliseconds(90));
            var isComplete = await recommend(thread);
            if (thread.Now >= End)
                return;
            var second = (int)thread.Now.TotalSeconds;
            pages[second]++;
            complete[second] += isComplete ? 1 : 0;
        }
    }
}
