using Fundamentals.Charts;
using Fundamentals.Charts.Diagrams;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises;

/// <summary>How an answer stands.</summary>
public enum CheckStatus
{
    /// <summary>The stub is still in place.</summary>
    NotSolved,

    /// <summary>There is an answer, and it is wrong for at least one case.</summary>
    Wrong,

    /// <summary>The answer is right in all cases tried.</summary>
    Solved,

    /// <summary>The simulator can't run the answer, as when it awaits a real timer, so it wasn't judged.</summary>
    CannotSimulate,
}

/// <summary>What a check found. Displayed in a notebook it says so in words, with the case that shows it.</summary>
/// <param name="ExerciseId">The exercise, for example <c>10.1</c>.</param>
/// <param name="Title">Its title.</param>
/// <param name="Status">How the answer stands.</param>
/// <param name="Message">What that means, and for a known mistake, which one it is.</param>
public sealed record CheckResult(string ExerciseId, string Title, CheckStatus Status, string Message)
{
    /// <summary>Gets the case that went wrong, or null where none did.</summary>
    public string? Tried { get; init; }

    /// <summary>Gets what should have come out, or null where no case went wrong.</summary>
    public string? Expected { get; init; }

    /// <summary>Gets what came out, or null where no case went wrong.</summary>
    public string? Got { get; init; }

    /// <summary>Gets what the answer printed in that case, cut off after 2,000 characters, or null if nothing.</summary>
    public string? Printed { get; init; }

    /// <summary>Gets what else there is to say, such as that progress could not be saved, or null.</summary>
    public string? Note { get; init; }

    /// <summary>Gets the failing run of a challenge's stage, with its trace and storyboard, or null.</summary>
    public StageFailure? Failure { get; init; }

    /// <summary>Gets a failed repair's concrete damage, or null. It's shown instead of Expected and Got.</summary>
    internal Harm? Harm { get; init; }

    /// <summary>Gets the sentence of the message that names the rule. A page leaves it out after the damage.</summary>
    internal string? BrokenRule { get; init; }

    /// <summary>Gets the log of a repair's failing run, or null.</summary>
    internal LogView? Log { get; init; }

    /// <summary>Gets a picture of the learner's run, or null.</summary>
    internal Diagram? Diagram { get; init; }

    /// <summary>Gets a chart of the design before and after the repair, or null.</summary>
    [DisplayAbove]
    internal Picture? Chart { get; init; }

    /// <summary>Gets what a repair costs, as a table whose first row has the headings, or null.</summary>
    internal IReadOnlyList<string[]>? Costs { get; init; }

    /// <summary>Gets the code that shows the first hint, or null if the exercise is solved.</summary>
    internal string? HintCall { get; init; }

    /// <summary>Writes everything the check found as plain text.</summary>
    public override string ToString() => string.Join('\n', Lines());

    private IEnumerable<string> Lines()
    {
        yield return $"{StatusText.Icon(Status)} {StatusText.Word(Status)}: {ExerciseId} {Title}";
        yield return Message;
        var listsFaults = Failure is not null || Log is not null;
        if (Tried is not null)
            yield return $"  tried:    {(listsFaults ? Tried.ReplaceLineEndings("\n            ") : Tried)}";
        if (Expected is not null && Harm is null)
            yield return $"  expected: {Expected}";
        if (Got is not null && Harm is null)
            yield return $"  got:      {(Failure is null ? Got : Got.ReplaceLineEndings("\n            "))}";
        if (Printed is not null)
            yield return $"  printed:  {Printed.ReplaceLineEndings("\n            ")}";
        foreach (var row in Costs?.Skip(1) ?? [])
            yield return $"  {row[0]}: {row[1]} (before: {row[2]})";
        foreach (var line in Failure?.Replay?.Lines() ?? [])
            yield return line;
        if (Diagram is not null)
            yield return Diagram.AltText;
        if (Log is not null)
            yield return LogText.Of(Log.Title, Log.Open);
        if (Note is not null)
            yield return $"Note: {Note}";
        if (HintCall is not null)
            yield return StatusText.OfferHints(HintCall);
    }
}
