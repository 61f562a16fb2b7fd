namespace Fundamentals.Controls;

/// <summary>A task for the reader, as one run has declared it.</summary>
/// <param name="Text">The task.</param>
/// <param name="IsMet">Whether the run achieves it.</param>
/// <param name="Success">What takes the task's place while it's met, or nothing.</param>
/// <param name="IsAttack">Whether it's met by breaking code that the reader can then fix.</param>
internal sealed record PanelGoal(string Text, bool IsMet, string Success, bool IsAttack);
