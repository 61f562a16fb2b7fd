namespace Fundamentals.Cli.Lessons;

/// <summary>Something in a lesson that a learner would trip over.</summary>
/// <param name="Cell">The place of its cell among all cells, or null if it's about the whole file.</param>
/// <param name="Text">What is wrong, and what to do about it.</param>
internal sealed record LessonProblem(int? Cell, string Text);
