using Fundamentals.Byzantine;

namespace Fundamentals.Charts.Tests.Compatibility;

/// <summary>Scenarios to draw.</summary>
internal static class Armies
{
    private static readonly string[] Three = ["commander", "ann", "bob"];

    /// <summary>Gets two worlds that Ann cannot tell apart.</summary>
    public static (string, GeneralsScenario)[] Stories =>
    [
        ("Story 1", new GeneralsScenario(Three, Command.Attack, ["bob"], _ => Command.Retreat)),
        ("Story 3", new GeneralsScenario(Three, Command.Attack, ["commander"], i => i == 0 ? Command.Attack : Command.Retreat)),
    ];

    public static GeneralsScenario Loyal(params string[] generals) => new(generals, Command.Attack, [], _ => Command.Retreat);

    /// <summary>Every lie that a lieutenant can tell of an order to attack.</summary>
    public static IEnumerable<GeneralsScenario> EveryLie(params string[] generals) =>
        from traitor in generals.Skip(1)
        from lie in Enumerable.Range(0, 1 << (generals.Length - 2))
        select new GeneralsScenario(generals, Command.Attack, [traitor], i => (Command)((lie >> i) & 1));
}
