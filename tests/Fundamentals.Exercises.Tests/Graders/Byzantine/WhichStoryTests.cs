using Fundamentals.Byzantine;
using static Fundamentals.Byzantine.Command;

namespace Fundamentals.Exercises.Tests.Byzantine;

public sealed class WhichStoryTests() : AnswerTests<Func<Func<Command, Command, Command>, int>>(Chapter09.Counterexample, cases: 16)
{
    protected override Answers RightAnswers =>
    [
        rule => rule(Attack, Retreat) != Attack ? 1 : rule(Retreat, Attack) != Retreat ? 2 : 3,
        rule => rule(Attack, Retreat) != rule(Retreat, Attack) ? 3 : rule(Attack, Retreat) == Attack ? 2 : 1,
    ];

    protected override Replies WrongAnswers =>
    [
        ("the same scenario for every rule", _ => 3),
        ("the same scenario for every rule", _ => 1),
        ("There is no such scenario", rule => rule(Attack, Retreat) != Attack ? 1 : rule(Retreat, Attack) != Retreat ? 2 : 4),
        ("numbered from 1", rule => rule(Attack, Retreat) != Attack ? 0 : rule(Retreat, Attack) != Retreat ? 1 : 2),
        ("in which the rule works. Return", rule => rule(Attack, Retreat) == Attack ? 1 : rule(Retreat, Attack) == Retreat ? 2 : 3),
        ("Scenario 1 has no violation … tried:    a rule with (Attack, Attack) → Attack, ", rule => rule(Attack, Attack) == Attack ? 1 : 2),
        ("Scenario 3 has no violation", rule => rule(Attack, Retreat) != Attack ? 1 : 3),
        ("Scenario 1 has no violation", rule => rule(Retreat, Attack) != Attack ? 1 : rule(Attack, Retreat) != Retreat ? 2 : 3),
    ];
}
