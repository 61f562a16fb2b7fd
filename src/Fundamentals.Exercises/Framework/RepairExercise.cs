using System.Text.RegularExpressions;
using Fundamentals.Exercises.Repairs;
using Fundamentals.Faults;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises;

/// <summary>The exercise of a lesson that you write yourself: change a design until no fault breaks it.</summary>
public static partial class RepairExercise
{
    /// <summary>How the ID of a lesson's exercise starts. The course's own IDs are numbers.</summary>
    internal const string IdPrefix = "lesson:";

    private const string MissingGoal =
        "The scenario has no sim.Eventually rule, so a design that does nothing would pass. Say what must get done.";

    // Time for the answers to a late message, which can still break a rule.
    private static readonly TimeSpan Aftermath = 2.Seconds;

    [GeneratedRegex(@"[\p{L}\p{N}]+", RegexOptions.NonBacktracking)]
    private static partial Regex Word { get; }

    /// <summary>
    /// Judges a design like the course's own repairs: without faults, and then under the fault search. A failure shows
    /// its run and log, and a pass earns a tick.
    /// </summary>
    /// <param name="title">The exercise's name. The tick is saved under it, so give each exercise its own.</param>
    /// <param name="scenario">
    /// Adds the users, the learner's design and the rules. The check keeps it running until every user has finished
    /// and every <see cref="Simulation.Eventually"/> is true, for up to three minutes after the last fault.
    /// </param>
    /// <param name="without">The kinds of fault that the exercise assumes away. Default: none.</param>
    /// <exception cref="ArgumentException">The title has no letter or digit.</exception>
    /// <example><c>RepairExercise.Check("Pay each batch once", sim => Failover(sim, SendBatchSafely))</c></example>
    [DisplayWhenDiscarded]
    public static CheckResult Check(
        string title, Action<Simulation> scenario, IReadOnlyCollection<FaultKind>? without = null) =>
        Check(title, scenario, without ?? [], new CheckOptions());

    internal static CheckResult Check(
        string title, Action<Simulation> scenario, IReadOnlyCollection<FaultKind> without, CheckOptions options)
    {
        ArgumentNullException.ThrowIfNull(title);
        AsyncVoid.Refuse(scenario, AsyncVoid.ScenarioAdvice);
        if (!Word.IsMatch(title))
            throw new ArgumentException("Give the exercise a title, such as \"Pay each batch once\".", nameof(title));

        // A lesson's hints are in its text, where a page can show them without running any code.
        var exercise = new RepairIt<Action<Simulation>>(IdOf(title), title, nudge: "", idea: "", nearly: "")
        {
            Original = scenario,
            Scenario = Play,
            Without = without,
            Promise = "no rule is broken, and every user finishes",
            WhenSolved = without.Count == 0
                ? "No rule was broken."
                : $"No rule was broken. The exercise leaves out these faults: {string.Join(", ", without)}.",
        };

        // The message names the broken rule. The users' own results often look fine, and would read like a pass.
        return exercise.Check(() => scenario, options) with { Expected = null, Got = null };
    }

    /// <summary>Gets the ID under which a tick is saved. So does the extension's lesson-files.ts.</summary>
    internal static string IdOf(string title) =>
        IdPrefix + string.Join('-', Word.Matches(title).Select(word => word.Value.ToLowerInvariant()));

    private static void Play(Shoppers shoppers, Action<Simulation> scenario)
    {
        var sim = shoppers.Simulation;
        var ownGoalCount = CountGoals(sim);
        scenario(sim);
        if (CountGoals(sim) == ownGoalCount)
            throw new InvalidOperationException(MissingGoal);
        shoppers.Run(Aftermath, isSettled: () => sim.Trace.Invariants?.GoalNotMetYet is null);
    }

    private static int CountGoals(Simulation sim) => sim.Trace.Invariants?.Goals.Count() ?? 0;
}
