using Fundamentals.Exercises.Checking;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises;

/// <summary>The exercise in which the learner writes a scenario for <see cref="SignedCopyShop"/>.</summary>
internal sealed class ScenarioExercise()
    : Exercise<Action<Simulation, IReadOnlyList<string>>>("18.7", "Write the scenario", [Nudge, Idea, Nearly])
{
    private const string Nudge =
        "The search adds faults, but no customers. For each guarantee, who has to do what before it can break?";

    private const string Idea =
        "Add two users who try again after a failed call, and return the response. Compare each user's Result with "
        + "the parcels. A missing parcel may still come, so that rule needs Eventually and a long enough run.";

    private const string Nearly =
        "Use Never for two results of “confirmed”, for parcels.Count > 1, and for a parcel whose user has “sold out”. "
        + "Use Eventually for a parcel for each user who has “confirmed”. End with sim.RunFor(1.Minutes).";

    internal override IEnumerable<string> Unreachable() => [];

    private protected override CheckResult Examine(
        Action<Simulation, IReadOnlyList<string>> answer, AnswerThread? thread)
    {
        var examination = new ScenarioExamination(this, answer);
        CheckResult? result = null;
        if (thread is null)
            Judge();
        else if (thread.Run(Judge, new Input(maxLooks: 1), () => examination.Progress) is { } stopped)
            return Explain(stopped);
        return result!;

        void Judge()
        {
            try
            {
                result = examination.Judge();
            }
            catch (Exception error) when (error is not ThreadInterruptedException)
            {
                result = Explain(error);
            }
        }
    }

    public CheckResult Wrong(string message) => new(Id, Title, CheckStatus.Wrong, message);

    public CheckResult CannotSimulate(string advice) => new(Id, Title, CheckStatus.CannotSimulate, advice);

    private CheckResult Explain(Exception error) => error switch
    {
        _ when error.GetBaseException() is NotSolvedException or NotImplementedException =>
            new(Id, Title, CheckStatus.NotSolved, "Replace the throw with your scenario, and run the cell."),
        _ when SimulatorLimits.AdviceIn(error) is { } advice => CannotSimulate(advice),
        StoppedException { Reason: StopReason.Waiting } => CannotSimulate(
            "Your code blocks the simulation's only thread. Use await instead of Wait(), Result or Thread.Sleep."),
        StoppedException => Wrong("Your code is stuck. Look for an infinite loop or a blocking call."),
        SimulationException { InnerException: null } => Wrong(SimulatorLimits.WithoutSeed(error)),
        _ => Wrong($"Your scenario ended with {ThrownError.Describe(error.GetBaseException())}"),
    };
}
