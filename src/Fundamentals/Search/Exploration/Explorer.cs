namespace Fundamentals.Simulator;

/// <summary>
/// Runs protocols through every order of delivery, loss, duplication, timeout and crash up to a bound. This is
/// stateless model checking: a state is reached by calling the setup function again and replaying the steps to it.
/// </summary>
public static class Explorer
{
    /// <summary>Checks every schedule within the bounds, shortest first.</summary>
    /// <param name="setup">Adds nodes, requests and properties. It runs once per replay and must start afresh.</param>
    /// <param name="options">The bounds. By default there are no faults, and only the order varies.</param>
    /// <exception cref="ExplorationException">The setup or a node does something that can't be modeled.</exception>
    public static ExplorationResult Explore(Action<ExplorationWorld> setup, ExplorationOptions? options = null)
    {
        using var replayer = new Replayer(setup, options);
        return new BreadthFirstSearch(replayer).Run();
    }

    /// <summary>Checks random schedules, for a space too large to finish. The result is never complete.</summary>
    /// <param name="setup">As for <see cref="Explore"/>.</param>
    /// <param name="seed">Determines the schedules.</param>
    /// <param name="schedules">How many to run, at least 1. The same schedule can come up more than once.</param>
    /// <param name="options">The bounds. Merging and <see cref="ExplorationOptions.MaxStates"/> don't apply.</param>
    /// <exception cref="ExplorationException">The setup or a node does something that can't be modeled.</exception>
    public static ExplorationResult Sample(
        Action<ExplorationWorld> setup, ulong seed, int schedules, ExplorationOptions? options = null)
    {
        Require.AtLeastOne(schedules, nameof(schedules));
        using var replayer = new Replayer(setup, options);
        return new RandomSearch(replayer, seed).Run(schedules);
    }

    /// <summary>Runs the given steps once, and stops early if an invariant is violated or a node throws.</summary>
    /// <param name="setup">As for <see cref="Explore"/>.</param>
    /// <param name="steps">The <see cref="ExploredSchedule.Steps"/> of a schedule, or the first few of them.</param>
    /// <param name="options">The bounds, which must allow the faults among the steps.</param>
    /// <exception cref="ExplorationException">A step isn't possible. The message lists those that are.</exception>
    public static ExploredSchedule Replay(
        Action<ExplorationWorld> setup, IEnumerable<string> steps, ExplorationOptions? options = null)
    {
        ArgumentNullException.ThrowIfNull(steps);
        using var replayer = new Replayer(setup, options);
        return replayer.Follow([.. steps]);
    }
}

/// <summary>The explorer can't model a setup or a protocol. The message says why, and what to change.</summary>
/// <param name="message">What is wrong and what to do.</param>
public sealed class ExplorationException(string message) : SimulationException(message);
