using Fundamentals.Charts;
using Fundamentals.Faults;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises;

/// <summary>Options for <see cref="NetworkAttack"/>.</summary>
public sealed record AttackOptions
{
    private static readonly FaultKind[] Clickable =
        [FaultKind.Loss, FaultKind.Delay, FaultKind.Duplicate, FaultKind.Crash, FaultKind.Partition];

    /// <summary>Gets the task, such as "Make Ann pay twice." Default: null, which lists the scenario's rules.</summary>
    public string? Goal { get; init; }

    /// <summary>
    /// Gets the kinds of fault on the menu, in the order in which "Show me" tries them. Default: all that can be
    /// clicked and aren't in <see cref="Without"/>. Those are Loss, Delay, Duplicate, Crash and Partition.
    /// </summary>
    public IReadOnlyList<FaultKind> Faults { get => field ?? [.. Clickable.Except(Without)]; init; }

    /// <summary>
    /// Gets the kinds of fault that the round assumes away. State that in its text, and a green verdict repeats it.
    /// Default: none, so a fix must survive every kind, whatever the menu offers.
    /// </summary>
    public IReadOnlyList<FaultKind> Without { get; init; } = [];

    /// <summary>Gets whether the menu's crashes and cut links end. Default: they do.</summary>
    public Outages Outages { get; init; }

    /// <summary>Gets whether a click replaces the earlier one. A fix still faces several faults. Default: false.</summary>
    public bool OneFaultAtATime { get; init; }

    /// <summary>
    /// Gets whether the menu offers only delays within the timeout, for a round about a race. A fix must still survive
    /// the fault search's longer ones. Default: false.
    /// </summary>
    public bool OnlyShortDelays { get; init; }

    /// <summary>Gets the users and nodes that can't be clicked. A fix still faces their faults. Default: none.</summary>
    public IReadOnlyList<string> Spared { get; init; } = [];

    /// <summary>
    /// Gets the runs that you expect. The first story that a run bears out supplies its captions, and its text appears
    /// under the picture. A story's outcome is the broken rule with a capital letter, or else
    /// <see cref="Simulation.Outcome"/>. If a rule is broken, the story's title replaces it in the verdict.
    /// Default: none, so every run gets plain facts.
    /// </summary>
    public IReadOnlyList<(Story Story, string Text)> Lessons { get; init; } = [];

    /// <summary>
    /// Gets a second scenario that the same faults strike, so that a lucky guess can't pass for a fix. It's drawn when
    /// only it fails. Default: none.
    /// </summary>
    public Action<Simulation>? OtherScenario { get; init; }

    /// <summary>Gets how runs are drawn, apart from their stories and verdicts. Default: the usual lifelines.</summary>
    public LifelineOptions Picture { get; init; } = new();

    internal void RequireClickableFaults(string parameter)
    {
        if (Faults.Count == 0 || Faults.Except(Clickable).Any())
        {
            throw new ArgumentException(
                $"Faults is [{string.Join(", ", Faults)}]. List one or more of {string.Join(", ", Clickable)}. "
                + "The verdict tries the other kinds anyway.",
                parameter);
        }

        if (Faults.Intersect(Without).ToList() is [var both, ..])
            throw new ArgumentException($"{both} is in both Faults and Without. Remove it from one.", parameter);
    }
}
