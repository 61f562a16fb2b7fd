namespace Fundamentals.Exercises.Tests.Observability;

public sealed class MondayTests() : AnswerTests<Func<Cause>>(Chapter14.Monday, cases: 1)
{
    protected override Answers RightAnswers => [() => Cause.HotKey];

    protected override Replies WrongAnswers =>
    [
        ("Customer traffic is flat", () => Cause.TrafficSpike),
        ("the same p95 service time as the others", () => Cause.GrayFailure),
        ("each shard got a quarter", () => Cause.UnevenRing),
        ("There are no retries", () => Cause.RetryStorm),
        ("arrive and are rejected", () => Cause.LostMessages),
        ("There is no sign of that in the telemetry … Monday's telemetry … the cause that explains every signal … PoisonMessage", () => Cause.PoisonMessage),
    ];
}

public sealed class WednesdayTests() : AnswerTests<Func<Cause>>(Chapter14.Wednesday, cases: 1)
{
    protected override Answers RightAnswers => [() => Cause.PoisonMessage];

    protected override Replies WrongAnswers =>
    [
        ("Which service would it be?", () => Cause.GrayFailure),
        ("it was never sent", () => Cause.LostMessages),
        ("steady at five orders per second", () => Cause.TrafficSpike),
        ("never results in a charge", () => Cause.DuplicateDelivery),
        ("idle in between", () => Cause.RetryStorm),
        ("There is no sign of that", () => Cause.Unknown),
    ];
}

public sealed class FridayTests() : AnswerTests<Func<Cause>>(Chapter14.Friday, cases: 1)
{
    protected override Answers RightAnswers => [() => Cause.RetryStorm];

    protected override Replies WrongAnswers =>
    [
        ("The database recovered", () => Cause.GrayFailure),
        ("request rate has doubled", () => Cause.TrafficSpike),
        ("An open breaker would", () => Cause.SharedBreaker),
        ("in the shop's own queue", () => Cause.EqualTimeouts),
        ("No request is lost", () => Cause.LostMessages),
        ("There is no sign of that", () => Cause.HotKey),
    ];
}
