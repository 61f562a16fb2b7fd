using System.Text;
using Fundamentals.Charts;

namespace Fundamentals.Exercises.Checking;

/// <summary>
/// An exercise as it is written: the task, its cases, the mistakes that many make with a message for each, hints, and the
/// words when it is solved.
/// </summary>
/// <typeparam name="TAnswer">The type of the learner's function.</typeparam>
/// <typeparam name="TCase">What it is tried on. Its text is what the learner reads of it, unless <see cref="Describe"/> says more.</typeparam>
/// <typeparam name="TResult">
/// What comes out. Most results are compared with the right one; where there is no single right one the case judges, and
/// gives a <see cref="Finding"/>.
/// </typeparam>
/// <param name="id">The number, for example <c>10.1</c>.</param>
/// <param name="title">The title.</param>
/// <param name="nudge">The first hint: a question to ask oneself.</param>
/// <param name="idea">The second: how it is done, in words.</param>
/// <param name="nearly">The third: nearly the solution.</param>
internal sealed class Exercise<TAnswer, TCase, TResult>(string id, string title, string nudge, string idea, string nearly)
    : Exercise<TAnswer>(id, title, [nudge, idea, nearly])
    where TAnswer : Delegate
{
    private IReadOnlyList<TCase>? _made;

    /// <summary>Gets the cases, those that are easiest to think about first. They are made when an answer is first checked.</summary>
    public required IEnumerable<TCase> Cases { get; init; }

    /// <summary>Gets what writes a case as the learner would call the function.</summary>
    public Func<TCase, string> Describe { get; init; } = one => $"{one}";

    /// <summary>Gets what calls the answer. Whatever that throws comes through.</summary>
    public required Func<TAnswer, TCase, Input, TResult?> Ask { get; init; }

    /// <summary>Gets the solution; or for a <see cref="Finding"/> what should be seen.</summary>
    public required Func<TCase, TResult> Right { get; init; }

    /// <summary>Gets what writes a result.</summary>
    public Func<TResult, string> Write { get; init; } = result => Results.Write(result);

    /// <summary>Gets what is said of a right answer, after the number of cases.</summary>
    public required string WhenSolved { get; init; }

    /// <summary>Gets what is said of a wrong answer that no known mistake explains, where no <see cref="Finding"/> says it.</summary>
    public string WhenWrong { get; init; } = "That is not the expected result.";

    /// <summary>Gets a function that says where a wrong result first differs, or returns null.</summary>
    public Func<Attempt<TCase, TResult>, string?> Difference { get; init; } =
        attempt => Results.FirstDifference(attempt.Value, attempt.Right);

    /// <summary>Gets the known mistakes. The first that explains the attempts is named.</summary>
    public IReadOnlyList<Mistake<TCase, TResult>> Mistakes { get; init; } = [];

    /// <summary>
    /// Gets what tells the cases that ask for one thing more. What goes wrong there does not hide another mistake: it is
    /// spoken of when all other cases are right.
    /// </summary>
    public Func<TCase, bool> IsExtra { get; init; } = _ => false;

    /// <summary>Gets how often an answer may look at its input for one case. It must run out long before the work that an answer is given.</summary>
    public int MaxLooks { get; init; } = 1_000_000;

    /// <summary>Gets what draws a picture for the stub's result, if the learner needs one to start from.</summary>
    public Func<Diagram>? DrawUnsolved { get; init; }

    // The reader may interrupt a check while it makes them; the next one is to try again.
    private IReadOnlyList<TCase> Made => _made ??= [.. Cases];

    private bool MayBeNull => Made.Any(one => Right(one) is null);

    /// <inheritdoc/>
    internal override IEnumerable<string> Unreachable() =>
        from mistake in Mistakes
        from program in mistake.Programs
        let attempts = Made.Select(one => Attempt<TCase, TResult>.Of(program, one, Right(one))).ToList()
        where attempts.TrueForAll(attempt => attempt.IsRight) || MistakeIn(attempts) != mistake
        select mistake.Message;

    /// <inheritdoc/>
    private protected override CheckResult Examine(TAnswer answer, AnswerThread? thread)
    {
        var attempts = new List<Attempt<TCase, TResult>>();
        foreach (var one in Made)
        {
            if (Try(answer, one, thread) is not { } attempt)
            {
                const string message = "Replace the throw with your code, then run the cell again.";
                return new CheckResult(Id, Title, CheckStatus.NotSolved, message) { Diagram = DrawUnsolved?.Invoke() };
            }

            var advice = attempt.Value is Finding { CannotSimulate: true } refused
                ? refused.Mistake
                : SimulatorLimits.AdviceIn(attempt.Error);
            if (advice is not null && attempts.TrueForAll(earlier => earlier.IsRight))
                return Report(attempt, advice) with { Status = CheckStatus.CannotSimulate };

            attempts.Add(attempt);
            if (attempt.IsEndless || attempt.Value is Finding { IsEnough: true })
                break;
        }

        var result = attempts.TrueForAll(attempt => attempt.IsRight)
            ? new CheckResult(Id, Title, CheckStatus.Solved, $"{(attempts.Count == 1 ? "Correct." : $"Passed all {attempts.Count} test cases.")} {WhenSolved}")
            : ExplainUnrepeatable(answer, attempts, thread) ?? Explain(attempts);
        var finding = attempts[^1].Value as Finding;
        if (result.Status is CheckStatus.Solved && finding?.Caveat is { } caveat)
            result = result with { Message = $"{result.Message} {caveat}" };
        return result with { Diagram = finding?.Draw?.Invoke(), Chart = finding?.DrawChart?.Invoke() };
    }

    // State left over from earlier cases can look like any other mistake, so a wrong answer repeats a case it passed.
    private CheckResult? ExplainUnrepeatable(
        TAnswer answer, List<Attempt<TCase, TResult>> attempts, AnswerThread? thread)
    {
        if (!attempts[0].IsRight || attempts[^1].IsEndless)
            return null;
        return Try(answer, attempts[0].Case, thread) is { IsRight: false, IsEndless: false } again
            ? Report(again, "Your code passed this case once, but failed it when the check repeated it. Unless it uses "
                + "random numbers or the clock, it keeps state between runs. Look for a static field, or a variable "
                + "declared outside your function or class.")
            : null;
    }

    /// <summary>Tries the answer on a case; null if the stub is still in place.</summary>
    private Attempt<TCase, TResult>? Try(TAnswer answer, TCase one, AnswerThread? thread)
    {
        var (value, printed, input) = (default(TResult), new StringBuilder(), new Input(MaxLooks));
        void AskHere()
        {
            using (CheckConsole.Keep(printed))
                value = Ask(answer, one, input);
        }

        var error = thread is null ? Caught(AskHere) : thread.Run(AskHere, input);
        if (error is NotSolvedException or NotImplementedException)
            return null;
        return new(one, Right(one), error is null ? value : default, error, error is null ? input.Changed : null, CheckConsole.Read(printed));
    }

    // The learner's code may throw anything; all of it is an answer to report.
    private static Exception? Caught(Action ask)
    {
        try
        {
            ask();
            return null;
        }
        catch (Exception error) when (error is not ThreadInterruptedException)
        {
            return error;
        }
    }

    private CheckResult Explain(List<Attempt<TCase, TResult>> attempts)
    {
        // What ended explains more than what did not.
        if (attempts[^1].IsEndless && attempts.SkipLast(1).Any(attempt => !attempt.IsRight))
            attempts.RemoveAt(attempts.Count - 1);
        var wrong = attempts.Find(attempt => !attempt.IsRight)!;

        // Of what never returned anything, the exception is all there is to say.
        var known = attempts.TrueForAll(attempt => attempt.Threw) ? null : MistakeIn(attempts);
        return Report(wrong, known is null ? MessageFor(wrong) : WithDifference(known.Message, wrong));
    }

    private string WithDifference(string message, Attempt<TCase, TResult> wrong) =>
        wrong.HasValue && Difference(wrong) is { } difference ? $"{message} {difference}" : message;

    private CheckResult Report(Attempt<TCase, TResult> wrong, string message)
    {
        var counterexample = (wrong.Value as Finding)?.Counterexample;
        return new CheckResult(Id, Title, CheckStatus.Wrong, message)
        {
            Tried = counterexample?.Tried ?? Describe(wrong.Case),
            Expected = counterexample?.Expected ?? Write(wrong.Right),
            Got = Written(wrong),
            Printed = wrong.Printed,
        };
    }

    private Mistake<TCase, TResult>? MistakeIn(List<Attempt<TCase, TResult>> attempts)
    {
        if (attempts.Exists(attempt => !attempt.IsRight && !IsExtra(attempt.Case)))
            attempts = attempts.FindAll(attempt => !IsExtra(attempt.Case));
        return Mistakes.FirstOrDefault(mistake => mistake.Explains(attempts));
    }

    private string MessageFor(Attempt<TCase, TResult> wrong) => wrong switch
    {
        { Error: StoppedException { Reason: StopReason.Looks } } => "Your function did not terminate. Check that every iteration of its loop moves toward the exit condition.",
        { Error: StoppedException { Reason: StopReason.Work } } => "Your function did far more work than this case needs, so it probably has an infinite loop. Check the loop's exit condition. If the notebook is slow now, the loop is still running: restart the kernel.",
        { Error: StoppedException } => "Your function is blocked. Remove any Thread.Sleep, lock, Wait() or Result.",
        { Error: InsufficientExecutionStackException } => "Your function recursed until it ran out of stack. Check that every call moves toward the base case.",
        { Error: { } error } => $"Your function threw {error.GetType().Name} instead of returning: {error.Message}",
        { Value: Finding { Mistake: { } mistake } } => mistake,
        { Value: null } when !MayBeNull => "Your function returned null.",
        { Changed: { } name } => $"Your function modifies {name}, which belongs to the caller. Work on a copy.",
        _ => WithDifference(WhenWrong, wrong),
    };

    private string Written(Attempt<TCase, TResult> attempt) => attempt switch
    {
        { Error: StoppedException { Reason: StopReason.Looks } } => $"no result: stopped after reading its input {MaxLooks:N0} times",
        { Error: StoppedException { Reason: StopReason.Work } } => "no result: stopped while still running",
        { Error: StoppedException } => "no result: stopped while blocked",
        { Error: { } error } => $"{error.GetType().Name}: {error.Message}",
        { Value: null } when !MayBeNull => "null",
        _ => Write(attempt.Value!) + (attempt.Changed is { } name ? $"; and {name} was changed" : string.Empty),
    };
}
