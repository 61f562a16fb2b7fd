namespace Fundamentals.Exercises.Tests.Messaging;

public sealed class AnswerByKeyTests() : AnswerTests<Func<IReadOnlyList<PaymentRequest>, Func<PaymentRequest, string>, IEnumerable<string>>>(Chapter12.IdempotencyKeys, cases: 45)
{
    protected override Answers RightAnswers =>
    [
        Right,
        (requests, charge) =>
        {
            var log = new List<(PaymentRequest Request, string Answer)>();
            var answers = new List<string>();
            foreach (var request in requests)
            {
                var first = log.FindLast(known => known.Request.Key == request.Key);
                if (first.Request is null || first.Request.Hour + 24 <= request.Hour)
                    log.Add(first = (request, charge(request)));
                answers.Add(first.Request.Cents == request.Cents ? first.Answer : "refused");
            }

            return answers;
        },
    ];

    protected override Replies WrongAnswers =>
    [
        ("charges every request", (requests, charge) => requests.Select(charge)),
        ("never expires a key", (requests, charge) => Serve(requests, charge, (first, request) => true)),
        ("count from the first request", (requests, charge) =>
        {
            var (last, first) = (new Dictionary<string, int>(), new Dictionary<string, (int Cents, string Answer)>());
            return [.. requests.Select(request =>
            {
                if (!last.TryGetValue(request.Key, out var hour) || request.Hour - hour >= 24)
                    first[request.Key] = (request.Cents, charge(request));
                last[request.Key] = request.Hour;
                return first[request.Key].Cents == request.Cents ? first[request.Key].Answer : "refused";
            })];
        }),
        ("exactly 24 hours old", (requests, charge) => Serve(requests, charge, (first, request) => request.Hour - first.Hour <= 24)),
        ("even when the amount differs", (requests, charge) =>
            Serve(requests, charge, (first, request) => request.Hour - first.Hour < 24, compares: false)),
        ("That is a client bug", (requests, charge) =>
            Serve(requests, charge, (first, request) => request.Hour - first.Hour < 24 && first.Cents == request.Cents)),
        ("retries a declined card", (requests, charge) =>
        {
            var known = new Dictionary<string, (PaymentRequest First, string Answer)>();
            return [.. requests.Select(request =>
            {
                if (known.TryGetValue(request.Key, out var one) && request.Hour - one.First.Hour < 24)
                    return one.First.Cents == request.Cents ? one.Answer : "refused";
                var answer = charge(request);
                if (answer != "declined")
                    known[request.Key] = (request, answer);
                return answer;
            })];
        }),
        ("charges before it looks", (requests, charge) =>
        {
            var known = new Dictionary<string, (PaymentRequest First, string Answer)>();
            return [.. requests.Select(request =>
            {
                var answer = charge(request);
                if (!known.TryGetValue(request.Key, out var one) || request.Hour - one.First.Hour >= 24)
                    known[request.Key] = one = (request, answer);
                return one.First.Cents == request.Cents ? one.Answer : "refused";
            })];
        }),
        ("even after the key has expired", (requests, charge) =>
            Serve(requests, charge, (first, request) => first.Cents != request.Cents || request.Hour - first.Hour < 24)),
        ("The responses or the charges differ", (requests, _) => requests.Select(_ => "paid 1")),
        ("returned null", (_, _) => null!),
    ];

    private static List<string> Right(IReadOnlyList<PaymentRequest> requests, Func<PaymentRequest, string> charge) =>
        Serve(requests, charge, (first, request) => request.Hour - first.Hour < 24);

    private static List<string> Serve(
        IReadOnlyList<PaymentRequest> requests, Func<PaymentRequest, string> charge, Func<PaymentRequest, PaymentRequest, bool> isKnown, bool compares = true)
    {
        var known = new Dictionary<string, (PaymentRequest First, string Answer)>();
        var answers = new List<string>();
        foreach (var request in requests)
        {
            if (!known.TryGetValue(request.Key, out var one) || !isKnown(one.First, request))
                known[request.Key] = one = (request, charge(request));
            answers.Add(compares && one.First.Cents != request.Cents ? "refused" : one.Answer);
        }

        return answers;
    }
}
