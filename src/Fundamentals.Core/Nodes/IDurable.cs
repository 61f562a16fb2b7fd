namespace Fundamentals.Simulator;

/// <summary>
/// Declares that a state machine's fields stand for data on disk, so that a fault search's crashes keep them. Without
/// it, those crashes replace the state machine with a new one.
/// </summary>
/// <remarks>
/// If only some of the data is on disk, leave this out, create that data outside the function that adds the node, and
/// pass it to the constructor. A crash with <see cref="Fault.LoseMemory"/> wipes even a durable state machine, like a
/// failed disk.
/// </remarks>
public interface IDurable : IStateMachine;
