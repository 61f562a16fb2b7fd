namespace Fundamentals.Exercises.Tests.Clocks;

public sealed class CommitWaitTests() : AnswerTests<Func<IReadOnlyList<TimeInterval>, int>>(Chapter05.CommitWait, cases: 42)
{
    protected override Answers RightAnswers =>
    [
        readings => readings.ToList().FindIndex(now => now.Earliest > readings[0].Latest),
        readings => readings.TakeWhile(now => now.Earliest <= readings[0].Latest).Count(),
    ];

    protected override Replies WrongAnswers =>
    [
        ("acknowledges immediately", _ => 0),
        ("might have passed", readings => readings.ToList().FindIndex(now => now.Latest > readings[0].Latest)),
        ("the midpoint of the interval", readings => readings.ToList().FindIndex(now => now.Earliest + now.Latest > 2 * readings[0].Latest)),
        ("Use Latest instead", readings => readings.ToList().FindIndex(now => now.Earliest > readings[0].Earliest)),
        ("may get the same", readings => readings.ToList().FindIndex(now => now.Earliest >= readings[0].Latest)),
        ("the width of the first interval", readings => readings.ToList().FindIndex(now => now.Earliest + now.Latest > 3 * readings[0].Latest - readings[0].Earliest)),
        ("the index of the reading", readings => readings.First(now => now.Earliest > readings[0].Latest).Earliest),
        ("has definitely passed … tried:    readings = [96–104, 97–105 … expected: 9", readings => readings.Count / 3),
    ];
}
