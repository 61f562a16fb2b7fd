namespace Fundamentals.Exercises.Tests.Messaging;

public sealed class WhatNextTests() : AnswerTests<Func<IReadOnlyList<string>, IReadOnlyList<SagaEntry>, string>>(Chapter12.SagaOrchestrator, cases: 59)
{
    protected override Answers RightAnswers =>
    [
        (plan, log) => Next(plan, log, StepOutcome.Done, StepOutcome.TimedOut),
        (plan, log) =>
        {
            // The log is forward, then one failure at most, then back: a stack.
            var effects = new Stack<string>();
            var failed = false;
            foreach (var (step, outcome) in log.Select(entry => (entry.Step, entry.Outcome)))
            {
                failed |= outcome is StepOutcome.Refused or StepOutcome.TimedOut;
                if (outcome is StepOutcome.Done or StepOutcome.TimedOut)
                    effects.Push(step);
                else if (outcome == StepOutcome.Undone)
                    effects.Pop();
            }

            return (failed, effects.Count) switch
            {
                (true, 0) => "end",
                (true, _) => $"undo {effects.Peek()}",
                (false, var done) => done == plan.Count ? "end" : $"do {plan[done]}",
            };
        },
    ];

    protected override Replies WrongAnswers =>
    [
        ("doesn't compensate a step that timed out", (plan, log) => Next(plan, log, StepOutcome.Done)),
        ("compensates the rejected step", (plan, log) => Next(plan, log, StepOutcome.Done, StepOutcome.TimedOut, StepOutcome.Refused)),
        ("after a step has failed", (plan, log) => plan.FirstOrDefault(step => !Has(log, step, StepOutcome.Done)) is { } next ? $"do {next}" : "end"),
        ("only at the last entry", (plan, log) => log.Count > 0 && IsFailure(log[^1])
            ? Next(plan, log, StepOutcome.Done, StepOutcome.TimedOut)
            : plan.FirstOrDefault(step => !Has(log, step, StepOutcome.Done)) is { } next ? $"do {next}" : "end"),
        ("begin with the last", (plan, log) => log.Any(IsFailure)
            ? plan.FirstOrDefault(step => Has(log, step, StepOutcome.Done, StepOutcome.TimedOut) && !Has(log, step, StepOutcome.Undone)) is { } first ? $"undo {first}" : "end"
            : Next(plan, log)),
        ("ends as soon as a step has failed", (plan, log) => log.Any(IsFailure) ? "end" : Next(plan, log)),
        ("the same step again and again", (plan, log) => log.Any(IsFailure)
            ? plan.LastOrDefault(step => Has(log, step, StepOutcome.Done, StepOutcome.TimedOut)) is { } last ? $"undo {last}" : "end"
            : Next(plan, log)),
        ("the same action for every log", (_, _) => "end"),
        ("This is not what the saga should do next", (plan, _) => $"undo {plan[^1]}"),
        ("returned null", (_, _) => null!),
    ];

    private static string Next(IReadOnlyList<string> plan, IReadOnlyList<SagaEntry> log, params StepOutcome[] undone)
    {
        if (!log.Any(IsFailure))
            return plan.FirstOrDefault(step => !Has(log, step, StepOutcome.Done)) is { } next ? $"do {next}" : "end";
        return plan.LastOrDefault(step => Has(log, step, undone) && !Has(log, step, StepOutcome.Undone)) is { } last ? $"undo {last}" : "end";
    }

    private static bool IsFailure(SagaEntry entry) => entry.Outcome is StepOutcome.Refused or StepOutcome.TimedOut;

    private static bool Has(IReadOnlyList<SagaEntry> log, string step, params StepOutcome[] outcomes) => log.Any(entry => entry.Step == step && outcomes.Contains(entry.Outcome));
}
