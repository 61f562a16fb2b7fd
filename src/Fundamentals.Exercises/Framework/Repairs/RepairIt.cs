using Fundamentals.Exercises.Checking;
using Fundamentals.Faults;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises.Repairs;

/// <summary>An exercise in which the learner changes a design until no fault breaks it. Any such design passes.</summary>
/// <typeparam name="TDesign">The learner's function, or a tuple of them, such as a startup and a request.</typeparam>
/// <param name="id">The number, such as <c>1.5</c>.</param>
/// <param name="title">The title.</param>
/// <param name="nudge">The first hint: a question to think about.</param>
/// <param name="idea">The second hint: the approach, in words.</param>
/// <param name="nearly">The third hint: nearly the solution.</param>
internal sealed class RepairIt<TDesign>(string id, string title, string nudge, string idea, string nearly)
    : Exercise<Func<TDesign>>(id, title, [nudge, idea, nearly])
    where TDesign : notnull
{
    /// <summary>Gets the broken design, as the notebook shows it.</summary>
    public required TDesign Original { get; init; }

    /// <summary>Gets what runs a design with its customers and rules. Null skips the search.</summary>
    public Action<Shoppers, TDesign>? Scenario { get; init; }

    /// <summary>
    /// Gets what to search once a design has survived the first scenario, which is small so that its failures are easy
    /// to read. This one adds what that leaves out, such as a second writer or a warm start.
    /// </summary>
    public Action<Shoppers, TDesign>? OtherScenario { get; init; }

    /// <summary>
    /// Gets what measures a design that has survived the search, or null. It passes each new simulation to its second
    /// argument, so that the check can tell a long run from stuck code.
    /// </summary>
    public Func<TDesign, Action<Simulation>, Measurement>? Measure { get; init; }

    /// <summary>Gets schedules for the first scenario's story that the search is unlikely to try.</summary>
    public IReadOnlyList<FaultSchedule> StagedFaults { get; init; } = [];

    /// <summary>Gets what plans more such schedules from a design's own runs of the story, or null.</summary>
    public Func<Func<FaultSchedule, Shoppers>, IEnumerable<FaultSchedule>>? PlanFaults { get; init; }

    /// <summary>Gets the kinds of fault that the search leaves out.</summary>
    public IReadOnlyCollection<FaultKind> Without { get; init; } = [];

    /// <summary>Gets a harder goal that a success reports on, or null.</summary>
    public SecondGoal? SecondGoal { get; init; }

    /// <summary>Gets the rules in one phrase, such as "one buyer gets the seat".</summary>
    public required string Promise { get; init; }

    public required string WhenSolved { get; init; }

    /// <summary>Gets more seeds than the search's default, to catch a design that relies on luck, or null.</summary>
    public int? Seeds { get; init; }

    /// <summary>Gets a node whose load from the last request a success reports, or null.</summary>
    public string? Bottleneck { get; init; }

    internal override IEnumerable<string> Unreachable() => [];

    private protected override CheckResult Examine(Func<TDesign> answer, AnswerThread? thread)
    {
        var examination = new Examination<TDesign>(this);
        CheckResult? result = null;
        Exception? error = null;
        if (thread is null)
            Judge();
        else
            error = thread.Run(Judge, new Input(maxLooks: 1), () => examination.Progress) ?? error;
        SearchStatus.Clear();

        // Stuck code may still be printing.
        return result ?? Explain(error!) with { Printed = error is StoppedException ? null : examination.Printed };

        void Judge()
        {
            try
            {
                result = examination.Judge(answer());
            }
            catch (Exception thrown) when (thrown is not ThreadInterruptedException)
            {
                error = thrown;
            }
        }
    }

    private CheckResult Explain(Exception error) => error switch
    {
        _ when error.GetBaseException() is NotSolvedException or NotImplementedException =>
            new(Id, Title, CheckStatus.NotSolved, "Delete the throw, and run the cell to let the "
                + $"{(Scenario is null ? "check" : "search")} try the design."),
        _ when SimulatorLimits.AdviceIn(error) is { } advice => CannotSimulate(advice),

        // A check's runs end at a deadline, so only a blocked thread can deadlock them.
        DeadlockException or StoppedException { Reason: StopReason.Waiting } => CannotSimulate(
            "Your code blocks the simulation's only thread. Use await instead of Wait(), Result or Thread.Sleep."),
        StoppedException =>
            Wrong("Your code is stuck between two awaits. Look for an infinite loop or a blocking call."),
        SimulationException { InnerException: null or SimulationException } or InvalidOperationException =>
            Wrong(AdaptAdvice(error)),
        _ => Wrong($"Your code threw {ThrownError.Describe(error.GetBaseException())}"),
    };

    // The search speaks to a scenario's author, but here the learner writes only the design.
    private static string AdaptAdvice(Exception error) => SimulatorLimits.WithoutSeed(error).Replace(
        "every node and variable inside the scenario",
        "every variable inside a service's function",
        StringComparison.Ordinal);

    public CheckResult Wrong(string message) => new(Id, Title, CheckStatus.Wrong, message);

    public CheckResult CannotSimulate(string advice) => new(Id, Title, CheckStatus.CannotSimulate, advice);
}
