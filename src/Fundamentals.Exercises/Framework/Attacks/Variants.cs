using Fundamentals.Simulator;

namespace Fundamentals.Exercises.Attacks;

/// <summary>Decides which values <see cref="NetworkAttack.Vary"/> returns in the scenario that is running.</summary>
internal sealed class Variants(int number)
{
    // A scenario runs on its caller's thread.
    [ThreadStatic]
    private static Variants? Current;

    /// <summary>Gets how many variants the scenario has shown to have.</summary>
    public int Count { get; private set; } = 1;

    private int Number => number;

    public static T Choose<T>(IReadOnlyList<T> values)
    {
        if (Current is not { } running)
            return values[0];
        running.Count = Math.Max(running.Count, values.Count);
        return values[running.Number % values.Count];
    }

    public void Run(Action<Simulation> scenario, Simulation sim)
    {
        var outer = Current;
        Current = this;
        try
        {
            scenario(sim);
        }
        finally
        {
            Current = outer;
        }
    }
}
