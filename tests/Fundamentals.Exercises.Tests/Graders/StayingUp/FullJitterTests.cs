namespace Fundamentals.Exercises.Tests.StayingUp;

public sealed class FullJitterTests() : AnswerTests<Func<int, double, double>>(Chapter13.FullJitter, cases: 50)
{
    protected override Answers RightAnswers =>
    [
        (retry, random) => random * Math.Min(5000, 100 * Math.Pow(2, retry - 1)),
        (retry, random) => random * (retry > 6 ? 5000 : 100 << (retry - 1)),
        (retry, random) => (1 - random) * Longest(retry),
    ];

    protected override Replies WrongAnswers =>
    [
        ("ignores the random number", (retry, _) => Longest(retry)),
        ("never waits less than half", (retry, random) => (Longest(retry) / 2) + (random * Longest(retry) / 2)),
        ("applies the cap after the jitter", (retry, random) => Math.Min(5000, random * 100 * Math.Pow(2, retry - 1))),
        ("adds jitter on top of the backoff", (retry, random) => Longest(retry) + (100 * random)),
        ("once too often", (retry, random) => random * Longest(retry + 1)),
        ("has no cap", (retry, random) => random * 100 * Math.Pow(2, retry - 1)),
        ("has no cap", (retry, random) => (1 - random) * 100 * Math.Pow(2, retry - 1)),
        ("grows linearly", (retry, random) => random * Math.Min(5000, 100 * retry)),
        ("large retry counts … retry = 31", (retry, random) => random * Math.Min(5000, 100 << (retry - 1))),
        ("the wrong delay. … random = 0.25 and 0.75 … 25 and 75 … 100 and 100", (_, _) => 100),
        ("the wrong delay.", (retry, random) => random * random * Longest(retry)),
    ];

    private static double Longest(int retry) => Math.Min(5000, 100 * Math.Pow(2, retry - 1));
}
