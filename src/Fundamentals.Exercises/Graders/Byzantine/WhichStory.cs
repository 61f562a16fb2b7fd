using Fundamentals.Byzantine;
using Fundamentals.Exercises.Checking;
using static Fundamentals.Byzantine.Command;

namespace Fundamentals.Exercises;

/// <summary>Exercise 9.1: in which of three stories a rule for two lieutenants breaks the promise.</summary>
internal static class WhichStory
{
    // A rule's bits, from the lowest: what to do after (retreat, retreat), (retreat, attack), (attack, retreat), (attack, attack).
    private const int Obey = 0b1100;
    private const int AttackIfBothSaySo = 0b1000;

    public static Exercise<Func<Func<Command, Command, Command>, int>, Rule, Finding> Make() => new(
        "9.1",
        "Find a counterexample",
        nudge: "Go through the scenarios one at a time. Which lieutenants are loyal, what does each receive, and "
            + "what must they decide?",
        idea: "In scenario 1, Ann receives Attack from the loyal commander and Retreat from Bob, and must "
            + "attack. In scenario 2, Bob receives Retreat from the loyal commander and Attack from Ann, and "
            + "must retreat. If the rule gets both right, what happens in scenario 3, where Ann and Bob receive "
            + "those same messages?",
        nearly: "If rule(Command.Attack, Command.Retreat) is not Command.Attack, return 1. If "
            + "rule(Command.Retreat, Command.Attack) is not Command.Retreat, return 2. Otherwise return 3.")
    {
        Cases = new[] { Obey, AttackIfBothSaySo }.Union(Enumerable.Range(0, 16)).Select(table => new Rule(table)),
        Ask = (answer, rule, input) => rule.Judge(answer(input.Count<Command, Command, Command>(rule.Decide))),
        Right = rule => new Finding(string.Join(" or ", Enumerable.Range(1, 3).Where(rule.IsBrokenIn))),
        WhenSolved = "Your function finds a counterexample for every possible decision rule, which proves that none of "
            + "them works.",
        Mistakes =
        [
            new("Your function returns 0 for some rules. The scenarios are numbered from 1, so return 1, 2 or 3.")
                { When = attempts => attempts.Any(attempt => attempt.Value?.Seen == "0") },
            new("Your function returns the same scenario for every rule, but some rules handle that scenario "
                + "correctly. Call rule to find out what each lieutenant decides.")
                { When = attempts => attempts.All(attempt => attempt.HasValue && attempt.Value!.Seen == attempts[0].Value?.Seen) },
            new("Your function returns scenarios in which the rule works. Return one in which it violates "
                + "agreement or validity.")
                { When = attempts => attempts.All(attempt => attempt.HasValue && attempt.Value!.Seen is "1" or "2" or "3" && (!attempt.IsRight || attempt.Case.IsBrokenInAll)) },
        ],
    };

    /// <summary>One of the sixteen rules: for each of the four things that a lieutenant may hear, what he does.</summary>
    internal sealed record Rule(int Table)
    {
        public bool IsBrokenInAll => Enumerable.Range(1, 3).All(IsBrokenIn);

        public Command Decide(Command commander, Command other) => (Command)((Table >> ((2 * (int)commander) + (int)other)) & 1);

        public bool IsBrokenIn(int story) => story switch
        {
            1 => Decide(Attack, Retreat) != Attack,
            2 => Decide(Retreat, Attack) != Retreat,
            _ => Decide(Attack, Retreat) != Decide(Retreat, Attack),
        };

        public Finding Judge(int story) => story switch
        {
            < 1 or > 3 => new($"{story}", "There is no such scenario. Return 1, 2 or 3."),
            _ when IsBrokenIn(story) => new($"{story}"),
            1 => new("1", "Scenario 1 has no violation: the loyal commander orders an attack, and Ann attacks."),
            2 => new("2", "Scenario 2 has no violation: the loyal commander orders a retreat, and Bob retreats."),
            _ => new("3", "Scenario 3 has no violation: with a traitor as commander, Ann and Bob only have to agree, and they do."),
        };

        public override string ToString() => "a rule with " + string.Join(", ",
            from commander in new[] { Attack, Retreat } from other in new[] { Attack, Retreat } select $"({commander}, {other}) → {Decide(commander, other)}");
    }
}
