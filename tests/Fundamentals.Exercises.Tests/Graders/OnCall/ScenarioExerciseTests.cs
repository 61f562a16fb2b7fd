using Fundamentals.Faults;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises.Tests.OnCall;

[Trait("Runs", "InCi")]
public sealed class ScenarioExerciseTests
{
    private const string TwoConfirmed = "two customers are confirmed";
    private const string TwoParcels = "two parcels ship";
    private const string WrongRefusal = "a refused customer gets a parcel";
    private const string Delivery = "a confirmed customer gets a parcel";

    private static readonly Dictionary<string, Action<Simulation, IReadOnlyList<string>>> Answers = new()
    {
        ["the solution"] = new Sale().Run,
        ["one retry"] = new Sale { Attempts = 2 }.Run,
        ["three customers, far apart"] = new Sale { Names = ["Cy", "Di", "Ed"], Gap = 20.Seconds }.Run,
        ["a whole day"] = new Sale { Finish = sim => sim.RunFor(24.Hours) }.Run,
        ["just long enough"] = new Sale { Finish = sim => sim.RunFor(31.Seconds) }.Run,
        ["until idle"] = new Sale { Finish = sim => sim.RunUntilIdle() }.Run,
        ["one goal for everything"] = RunWithOneGoal,
        ["one customer"] = new Sale { Names = ["Ann"] }.Run,
        ["no retry"] = new Sale { Attempts = 1 }.Run,
        ["only parcels"] = new Sale { Rules = [TwoParcels] }.Run,
        ["only Never"] = new Sale { Rules = [TwoConfirmed, TwoParcels, WrongRefusal] }.Run,
        ["no count of parcels"] = new Sale { Rules = [TwoConfirmed, WrongRefusal, Delivery] }.Run,
        ["ten seconds"] = new Sale { Finish = sim => sim.RunFor(10.Seconds) }.Run,
        ["25 seconds"] = new Sale { Finish = sim => sim.RunFor(25.Seconds) }.Run,
        ["thirty seconds"] = new Sale { Finish = sim => sim.RunFor(30.Seconds) }.Run,
        ["Ann always wins"] = With((sim, parcels) => sim.Eventually("Ann wins", () => parcels.Contains("Ann"))),
        ["confirmation first"] = With((sim, parcels) =>
            sim.Never("an early parcel", () => parcels.Count > sim.Clients.Count(IsConfirmed))),
        ["always fails"] = With((sim, _) => sim.Never("anything", () => true)),
        ["no rule"] = new Sale { Rules = [] }.Run,
        ["short, without a goal"] = new Sale { Rules = [TwoParcels], Finish = sim => sim.RunFor(5.Seconds) }.Run,
        ["no user"] = new Sale { Names = [] }.Run,
        ["no run"] = new Sale { Finish = _ => { } }.Run,
        ["endless user"] = With((sim, _) => sim.AddUser("Cy", OrderForever)),
        ["unknown node"] = With((sim, _) => sim.AddUser("Cy", user => user.Call("store", user.Name))),
        ["unknown request"] = With((sim, _) => sim.AddUser("Cy", user => user.Call("shop", 7))),
        ["null rule"] = With((sim, _) => sim.Never("nothing", null!)),
        ["throwing rule"] = With((sim, parcels) => sim.Never("Cy wins", () => parcels[0] == "Cy")),
    };

    [Theory]
    [InlineData("the solution")]
    [InlineData("one retry")]
    [InlineData("three customers, far apart")]
    [InlineData("a whole day")]
    [InlineData("just long enough")]
    [InlineData("25 seconds")]
    [InlineData("thirty seconds")]
    [InlineData("until idle")]
    [InlineData("one goal for everything")]
    public void Check_ASoundScenario_PassesWithoutADoubt(string answer)
    {
        var result = Check(Answers[answer], CheckStatus.Solved);

        Assert.DoesNotContain("doubt", result.Message);
    }

    [Theory]
    [InlineData("one customer", "takes the payment", "Ann confirmed")]
    [InlineData("only parcels", "takes the payment", "Ann confirmed, Bob confirmed, warehouse shows “Bob”")]
    [InlineData("only Never", "never repeats", "Ann confirmed, Bob sold out, warehouse shows nothing")]
    [InlineData("no count of parcels", "for every request", "warehouse shows “Ann, Ann”")]
    [InlineData("no retry", "second request", "Ann gets a timeout or error")]
    public void Check_AScenarioThatMissesABug_ListsTheEndings(string answer, string bug, string ending)
    {
        var result = Check(Answers[answer], CheckStatus.Wrong);

        Assert.Contains(bug, result.Message);
        Assert.Contains(ending, result.Got);
        Assert.DoesNotContain("Never exercised", result.Got);
    }

    [Theory]
    [InlineData("ten seconds", "may only be too short")]
    [InlineData("Ann always wins", "Ann wins")]
    [InlineData("confirmation first", "an early parcel")]
    public void Check_AFalseAlarm_ShowsItsRun(string answer, string failure)
    {
        var result = Check(Answers[answer], CheckStatus.Wrong);

        Assert.StartsWith("False alarm", result.Message);
        Assert.Contains(failure, result.Got);
        Assert.DoesNotContain("sim.Assume", result.Got);
        Assert.NotNull(result.Log);
        Assert.NotNull(result.Diagram);
    }

    [Theory]
    [InlineData("no rule", "Doubt: The scenario has no rule")]
    [InlineData("short, without a goal", "Doubt: A run of 5 s is too short")]
    [InlineData("always fails", "Give sim.Never the harm")]
    [InlineData("no user", "has no user")]
    [InlineData("no run", "never runs")]
    [InlineData("endless user", "Cy hasn't finished")]
    [InlineData("unknown node", "store")]
    [InlineData("unknown request", "handler")]
    [InlineData("null rule", nameof(ArgumentNullException))]
    [InlineData("throwing rule", nameof(ArgumentOutOfRangeException))]
    public void Check_AnIncompleteScenario_SaysWhatIsWrong(string answer, string advice)
    {
        var result = Check(Answers[answer], CheckStatus.Wrong, CheckStatus.CannotSimulate);

        Assert.Contains(advice, $"{result}");
    }

    [Fact]
    public void Check_AGoalThatNoSoundVersionMakesFalse_PassesAndQuotesTheDoubt()
    {
        var answer = With((sim, parcels) => sim.Eventually("few parcels", () => parcels.Count <= 1));

        Assert.Contains("“few parcels” was never seen to be false", Check(answer, CheckStatus.Solved).Message);
    }

    [Fact]
    public void Check_AScenarioThatCountsItsRuns_NamesTheVariable()
    {
        var runs = 0;

        Assert.Contains("Move “runs”", Check((_, _) => runs++, CheckStatus.Wrong).Message);
    }

    [Fact]
    public void Check_TheStub_IsNotSolved() =>
        Assert.Contains("Replace", Check((_, _) => throw new NotSolvedException(), CheckStatus.NotSolved).Message);

    [Fact]
    public void SoundVersions_UnderEveryKindOfFault_KeepTheGuarantees() => Assert.All(SignedCopyShop.Sound, version =>
    {
        var search = FaultSearch.Run(
            sim => new Sale().Run(sim, version.AddTo(sim)), cancellationToken: TestContext.Current.CancellationToken);

        Assert.Null(search.Failure);
    });

    private static CheckResult Check(Action<Simulation, IReadOnlyList<string>> answer, params CheckStatus[] expected)
    {
        using var folder = new Folder();
        var result = Chapter18.WriteScenario.Check(answer, folder.Options);
        Assert.True(expected.Contains(result.Status), $"{result}");
        return result;
    }

    private static Action<Simulation, IReadOnlyList<string>> With(Action<Simulation, IReadOnlyList<string>> addition) =>
        addition + new Sale().Run;

    private static bool IsConfirmed(Client user) => user.Result == "confirmed";

    private static void RunWithOneGoal(Simulation sim, IReadOnlyList<string> parcels)
    {
        var confirmed = sim.Clients.Where(IsConfirmed).Select(user => user.Name);
        sim.Eventually("one sale is complete", () => parcels.Count == 1 && parcels.SequenceEqual(confirmed));
        new Sale { Rules = [] }.Run(sim, parcels);
    }

    private static async Task OrderForever(Client user)
    {
        while (true)
            await user.Call("shop", user.Name);
    }

    /// <summary>The solution's scenario, with the parts that an answer may vary.</summary>
    private sealed class Sale
    {
        public string[] Names { get; init; } = ["Ann", "Bob"];

        public TimeSpan Gap { get; init; }

        public int Attempts { get; init; } = int.MaxValue;

        public string[] Rules { get; init; } = [TwoConfirmed, TwoParcels, WrongRefusal, Delivery];

        public Action<Simulation> Finish { get; init; } = sim => sim.RunFor(1.Minutes);

        public void Run(Simulation sim, IReadOnlyList<string> parcels)
        {
            var users = Names.Select((name, index) => sim.AddUser(name, after: index * Gap, Order)).ToList();
            if (Rules.Contains(TwoConfirmed))
                sim.Never(TwoConfirmed, () => users.Count(IsConfirmed) > 1);
            if (Rules.Contains(TwoParcels))
                sim.Never(TwoParcels, () => parcels.Count > 1);
            if (Rules.Contains(WrongRefusal))
                sim.Never(WrongRefusal, () => users.Exists(user => user.Result == "sold out" && HasParcel(user)));
            if (Rules.Contains(Delivery))
                sim.Eventually(Delivery, () => users.Where(IsConfirmed).All(HasParcel));
            Finish(sim);

            bool HasParcel(Client user) => parcels.Contains(user.Name);
        }

        private async Task<string> Order(Client user)
        {
            for (var attempt = 1; attempt < Attempts; attempt++)
            {
                try
                {
                    return await user.Call<string>("shop", user.Name);
                }
                catch (Exception error) when (error.IsFailedCall())
                {
                    await user.Delay(1.Seconds);
                }
            }

            return await user.Call<string>("shop", user.Name);
        }
    }
}
