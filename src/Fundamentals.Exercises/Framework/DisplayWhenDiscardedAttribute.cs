namespace Fundamentals.Exercises;

/// <summary>
/// Asks the notebook host to display a method's result when a top-level statement discards it. The host recognizes
/// the attribute by its name.
/// </summary>
[AttributeUsage(AttributeTargets.Method)]
internal sealed class DisplayWhenDiscardedAttribute : Attribute;
