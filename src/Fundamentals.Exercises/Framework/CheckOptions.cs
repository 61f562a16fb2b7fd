using Fundamentals.Exercises.Checking;

namespace Fundamentals.Exercises;

/// <summary>How a check runs.</summary>
public sealed record CheckOptions
{
    /// <summary>Gets where progress is kept. Default: <c>.progress.json</c> in the current folder, which is the notebook's.</summary>
    public ProgressFile Progress { get; init; } = ProgressFile.Here;

    /// <summary>
    /// Gets where the answer runs; null is the thread that checks, as in a browser, where there is no other. What does not
    /// end and never looks at its input is not noticed there.
    /// </summary>
    internal AnswerThread? Thread { get; init; } = OperatingSystem.IsBrowser() ? null : AnswerThread.Usual;
}
