using System.ComponentModel;
using Fundamentals.Exercises.Checking;

namespace Fundamentals.Exercises;

public sealed partial record CheckOptions
{
    /// <summary>The environment variable that sets the default <see cref="TimeLimit"/>, in seconds.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public const string TimeLimitVariable = "FUNDAMENTALS_CHECK_SECONDS";

    /// <summary>
    /// Gets roughly how long an answer may take for one test case on an idle machine. Default: 5 seconds. Checks
    /// count work instead of time, so this scales their budget.
    /// </summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public TimeSpan TimeLimit
    {
        get;
        init => (field, Thread) = (value, Thread is null ? null : AnswerThread.Within(value));
    } = DefaultTimeLimit;

    private static TimeSpan DefaultTimeLimit =>
        int.TryParse(Environment.GetEnvironmentVariable(TimeLimitVariable), out var seconds) && seconds > 0
            ? TimeSpan.FromSeconds(seconds)
            : AnswerThread.UsualDuration;
}
