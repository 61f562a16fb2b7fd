using Fundamentals.Exercises.Repairs;
using Fundamentals.Faults;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises.Tests.Repairs;

/// <summary>What is tested of every repair. A subclass lists sound designs, and tempting ones with the rule they break.</summary>
public abstract class RepairTests<TDesign>(Exercise<Func<TDesign>> exercise, string harm)
    where TDesign : notnull
{
    protected const string StartingBug = "the starting bug";

    protected TDesign Original => ((RepairIt<TDesign>)exercise).Original;

    private protected abstract Dictionary<string, TDesign> Sound { get; }

    private protected abstract Dictionary<string, (string, TDesign)> Tempting { get; }

    /// <summary>Gets patterns for the damage of the starting bug and of some tempting designs, by name.</summary>
    private protected virtual Dictionary<string, string[]> Harms => [];

    [Fact]
    public void Check_TheOriginal_DrawsTheHarm()
    {
        var result = CheckWithHarm(StartingBug, Original);

        Assert.Contains(harm, result.Message);
        Assert.Matches($"^The failing run|{harm}", result.Diagram!.AltText);
    }

    [Fact]
    [Trait("Runs", "InCi")]
    public void Check_SoundDesigns_Pass() => AssertNone(
        from design in Sound
        let result = Check(design.Value)
        where result.Status != CheckStatus.Solved
        select $"{design.Key}: {result}");

    [Fact]
    [Trait("Runs", "InCi")]
    public void Check_TemptingRepairs_FailWithAPicture()
    {
        Assert.Empty(Harms.Keys.Except([StartingBug, .. Tempting.Keys]));
        Assert.All(Tempting.Keys, name =>
        {
            var (rule, design) = Tempting[name];

            var result = CheckWithHarm(name, design);

            Assert.Contains(rule, result.Message);
            Assert.Equal(CheckStatus.Wrong, result.Status);
            Assert.NotNull(result.Diagram);
        });
    }

    protected CheckResult Check(TDesign design)
    {
        using var folder = new Folder();
        return exercise.Check(() => design, folder.Options);
    }

    /// <summary>Plays the story once under given faults, without a search, and checks its damage.</summary>
    protected void AssertStagedHarm(TDesign design, FaultSchedule faults, params string[] patterns)
    {
        var sim = new Simulation(seed: 1);
        var run = new Shoppers(sim) { Faults = faults };
        sim.RecordState();
        sim.At(TimeSpan.Zero, () => faults.Install(sim));
        sim.Eventually("every customer is served", run.AreServed);
        ((RepairIt<TDesign>)exercise).Scenario!(run, design);
        FailedRepair.AssertHarm(run.FindHarm(), sim.Trace, patterns);
    }

    private CheckResult CheckWithHarm(string name, TDesign design)
    {
        var (result, trace) = FailedRepair.Of((RepairIt<TDesign>)exercise, design);
        Assert.Contains("What happened:", $"{result}");
        Assert.All(result.Harm?.Marks ?? [], mark => Assert.Contains(mark.Text, $"{result with { Diagram = null }}"));
        if (trace is null)
            Assert.DoesNotContain(name, Harms);
        else
            FailedRepair.AssertHarm(result.Harm, trace, Harms.GetValueOrDefault(name));
        return result;
    }

    private static void AssertNone(IEnumerable<string> problems)
    {
        var text = string.Join("\n\n", problems);
        Assert.True(text == "", text);
    }
}
