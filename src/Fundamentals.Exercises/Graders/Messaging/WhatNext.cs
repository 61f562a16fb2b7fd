using Fundamentals.Exercises.Checking;

namespace Fundamentals.Exercises;

/// <summary>Exercise 12.3: what a saga does next, from its log alone.</summary>
internal static class WhatNext
{
    private static readonly string[] Plan = ["reserve", "charge", "pack", "ship"];

    public static Exercise<Func<IReadOnlyList<string>, IReadOnlyList<SagaEntry>, string>, Saga, string> Make() => new(
        "12.3",
        "Saga orchestrator",
        nudge: "First decide whether any step has failed. If one has, which steps may have taken effect?",
        idea: "If no entry is Refused or TimedOut, do the first step that isn't Done. Otherwise, undo the last "
            + "step that is Done or TimedOut and not yet Undone. If there is no such step, return \"end\".",
        nearly: "bool Has(string step, params StepOutcome[] outcomes) => log.Any(entry => entry.Step == step && outcomes.Contains(entry.Outcome)); var failed = log.Any(entry => entry.Outcome is StepOutcome.Refused or StepOutcome.TimedOut); var next = failed ? plan.LastOrDefault(step => Has(step, StepOutcome.Done, StepOutcome.TimedOut) && !Has(step, StepOutcome.Undone)) : plan.FirstOrDefault(step => !Has(step, StepOutcome.Done)); return next is null ? \"end\" : failed ? $\"undo {next}\" : $\"do {next}\";")
    {
        Cases = Sagas(),
        Ask = (answer, saga, input) => answer(input.Lend("plan", saga.Plan), input.Lend("log", saga.Log)),
        Right = saga => Next(saga, StepOutcome.Done, StepOutcome.TimedOut),
        WhenSolved = "The decision depends only on the plan and the log, so the orchestrator can resume after any "
            + "crash. It repeats the action that was in flight, so every step and compensation must be idempotent.",
        WhenWrong = "This is not what the saga should do next.",
        Mistakes =
        [
            new("Your function doesn't compensate a step that timed out. Its outcome is unknown and the customer "
                + "may have been charged, so undo it too.",
                saga => Next(saga, StepOutcome.Done)),
            new("Your function compensates the rejected step, which could refund money that was never charged. "
                + "Undo only the steps before it.",
                saga => Next(saga, StepOutcome.Done, StepOutcome.TimedOut, StepOutcome.Refused)),
            new("Your function continues or retries after a step has failed. It should start compensating instead.",
                saga => Forward(saga),
                saga => saga.Log.Count > 0 && saga.Log[^1].Outcome is StepOutcome.Refused or StepOutcome.TimedOut ? $"do {saga.Log[^1].Step}" : Next(saga, StepOutcome.Done, StepOutcome.TimedOut)),
            new("Your function looks only at the last entry for a failure, so it moves forward again after the "
                + "first compensation. Search the whole log.",
                saga => saga.Log.Count > 0 && saga.Log[^1].Outcome is StepOutcome.Refused or StepOutcome.TimedOut ? Next(saga, StepOutcome.Done, StepOutcome.TimedOut) : Forward(saga)),
            new("Your function compensates in forward order. Later steps depend on earlier ones, so begin with the "
                + "last.",
                saga => Next(saga with { Plan = [.. saga.Plan.Reverse()] }, StepOutcome.Done, StepOutcome.TimedOut) is var back && back.StartsWith("undo", StringComparison.Ordinal) ? back : Next(saga, StepOutcome.Done, StepOutcome.TimedOut)),
            new("Your function ends as soon as a step has failed. The earlier steps have taken effect, so "
                + "compensate them first.",
                saga => saga.HasFailed ? "end" : Forward(saga)),
            new("Your function compensates the same step again and again. Skip steps that have an Undone entry.",
                saga => saga.HasFailed && saga.Plan.LastOrDefault(step => saga.Has(step, StepOutcome.Done, StepOutcome.TimedOut)) is { } step ? $"undo {step}" : Next(saga, StepOutcome.Done, StepOutcome.TimedOut)),
            new("Your function returns the same action for every log.")
                { When = Attempts.AreAlike },
        ],
    };

    private static string Forward(Saga saga) => saga.Plan.FirstOrDefault(step => !saga.Has(step, StepOutcome.Done)) is { } next ? $"do {next}" : "end";

    private static string Next(Saga saga, params StepOutcome[] undone)
    {
        if (!saga.HasFailed)
            return Forward(saga);
        return saga.Plan.LastOrDefault(step => saga.Has(step, undone) && !saga.Has(step, StepOutcome.Undone)) is { } last ? $"undo {last}" : "end";
    }

    /// <summary>Every log that can be, of plans of up to four steps: so far forward, then failed or not, then so far back.</summary>
    private static IEnumerable<Saga> Sagas()
    {
        for (var steps = 2; steps <= Plan.Length; steps++)
        {
            var plan = Plan[..steps];
            for (var done = 0; done <= steps; done++)
            {
                SagaEntry[] forward = [.. plan[..done].Select(step => new SagaEntry(step, StepOutcome.Done))];
                yield return new Saga(plan, forward);
                foreach (var outcome in done < steps ? new[] { StepOutcome.Refused, StepOutcome.TimedOut } : [])
                {
                    SagaEntry[] failed = [.. forward, new SagaEntry(plan[done], outcome)];
                    var back = plan[..(outcome == StepOutcome.TimedOut ? done + 1 : done)].Reverse().Select(step => new SagaEntry(step, StepOutcome.Undone)).ToArray();
                    for (var undone = 0; undone <= back.Length; undone++)
                        yield return new Saga(plan, [.. failed, .. back[..undone]]);
                }
            }
        }
    }
}

/// <summary>The outcome of a saga step.</summary>
public enum StepOutcome
{
    /// <summary>The step succeeded.</summary>
    Done,

    /// <summary>The step was rejected and had no effect.</summary>
    Refused,

    /// <summary>No response arrived in time, so the step may or may not have taken effect.</summary>
    TimedOut,

    /// <summary>The step has been compensated.</summary>
    Undone,
}

/// <summary>An entry in a saga's log (exercise 12.3).</summary>
public sealed record SagaEntry
{
    /// <summary>Creates an entry.</summary>
    /// <param name="step">The step's name.</param>
    /// <param name="outcome">The step's outcome.</param>
    public SagaEntry(string step, StepOutcome outcome) => (Step, Outcome) = (step, outcome);

    /// <summary>Gets the step's name.</summary>
    public string Step { get; init; }

    /// <summary>Gets the step's outcome.</summary>
    public StepOutcome Outcome { get; init; }

    /// <summary>Returns the step and its outcome, such as <c>charge Done</c>.</summary>
    public override string ToString() => $"{Step} {Outcome}";
}

/// <summary>A plan, and how far it has come.</summary>
internal sealed record Saga(IReadOnlyList<string> Plan, IReadOnlyList<SagaEntry> Log)
{
    public bool HasFailed => Log.Any(entry => entry.Outcome is StepOutcome.Refused or StepOutcome.TimedOut);

    public bool Has(string step, params StepOutcome[] outcomes) => Log.Any(entry => entry.Step == step && outcomes.Contains(entry.Outcome));

    public override string ToString() => $"plan = {Results.WriteList(Plan, step => step)}, log = {Results.WriteList(Log, entry => $"{entry}")}";
}
