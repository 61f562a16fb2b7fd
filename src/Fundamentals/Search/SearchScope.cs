namespace Fundamentals.Faults;

/// <summary>Fits a search into the time that a round's reader will wait.</summary>
/// <param name="Permanent">The faults that never end.</param>
/// <param name="EventsPerPhase">When a phase stops. Seconds would give each machine a different answer.</param>
internal sealed record SearchScope(IReadOnlyList<Fault> Permanent, long EventsPerPhase);
