using Fundamentals.Controls;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises.Attacks;

/// <summary>Has a <see cref="Referee"/> judge the design behind a panel of controls.</summary>
internal sealed class ScenarioJudge(Action<Simulation> scenario, AttackOptions options) : IRoundJudge
{
    private Referee Referee => field ??= new(scenario, "Scenario", options);

    public Verdict? FindMistake()
    {
        try
        {
            _ = Referee;
            return null;
        }
        catch (InvalidOperationException mistake)
        {
            // The panel's own result is fine, so only the verdict can tell the reader.
            return new(VerdictKind.Unclear, mistake.Message);
        }
    }

    public Verdict Judge(int effort) => Referee.Judge(menu: null, effort).Verdict;
}
