using Fundamentals.Exercises.Checking;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises;

/// <summary>Exercise 12.1: a payment service that answers by idempotency keys, as card processors document them.</summary>
internal static class AnswerByKey
{
    public static Exercise<Func<IReadOnlyList<PaymentRequest>, Func<PaymentRequest, string>, IEnumerable<string>>, PaymentDay, string> Make() => new(
        "12.1",
        "Idempotency keys",
        nudge: "What do you need to save from the first request to respond to a retry, detect a different amount "
            + "and know when the key expires?",
        idea: "Store the first request and its response in a dictionary, by key. If an entry exists and is less "
            + "than 24 hours old, return the saved response, or \"refused\" if the amounts differ. Otherwise "
            + "charge the card and replace the entry.",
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
        WhenSolved = "A retry within 24 hours gets the original response and no second charge. A later retry is "
            + "charged again, so clients must stop retrying before the key expires.",
        WhenWrong = "The responses or the charges differ from the expected ones.",
        Mistakes =
        [
            new("Your function charges every request. If the key is known and hasn't expired, return the saved "
                + "response without charging.",
                day => Played(day, new Rules { Hours = 0 })),
            new("Your function never expires a key. After 24 hours, treat the key as new: charge the card and save "
                + "the new response.",
                day => Played(day, new Rules { Hours = double.MaxValue })),
            new("Your function extends a key's lifetime on every retry. The 24 hours count from the first request.",
                day => Played(day, new Rules { CountsFromLast = true })),
            new("Your function still honors a key that is exactly 24 hours old. By then it has expired, so compare "
                + "with < instead of <=.",
                day => Played(day, new Rules { Hours = 24.5 })),
            new("Your function returns the saved response even when the amount differs, so the client would think "
                + "the new amount was paid. Return \"refused\".",
                day => Played(day, new Rules { Compares = false })),
            new("Your function charges a request that reuses a key with a different amount. That is a client bug, "
                + "so return \"refused\" without charging.",
                day => Played(day, new Rules { ChargesOthers = true })),
            new("Your function retries a declined card. Save a decline like any other response. A client that "
                + "wants a new attempt must use a new key.",
                day => Played(day, new Rules { KeepsDeclined = false })),
            new("The responses are correct, but your function charges before it looks up the key, so a retry is "
                + "charged without the customer knowing. Check the key first.",
                day => Played(day, new Rules { ChargesFirst = true })),
            new("Your function rejects a different amount even after the key has expired. Check the expiry first, "
                + "and treat an expired key as new.",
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

/// <summary>A request to charge a card (exercise 12.1).</summary>
/// <param name="Key">The idempotency key.</param>
/// <param name="Cents">The amount in cents, greater than zero.</param>
/// <param name="Hour">The arrival time, in hours.</param>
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
        return answers is null ? null : $"responses {Results.WriteList(answers, answer => answer ?? "null")}; charges {Results.WriteList(charged, cents => cents)}";
    }
}
