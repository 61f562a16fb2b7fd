using Fundamentals.Simulator;

namespace Fundamentals.Exercises.Checking;

/// <summary>Tells code that the simulator can't run from code that ran and was wrong.</summary>
internal static class SimulatorLimits
{
    /// <summary>Returns the simulator's advice if it refused to run the code, and otherwise null.</summary>
    public static string? AdviceIn(Exception? error) => error switch
    {
        LeftSimulationException => WithoutSeed(error),
        SimulationException { IsMistake: true, InnerException: null } => WithoutSeed(error),
        SimulationException { InnerException: { } cause } => Diagnosis.AdviceIn(cause) ?? AdviceIn(cause),
        _ => null,
    };

    /// <summary>Returns an error's message without its seed, which is of no use outside the check.</summary>
    public static string WithoutSeed(Exception error) => error.Message.Split(" To reproduce:")[0];
}
