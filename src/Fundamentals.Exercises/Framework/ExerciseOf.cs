using System.Collections.Immutable;
using Fundamentals.Exercises.Checking;

namespace Fundamentals.Exercises;

/// <summary>A task whose answer is a function.</summary>
/// <typeparam name="TAnswer">The type of the function.</typeparam>
public abstract class Exercise<TAnswer> : Exercise
    where TAnswer : Delegate
{
    private protected Exercise(string id, string title, ImmutableArray<string> hints)
        : base(id, title, hints)
    {
    }

    /// <summary>
    /// Tries an answer on cases the learner has not seen. Whatever the function does, throwing and looping for ever
    /// included, the result says so; only a null answer throws. A solved exercise is remembered in
    /// <see cref="CheckOptions.Progress"/>, and stays solved there when a later answer is wrong.
    /// </summary>
    /// <param name="answer">The learner's function.</param>
    /// <param name="options">How to run; the defaults if not given.</param>
    /// <remarks>
    /// No clock decides: the function may look at its input, work and wait far more than any sensible one does, whatever
    /// the machine, and is then told to stop, and left alone if it does not. What .NET cannot survive, memory running out or
    /// a stack overflow, ends the process here too, unless the recursion reads its input on its way down. What the function
    /// prints is not shown, except for the case that the result shows.
    /// </remarks>
    [DisplayWhenDiscarded]
    public CheckResult Check(TAnswer answer, CheckOptions? options = null)
    {
        ArgumentNullException.ThrowIfNull(answer);
        options ??= new CheckOptions();
        var result = Examine(answer, options.Thread);
        return result.Status == CheckStatus.Solved
            ? result with { Note = options.Progress.MarkSolved(Id) }
            : result with { HintCall = ExerciseNames.Of(this) is { } name ? $"{name}.Hint(1)" : null };
    }

    /// <summary>Finds out how an answer stands.</summary>
    /// <param name="answer">The answer.</param>
    /// <param name="thread">Where it runs, or null for the current thread.</param>
    private protected abstract CheckResult Examine(TAnswer answer, AnswerThread? thread);

    /// <summary>
    /// Finds the messages that no learner reads, since a program with that mistake is right in all cases, or looks like
    /// another mistake that is named first. There should be none.
    /// </summary>
    internal abstract IEnumerable<string> Unreachable();
}
