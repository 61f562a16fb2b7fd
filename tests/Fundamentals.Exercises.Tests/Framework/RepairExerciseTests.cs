using Fundamentals.Faults;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises.Tests;

public sealed class RepairExerciseTests : IDisposable
{
    private const string Title = "Repair the checkout!";

    private readonly Folder _folder = new();

    [Fact]
    public void Check_BrokenDesign_ShowsTheRuleAndTheLogButEarnsNoTick()
    {
        var result = Check(sim => Order(sim, retries: true, isIdempotent: false));

        Assert.Equal(CheckStatus.Wrong, result.Status);
        Assert.Contains("the order is saved twice", result.Message);
        Assert.NotNull(result.Log);
        Assert.DoesNotContain("got:", $"{result}");
        Assert.Empty(_folder.Progress.Read().Solved);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Check_SoundDesign_WithOrWithoutRunFor_EarnsATickThatNoChapterHas(bool callsRunFor)
    {
        var result = Check(sim =>
        {
            Order(sim, retries: true, isIdempotent: true);
            if (callsRunFor)
                sim.RunFor(2.Seconds);
        });

        Assert.True(result.Status is CheckStatus.Solved, $"{result}");
        Assert.Equal(["lesson:repair-the-checkout"], _folder.Progress.Read().Solved);
    }

    [Fact]
    public void Check_DesignThatGivesUp_MissesTheGoal()
    {
        var result = Check(sim => Order(sim, retries: false, isIdempotent: true));

        Assert.Equal(CheckStatus.Wrong, result.Status);
        Assert.Contains("“the order is saved”", result.Message);
    }

    [Fact]
    public void Check_ScenarioThatAsksForNothing_EarnsNoTick()
    {
        var result = Check(sim =>
        {
            sim.AddService("Database", db => db.Map("ping", () => "pong"));
            sim.AddUser("Ann", ann => ann.Delay(1.Seconds));
            sim.Never("the order is saved twice", () => false);
        });

        Assert.NotEqual(CheckStatus.Solved, result.Status);
        Assert.Contains("no sim.Eventually rule", $"{result}");
    }

    [Fact]
    public void Check_WithoutTheOnlyHarmfulFault_PassesAndSaysSo()
    {
        static void SendOnce(Simulation sim) => Order(sim, retries: false, isIdempotent: false, mustSave: false);

        var lenient = Check(SendOnce, FaultKind.Duplicate);

        Assert.Equal((CheckStatus.Wrong, CheckStatus.Solved), (Check(SendOnce).Status, lenient.Status));
        Assert.Contains("Duplicate", lenient.Message);
    }

    [Fact]
    public void Check_TitleWithoutAWord_IsRefused() =>
        Assert.Throws<ArgumentException>("title", () => RepairExercise.Check(" ?", _ => { }));

    public void Dispose() => _folder.Dispose();

    private static void Order(Simulation sim, bool retries, bool isIdempotent, bool mustSave = true)
    {
        var saved = 0;
        sim.AddDurableService("Database", db => db.Map("save", () => saved = isIdempotent ? 1 : saved + 1));
        sim.AddUser("Shop", async shop =>
        {
            while (true)
            {
                try
                {
                    return await shop.Call<int>("Database", "save");
                }
                catch (Exception error) when (retries && error.IsFailedCall())
                {
                    await shop.Delay(1.Seconds);
                }
            }
        });
        sim.Never("the order is saved twice", () => saved > 1);
        sim.Eventually("the order is saved", () => saved > 0 || !mustSave);
    }

    private CheckResult Check(Action<Simulation> scenario, params FaultKind[] without) =>
        RepairExercise.Check(Title, scenario, without, _folder.Options);
}
