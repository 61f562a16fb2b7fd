namespace Fundamentals.Faults;

/// <summary>A way to get into a situation.</summary>
/// <param name="Situation">Where it leads.</param>
/// <param name="Faults">The faults that lead there.</param>
/// <param name="Target">What one more fault can strike there, or null if one of the faults ends there instead.</param>
internal sealed record Route(Situation Situation, ScheduledFault[] Faults, Target? Target = null)
{
    /// <summary>Gets the number of faults in a run that takes this route and makes a move.</summary>
    public int FaultCount => Faults.Length + (Target is null ? 0 : 1);
}

/// <summary>A point at which a fault can begin or end, and which many runs can reach.</summary>
/// <param name="Step">The <see cref="EventLabels">label</see> of the message or step.</param>
/// <param name="Context">The label of the node's previous input, or of its reaction if a holdup ends here.</param>
/// <param name="Holdup">The kind of the holdup that ends here, or null if a fault begins.</param>
/// <param name="Held">The label of the message that is held up, or of what a node did last before its pause.</param>
internal readonly record struct Situation(int Step, int Context, FaultKind? Holdup = null, int Held = 0);
