using Fundamentals.Byzantine;
using Fundamentals.Networking;
using Fundamentals.Simulator;
using Fundamentals.Tests.Replication;

namespace Fundamentals.Tests.Byzantine;

public sealed class OralMessagesTests
{
    /// <summary>Within how many lies chance finds one that breaks a promise that is not kept.</summary>
    private const int AtMost = 1_000;

    private static readonly string[] Names = ["commander", "ann", "bob", "mei", "tom", "eve", "kim"];

    [Fact]
    public void Decisions_OfFourUnderEveryLieOfOne_KeepThePromise()
    {
        List<GeneralsScenario> all = [.. EveryLie(4)];

        Assert.Equal(40, all.Count);
        Assert.All(all, scenario => Assert.True(scenario.Succeeds));
        Assert.Equal([Command.Retreat, Command.Attack], all.SelectMany(scenario => scenario.Decisions.Values).Distinct().Order());
    }

    [Fact]
    public void Rules_OfThree_AllFailEvenIfEachLieutenantHasHisOwn()
    {
        List<GeneralsScenario> lies = [.. EveryLie(3)];

        // A rule for both is a number of eight bits: for each lieutenant, and for each two words, what to do.
        Assert.DoesNotContain(Enumerable.Range(0, 256), rule => lies.TrueForAll(lie =>
        {
            var decisions = lie.Decisions.Keys.Select(name => (Command)((rule >> ((name == "ann" ? 4 : 0) + Number(Heard(lie, name)))) & 1)).ToList();
            return decisions.TrueForAll(decision => decision == (lie.Traitors.Contains("commander") ? decisions[0] : lie.Order));
        }));
    }

    [Fact]
    public void Rules_OfFour_AllFailButTheMajority()
    {
        List<GeneralsScenario> lies = [.. EveryLie(4)];

        const int majority = 0b1110_1000;
        Assert.Equal([majority], Enumerable.Range(0, 256).Where(rule => lies.TrueForAll(lie => lie.SucceedsWith(heard => (Command)((rule >> Number(heard)) & 1)))));
    }

    [Fact]
    public void Decisions_OfSevenWithTwoTraitorsWhoAlsoKeepSilentStammerAndDelay_KeepThePromise() =>
        Assert.Null(Seeds.FirstWrong(Sweep.Of(AtMost), seed => WhatIsWrong(seed, generals: 7, maxTraitors: 2)));

    [Theory]
    [InlineData(6, 2)]
    [InlineData(7, 1)]
    public void Decisions_WithAGeneralOrARoundTooFew_BreakThePromise(int generals, int maxTraitors) =>
        Assert.NotNull(Seeds.FirstWrong(AtMost, seed => WhatIsWrong(seed, generals, maxTraitors)));

    [Fact]
    public void Decisions_WhereTheCommanderSpeaksTooLateToBePassedOn_AreTheSame()
    {
        var generals = Run(new Simulation(1), 4, 1, simulation => simulation.Network.Install(message =>
            message is { From: "commander", To: "ann" or "bob" } ? DeliveryDecision.Delay((message.To == "ann" ? 18 : 5).Milliseconds) : null));

        // Ann hears him in the second round, when she cannot tell the others any more: she must take it for silence, as they do.
        Assert.Equal([Command.Retreat, Command.Attack, Command.Attack], generals[1].Heard);
        Assert.All(generals, general => Assert.Equal(Command.Attack, general.Decision));
    }

    [Fact]
    public void Constructors_OfWhatCannotBe_SayWhy()
    {
        var peers = new Peers("ann", ["bob"]);
        Assert.StartsWith("The commander, 'eve', is not one of the generals: ann, bob.", Assert.Throws<ArgumentException>(() => new OralMessages(peers, "eve", Command.Attack)).Message);
        Assert.Throws<ArgumentOutOfRangeException>(() => new OralMessages(peers, "ann", Command.Attack, maxTraitors: -1));
        Assert.Throws<ArgumentOutOfRangeException>(() => new OralMessages(peers, "ann", Command.Attack, round: TimeSpan.Zero));
        Assert.StartsWith("A scenario needs a commander", Assert.Throws<ArgumentException>(() => new GeneralsScenario(["ann"], Command.Attack, [], _ => default)).Message);
        Assert.StartsWith("The traitor 'eve' is not one of the generals: ann, bob.", Assert.Throws<ArgumentException>(() => new GeneralsScenario(["ann", "bob"], Command.Attack, ["eve"], _ => default)).Message);
    }

    /// <summary>Both orders, every traitor, and each of his messages saying the one or the other.</summary>
    private static IEnumerable<GeneralsScenario> EveryLie(int generals) =>
        from traitor in Names.Take(generals)
        from order in new[] { Command.Attack, Command.Retreat }
        from lie in Enumerable.Range(0, 1 << (generals - (traitor == "commander" ? 1 : 2)))
        select new GeneralsScenario(Names[..generals], order, [traitor], i => (Command)((lie >> i) & 1));

    /// <summary>What a lieutenant heard, which a rule that answers nothing else brings to light.</summary>
    private static IReadOnlyList<Command> Heard(GeneralsScenario scenario, string name)
    {
        var all = new List<IReadOnlyList<Command>>();
        scenario.SucceedsWith(heard =>
        {
            all.Add(heard);
            return default;
        });
        return all[scenario.Decisions.Keys.ToList().IndexOf(name)];
    }

    private static int Number(IReadOnlyList<Command> heard) => heard.Aggregate(0, (all, command) => (2 * all) + (int)command);

    /// <summary>Two traitors do by chance all that can be done to messages; those of the others take their time.</summary>
    private static string? WhatIsWrong(ulong seed, int generals, int maxTraitors)
    {
        var random = new RandomStream(seed, "traitors");
        List<string> names = [.. Names.Take(generals)];
        string[] traitors = [names[random.Next(generals)], names[random.Next(generals)]];
        var all = Run(new Simulation(seed, new SimulationOptions { Link = new LinkOptions { Latency = Latency.Uniform(1.Milliseconds, 9.Milliseconds) } }), generals, maxTraitors, simulation =>
            simulation.Network.Install(message => !traitors.Contains(message.From) ? null : random.Next(10) switch
            {
                0 => DeliveryDecision.Drop("silent"),
                1 => DeliveryDecision.Delay((random.Next(30) + 1).Milliseconds),
                2 => DeliveryDecision.Duplicate(1.Milliseconds),
                3 => DeliveryDecision.Replace("nonsense"),
                4 => DeliveryDecision.Replace(new OralMessages.Word(Command.Attack, [random.Pick(names), message.From])),
                5 => null,
                _ => DeliveryDecision.Replace((OralMessages.Word)message.Body with { Order = (Command)random.Next(2) }),
            }));
        List<Command?> loyal = [.. all.Where(general => !traitors.Contains(general.Me)).Select(general => general.Decision)];
        return loyal.Distinct().Count() == 1 ? null : $"{string.Join(" and ", traitors)} lie, and the loyal do {string.Join(", ", loyal)}";
    }

    private static List<OralMessages> Run(Simulation simulation, int generals, int maxTraitors, Action<Simulation> prepare)
    {
        var all = new List<OralMessages>();
        simulation.AddNodes(Names[..generals], peers =>
        {
            all.Add(new OralMessages(peers, "commander", Command.Attack, maxTraitors));
            return all[^1];
        });
        prepare(simulation);
        simulation.RunUntilIdle();
        return all;
    }
}
