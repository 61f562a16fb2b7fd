namespace Fundamentals.Exercises;

/// <summary>
/// Asks the notebook host to display a property's value as an output of its own, above that of the property's owner.
/// The host recognizes the attribute by its name.
/// </summary>
[AttributeUsage(AttributeTargets.Property)]
internal sealed class DisplayAboveAttribute : Attribute;
