namespace Fundamentals.Crdts;

/// <summary>
/// The immutable state of a state-based conflict-free replicated data type. Shapiro, Preguiça, Baquero and Zawirski,
/// "Conflict-free Replicated Data Types" (SSS 2011).
/// </summary>
/// <typeparam name="TSelf">The implementing type.</typeparam>
public interface ICrdt<TSelf>
    where TSelf : ICrdt<TSelf>
{
    /// <summary>
    /// Returns a state that includes the updates of both states, without modifying either. Replicas converge if this is
    /// commutative, associative and idempotent, and if merging with an earlier state never undoes an update.
    /// </summary>
    /// <param name="other">The state of another replica.</param>
    TSelf Merge(TSelf other);
}
