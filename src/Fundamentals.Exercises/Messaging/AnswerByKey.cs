using Fundamentals.Exercises.Checking;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises;

/// <summary>Exercise 12.1: a payment service that answers by idempotency keys, as card processors document them.</summary>
internal static class AnswerByKey
{
    public static Exercise<Func<IReadOnlyList<PaymentRequest>, Func<PaymentRequest, string>, IEnumerable<string>>, PaymentDay, string> Make() => new(
        "12.1",
        "Answer by key",
        nudge: "What must you remember of the first request with a key, so that you can answer the second, notice that it asks for something else, and know when to forget it?",
        idea: "Keep the first request and its answer by key in a dictionary. If the key is there and the first request is less than 24 hours old, say \"refused\" if the amounts differ, and the kept answer if not. Otherwise charge, and keep the request with its answer in the place of what was there.",
        nearly: "var first = new Dictionary<string, (PaymentRequest Request, string Answer)>(); foreach (var request in requests) { if (first.TryGetValue(request.Key, out var known) && request.Hour - known.Request.Hour < 24) yield return known.Request.Cents == request.Cents ? known.Answer : \"refused\"; else { first[request.Key] = (request, charge(request)); yield return first[request.Key].Answer; } }")
    {
        Cases =
        [
            new([new("a", 500, 0), new("a", 500, 1)]),
            new([new("a", 500, 0), new("b", 500, 1)]),
            new([new("a", 500, 0), new("a", 700, 1), new("a", 500, 2)]),
            new([new("a", 666, 0), new("a", 666, 1)]),
            new([new("a", 500, 0), new("a", 500, 23), new("a", 500, 24), new("a", 500, 25)]),
            .. Drawn(),
        ],
        Ask = (answer, day, input) => PaymentDay.TextOf(charge => answer(input.Lend("requests", day.Requests), input.Count(charge)).Listed()),
        Right = day => Played(day, new Rules()),
        Write = text => text,
        WhenSolved = "Whoever asks again within a day does no harm, and hears what was said the first time. Whoever asks again later pays again: a retry must not outlive the key.",
        WhenWrong = "These are not the answers, or not the charges.",
        Mistakes =
        [
            new("Your function charges every request. One whose key was used in the last 24 hours gets the answer that was given then, and no charge.",
                day => Played(day, new Rules { Hours = 0 })),
            new("Your function never forgets a key. 24 hours after the first request with it a key is as new: charge, and begin to count again.",
                day => Played(day, new Rules { Hours = double.MaxValue })),
            new("Your function lets a key live for as long as somebody asks. The 24 hours count from the first request, not from the last.",
                day => Played(day, new Rules { CountsFromLast = true })),
            new("Your function takes a key that is exactly 24 hours old for one that is still known. It is known for less than 24 hours.",
                day => Played(day, new Rules { Hours = 24.5 })),
            new("Your function answers a request with another amount as if it were the first one. Its sender believes then that the new amount was paid: say \"refused\".",
                day => Played(day, new Rules { Compares = false })),
            new("Your function charges a request that has a known key and another amount. That is a mistake of whoever sends it, not a new payment: say \"refused\", and do not charge.",
                day => Played(day, new Rules { ChargesOthers = true })),
            new("Your function tries a card again that was declined. The first answer is the answer, also if it was a no: whoever wants to try again takes a new key.",
                day => Played(day, new Rules { KeepsDeclined = false })),
            new("Your function gives the right answers, but charges before it looks whether the key is known. The customer pays twice and hears of one payment: look first.",
                day => Played(day, new Rules { ChargesFirst = true })),
            new("Your function refuses another amount also when the key is 24 hours old. By then the key is forgotten, and the request a new one: charge.",
                day => Played(day, new Rules { RefusesForEver = true })),
        ],
    };

    /// <summary>What comes of a day under some rules; those of the exercise, unless they say otherwise.</summary>
    private static string Played(PaymentDay day, Rules rules) => PaymentDay.TextOf(charge =>
    {
        var known = new Dictionary<string, (PaymentRequest First, string Answer, double Since)>(StringComparer.Ordinal);
        var answers = new List<string>();
        foreach (var request in day.Requests)
        {
            var answer = rules.ChargesFirst ? charge(request) : null;
            var isKnown = known.TryGetValue(request.Key, out var one)
                && (request.Hour - one.Since < rules.Hours || (rules.RefusesForEver && one.First.Cents != request.Cents))
                && (!rules.ChargesOthers || one.First.Cents == request.Cents);
            if (!isKnown)
                one = (request, answer ?? charge(request), request.Hour);
            else if (rules.CountsFromLast)
                one.Since = request.Hour;
            if (rules.KeepsDeclined || one.Answer != PaymentDay.Declined)
                known[request.Key] = one;
            answers.Add(rules.Compares && one.First.Cents != request.Cents ? "refused" : one.Answer);
        }

        return answers;
    })!;

    private static IEnumerable<PaymentDay> Drawn()
    {
        var random = new RandomStream(1201, "payments");
        for (var i = 0; i < 40; i++)
        {
            var hour = 0;
            yield return new PaymentDay([.. Enumerable.Range(0, 3 + random.Next(8)).Select(_ =>
                new PaymentRequest(random.Pick(["a", "b", "c"]), random.Pick([500, 500, 500, 666, 700]), hour += random.Next(12)))]);
        }
    }

    private sealed record Rules
    {
        public double Hours { get; init; } = 24;

        public bool CountsFromLast { get; init; }

        public bool Compares { get; init; } = true;

        public bool ChargesOthers { get; init; }

        public bool KeepsDeclined { get; init; } = true;

        public bool ChargesFirst { get; init; }

        public bool RefusesForEver { get; init; }
    }
}

/// <summary>A request to charge a card, as exercise 12.1 has it.</summary>
/// <param name="Key">The idempotency key.</param>
/// <param name="Cents">How much, positive.</param>
/// <param name="Hour">When it comes, in hours.</param>
public sealed record PaymentRequest(string Key, int Cents, int Hour);

/// <summary>Requests in the order in which they come, and a bank that declines 666 cents.</summary>
internal sealed record PaymentDay(IReadOnlyList<PaymentRequest> Requests)
{
    public const string Declined = "declined";

    public override string ToString() => string.Join(", ", Requests.Select(request => $"hour {request.Hour}: key {request.Key}, {request.Cents} cents"));

    /// <summary>Writes the answers that a service gives, and what it charged; null where it gives none.</summary>
    public static string? TextOf(Func<Func<PaymentRequest, string>, IReadOnlyList<string>?> serve)
    {
        var charged = new List<string>();
        var answers = serve(request =>
        {
            ArgumentNullException.ThrowIfNull(request);
            charged.Add($"{request.Cents}");
            return request.Cents == 666 ? Declined : $"paid {charged.Count}";
        });
        return answers is null ? null : $"answers {Results.WriteList(answers, answer => answer ?? "null")}; charges {Results.WriteList(charged, cents => cents)}";
    }
}
