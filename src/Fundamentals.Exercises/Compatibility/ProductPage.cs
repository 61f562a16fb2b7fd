using System.ComponentModel;
using Fundamentals.Networking;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises;

public static partial class ProductPage
{
    /// <summary>Runs the half hour with fixed faults, and a customer every 2 s who waits up to 300 ms.</summary>
    /// <param name="design">Creates the function that loads a part by name.</param>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public static PageLog Open(Func<Client, Func<string, Task<string>>> design) =>
        Open(design, Break, TimeSpan.FromSeconds(2), TimeSpan.FromMilliseconds(300));

    private static void Break(Simulation simulation)
    {
        During(2, 6, () => simulation.Faults.Slow("similar", 100));
        During(8, 11, () => simulation.Faults.Crash("reviews"));
        During(13, 16, () => simulation.Faults.Crash("delivery"));
        During(18, 23, () => simulation.Faults.Crash("price"));
        During(25, 28, () => simulation.Network.Install(new MessageFaults { Loss = 0.1 }));

        void During(int from, int to, Func<IDisposable> fault) => simulation.At(TimeSpan.FromMinutes(from), () =>
        {
            var active = fault();
            simulation.At(TimeSpan.FromMinutes(to), active.Dispose);
        });
    }
}
