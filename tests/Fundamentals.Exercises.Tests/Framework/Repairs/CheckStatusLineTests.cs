using Fundamentals.Exercises.Repairs;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises.Tests.Repairs;

public sealed class CheckStatusLineTests
{
    [Fact]
    public void Check_WithTwoSearches_CountsOnWithoutAGap()
    {
        var oneSearch = Check(otherScenario: null);

        var twoSearches = Check(otherScenario: Buy);

        var runsPerSearch = oneSearch.Count - 1;
        Assert.NotEqual(0, runsPerSearch);
        Assert.Equal([.. StatusLine.CountTo(2 * runsPerSearch), null], twoSearches);
    }

    [Fact]
    public void Check_WhoseSecondScenarioFailsWithoutAFault_ClearsTheCountBeforeItExplains()
    {
        const string Replay = "a run of the second scenario";

        var texts = Check(otherScenario: (shoppers, design) =>
        {
            StatusLine.Add(Replay);
            shoppers.Simulation.Never("anything", () => true);
            Buy(shoppers, design);
        });

        var beforeTheLastReplay = texts[..texts.LastIndexOf(Replay)];
        Assert.Null(beforeTheLastReplay.Last(text => text != Replay));
    }

    [Fact]
    public void Check_ThatMeasures_NumbersThoseRunsSeparately()
    {
        var texts = Check(otherScenario: null, measure: (_, watch) =>
        {
            watch(new Simulation(seed: 1));
            watch(new Simulation(seed: 2));
            return new();
        });

        Assert.Equal(["Measuring your design: run 1", "Measuring your design: run 2", null], texts[^3..]);
    }

    private static void Buy(Shoppers shoppers, Action<Service> design)
    {
        shoppers.Simulation.AddService("shop", design);
        shoppers.Simulation.AddUser("Ann", ann => ann.Call("shop", "buy"));
        shoppers.Run();
    }

    private static List<string?> Check(
        Action<Shoppers, Action<Service>>? otherScenario,
        Func<Action<Service>, Action<Simulation>, Measurement>? measure = null)
    {
        var exercise = new RepairIt<Action<Service>>("0.9", "Buy", "nudge", "idea", "nearly")
        {
            Original = app => app.Map("buy", () => "OK"),
            Scenario = Buy,
            OtherScenario = otherScenario,
            Measure = measure,
            Seeds = 2,
            Promise = "Ann is served",
            WhenSolved = "",
        };
        using var folder = new Folder();
        return StatusLine.Record(() => exercise.Check(() => exercise.Original, folder.Options));
    }
}
