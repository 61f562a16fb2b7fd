using Fundamentals.Exercises.Checking;

namespace Fundamentals.Exercises;

/// <summary>Exercise 12.3: what a saga does next, from its log alone.</summary>
internal static class WhatNext
{
    private static readonly string[] Plan = ["reserve", "charge", "pack", "ship"];

    public static Exercise<Func<IReadOnlyList<string>, IReadOnlyList<SagaEntry>, string>, Saga, string> Make() => new(
        "12.3",
        "What next?",
        nudge: "There are two questions. Has anything failed? And which steps have had an effect, or may have?",
        idea: "If no entry is Refused or TimedOut, do the first step of the plan that has no Done; without one, end. If there is, go through the plan from the end and undo the first step that has a Done or a TimedOut and no Undone; without one, end.",
        nearly: "bool Has(string step, params Fate[] fates) => log.Any(entry => entry.Step == step && fates.Contains(entry.Fate)); var failed = log.Any(entry => entry.Fate is Fate.Refused or Fate.TimedOut); var next = failed ? plan.LastOrDefault(step => Has(step, Fate.Done, Fate.TimedOut) && !Has(step, Fate.Undone)) : plan.FirstOrDefault(step => !Has(step, Fate.Done)); return next is null ? \"end\" : failed ? $\"undo {next}\" : $\"do {next}\";")
    {
        Cases = Sagas(),
        Ask = (answer, saga, input) => answer(input.Lend("plan", saga.Plan), input.Lend("log", saga.Log)),
        Right = saga => Next(saga, Fate.Done, Fate.TimedOut),
        WhenSolved = "The function needs nothing but the log, so the saga survives a crash at any point: whoever is up next reads the log and goes on. What was under way when it crashed is done again, so each step, and each undoing, needs a key.",
        WhenWrong = "This is not what the saga should do next.",
        Mistakes =
        [
            new("Your function leaves a step that timed out as it is. Nobody knows whether it took effect, and if it did the customer has paid for nothing: undo it as well.",
                saga => Next(saga, Fate.Done)),
            new("Your function undoes the step that was refused. It had no effect, and a refund for what was never charged is a gift: undo those before it.",
                saga => Next(saga, Fate.Done, Fate.TimedOut, Fate.Refused)),
            new("Your function goes on, or tries again, after a step has failed. From then on the way is back: undo what has been done.",
                saga => Forward(saga),
                saga => saga.Log.Count > 0 && saga.Log[^1].Fate is Fate.Refused or Fate.TimedOut ? $"do {saga.Log[^1].Step}" : Next(saga, Fate.Done, Fate.TimedOut)),
            new("Your function looks only at the last entry for a failure. After the first step that is undone it goes forward again: search the whole log.",
                saga => saga.Log.Count > 0 && saga.Log[^1].Fate is Fate.Refused or Fate.TimedOut ? Next(saga, Fate.Done, Fate.TimedOut) : Forward(saga)),
            new("Your function undoes the steps from the first to the last. Later steps build on earlier ones: begin with the last.",
                saga => Next(saga with { Plan = [.. saga.Plan.Reverse()] }, Fate.Done, Fate.TimedOut) is var back && back.StartsWith("undo", StringComparison.Ordinal) ? back : Next(saga, Fate.Done, Fate.TimedOut)),
            new("Your function ends as soon as a step has failed. What was done before it is still done, and the money still gone: undo it.",
                saga => saga.HasFailed ? "end" : Forward(saga)),
            new("Your function undoes the same step again and again. Leave out those that have an Undone in the log.",
                saga => saga.HasFailed && saga.Plan.LastOrDefault(step => saga.Has(step, Fate.Done, Fate.TimedOut)) is { } step ? $"undo {step}" : Next(saga, Fate.Done, Fate.TimedOut)),
            new("Your function says the same whatever the log says.")
                { When = Attempts.AreAlike },
        ],
    };

    private static string Forward(Saga saga) => saga.Plan.FirstOrDefault(step => !saga.Has(step, Fate.Done)) is { } next ? $"do {next}" : "end";

    private static string Next(Saga saga, params Fate[] undone)
    {
        if (!saga.HasFailed)
            return Forward(saga);
        return saga.Plan.LastOrDefault(step => saga.Has(step, undone) && !saga.Has(step, Fate.Undone)) is { } last ? $"undo {last}" : "end";
    }

    /// <summary>Every log that can be, of plans of up to four steps: so far forward, then failed or not, then so far back.</summary>
    private static IEnumerable<Saga> Sagas()
    {
        for (var steps = 2; steps <= Plan.Length; steps++)
        {
            var plan = Plan[..steps];
            for (var done = 0; done <= steps; done++)
            {
                SagaEntry[] forward = [.. plan[..done].Select(step => new SagaEntry(step, Fate.Done))];
                yield return new Saga(plan, forward);
                foreach (var fate in done < steps ? new[] { Fate.Refused, Fate.TimedOut } : [])
                {
                    SagaEntry[] failed = [.. forward, new SagaEntry(plan[done], fate)];
                    var back = plan[..(fate == Fate.TimedOut ? done + 1 : done)].Reverse().Select(step => new SagaEntry(step, Fate.Undone)).ToArray();
                    for (var undone = 0; undone <= back.Length; undone++)
                        yield return new Saga(plan, [.. failed, .. back[..undone]]);
                }
            }
        }
    }
}

/// <summary>What became of a step of a saga.</summary>
public enum Fate
{
    /// <summary>It was done.</summary>
    Done,

    /// <summary>It was refused, and had no effect.</summary>
    Refused,

    /// <summary>Nobody answered in time: it may have had its effect.</summary>
    TimedOut,

    /// <summary>It was undone.</summary>
    Undone,
}

/// <summary>A line in the log of a saga, as exercise 12.3 has it.</summary>
/// <param name="Step">The step.</param>
/// <param name="Fate">What became of it.</param>
public sealed record SagaEntry(string Step, Fate Fate)
{
    /// <summary>Writes it as <c>charge Done</c>.</summary>
    public override string ToString() => $"{Step} {Fate}";
}

/// <summary>A plan, and how far it has come.</summary>
internal sealed record Saga(IReadOnlyList<string> Plan, IReadOnlyList<SagaEntry> Log)
{
    public bool HasFailed => Log.Any(entry => entry.Fate is Fate.Refused or Fate.TimedOut);

    public bool Has(string step, params Fate[] fates) => Log.Any(entry => entry.Step == step && fates.Contains(entry.Fate));

    public override string ToString() => $"plan = {Results.WriteList(Plan, step => step)}, log = {Results.WriteList(Log, entry => $"{entry}")}";
}
