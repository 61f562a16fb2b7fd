namespace Fundamentals.Exercises.Tests.Caching;

public sealed class ColdCacheLoadTests()
    : AnswerTests<Func<double, double, int, int, double>>(Chapter15.ColdCacheLoad, cases: 40)
{
    protected override Answers RightAnswers =>
    [
        (rate, hitRate, servers, failed) => rate * (1 - (hitRate * (servers - failed) / servers)),
        (rate, hitRate, servers, failed) => rate / servers * (failed + ((servers - failed) * (1 - hitRate))),
    ];

    protected override Replies WrongAnswers =>
    [
        ("divides two integers", (rate, hitRate, servers, failed) => rate * (1 - (hitRate * (1 - (failed / servers))))),
        ("counts some requests twice … expected: 190 … got: … 200",
            (rate, hitRate, servers, failed) => (rate * (1 - hitRate)) + (rate * failed / servers)),
        ("leaves out the usual misses", (rate, _, servers, failed) => rate * failed / servers),
        ("This is not the number of requests", (_, _, _, _) => 190),
    ];
}
