using Fundamentals.Exercises.Checking;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises;

/// <summary>Exercise 1.2: which share of the pages breaks that need many calls.</summary>
internal static class BrokenPages
{
    public static Exercise<Func<int, double, int, double>, (int Calls, double Loss, int Tries), double> Make() => new(
        "1.2",
        "Page failure rate",
        nudge: "Work from the inside out. What is the probability that one attempt succeeds? That every attempt of "
            + "one call fails? That every call on the page succeeds?",
        idea: "An attempt succeeds if neither message is lost, with probability (1 - loss)². A call fails if all its "
            + "attempts fail, so raise the probability of a failed attempt to the power of attempts. A page loads if "
            + "all its calls succeed, so raise the probability of a successful call to the power of calls.",
        nearly: "var attemptFails = 1 - Math.Pow(1 - loss, 2); var callFails = Math.Pow(attemptFails, attempts); "
            + "return 1 - Math.Pow(1 - callFails, calls);")
    {
        Cases =
        [
            (1, 0.5, 1), (1, 0.5, 2), (2, 0.5, 1), (100, 0.01, 1), (100, 0.01, 3), (5, 0, 1), (5, 1, 4),
            .. Drawn(),
        ],
        Ask = (answer, one, _) => answer(one.Calls, one.Loss, one.Tries),
        Right = Broken,
        Describe = one => $"calls = {one.Calls}, loss = {one.Loss:0.####}, attempts = {one.Tries}",
        WhenSolved = "Fan-out raises the failure rate, but each retry cuts it sharply, as long as losses are "
            + "independent. That is how a page with a hundred calls can still be reliable.",
        WhenWrong = "This is not the fraction of pages that fail.",
        Mistakes = Mistakes,
    };

    private static Mistake<(int Calls, double Loss, int Tries), double>[] Mistakes =>
    [
        new("Your function returns the success rate. The failure rate is 1 minus that.",
            one => 1 - Broken(one)),
        new("Your function uses the tail latency formula unchanged. Here each attempt has two messages that can "
            + "be lost, and failed attempts are retried.",
            one => AtLeastOne(one.Loss, one.Calls)),
        new("Your function swaps success and failure. An attempt succeeds with probability (1 - loss)² and fails "
            + "with 1 minus that.",
            one => AtLeastOne(Math.Pow(1 - Fails(one.Loss), one.Tries), one.Calls)),
        new("Your function returns a percentage. Return a fraction between 0 and 1.",
            one => 100 * Broken(one)),
        new("Your function counts one message per attempt. An attempt also fails if the response is lost.",
            one => AtLeastOne(Math.Pow(one.Loss, one.Tries), one.Calls)),
        new("Your function uses loss * loss, the probability of losing both messages. Losing either one is "
            + "enough, so an attempt succeeds with probability (1 - loss)².",
            one => AtLeastOne(Math.Pow(one.Loss, 2 * one.Tries), one.Calls)),
        new("Your function uses 2 * loss, an approximation that exceeds 1 at high loss rates. Multiply the two "
            + "success probabilities instead.",
            one => AtLeastOne(Math.Pow(2 * one.Loss, one.Tries), one.Calls),
            one => AtLeastOne(Math.Pow(Math.Min(1, 2 * one.Loss), one.Tries), one.Calls)),
        new("Your function adds the failure probabilities of the calls, which overcounts pages with several "
            + "failures. Multiply the success probabilities instead.",
            one => one.Calls * Math.Pow(Fails(one.Loss), one.Tries),
            one => Math.Min(1, one.Calls * Math.Pow(Fails(one.Loss), one.Tries))),
        new("Your function retries each message separately, but the request and response must both get through in "
            + "the same attempt. Raise 1 - (1 - loss)² to the power of attempts.",
            one => AtLeastOne(Math.Pow(one.Loss, one.Tries), 2 * one.Calls)),
        new("Your function ignores attempts. A call fails only if all its attempts fail.",
            one => AtLeastOne(Fails(one.Loss), one.Calls)),
        new("Your function ignores calls. The page fails if any one of its calls fails.",
            one => Math.Pow(Fails(one.Loss), one.Tries)),
        new("Your function treats attempts as if all had to succeed. One successful attempt per call is enough.",
            one => AtLeastOne(Fails(one.Loss), one.Calls * one.Tries)),
        new("Your function returns the probability that every call fails. One failed call is enough to fail the "
            + "page.",
            one => Math.Pow(Fails(one.Loss), one.Tries * one.Calls)),
        new("Your function returns the probability that at least one call succeeds. A page needs all of them.",
            one => 1 - Math.Pow(Fails(one.Loss), one.Tries * one.Calls)),
        new("Your function returns the probability that exactly one call fails. To cover multiple failures, use 1 "
            + "minus the probability that none fails.",
            one => one.Calls * Math.Pow(Fails(one.Loss), one.Tries) * Math.Pow(1 - Math.Pow(Fails(one.Loss), one.Tries), one.Calls - 1)),
        new("Your function retries the whole page. Only the failed call is retried, so apply the attempts "
            + "exponent to a single call.",
            one => Math.Pow(AtLeastOne(Fails(one.Loss), one.Calls), one.Tries)),
        new("Your function counts one attempt too many. The limit includes the first attempt.",
            one => AtLeastOne(Math.Pow(Fails(one.Loss), one.Tries + 1), one.Calls)),
        new("Your function counts one attempt too few. The limit includes the first attempt.",
            one => AtLeastOne(Math.Pow(Fails(one.Loss), one.Tries - 1), one.Calls)),
        new("Your function returns the same number in every case. The result depends on calls, loss and attempts.")
            { When = Attempts.AreAlike },
        new("Your function is close, but its result looks like a sampled estimate or a rounded number. Use an "
            + "exact formula.")
            { When = Attempts.LookMeasured },
    ];

    /// <summary>The chance that a try gets no answer.</summary>
    internal static double Fails(double loss) => 1 - ((1 - loss) * (1 - loss));

    /// <summary>The chance that at least one of several things happens, each with this chance of its own.</summary>
    internal static double AtLeastOne(double chance, double count) => 1 - Math.Pow(1 - chance, count);

    private static double Broken((int Calls, double Loss, int Tries) one) => AtLeastOne(Math.Pow(Fails(one.Loss), one.Tries), one.Calls);

    private static IEnumerable<(int Calls, double Loss, int Tries)> Drawn()
    {
        var random = new RandomStream(101, "pages");
        for (var i = 0; i < 60; i++)
            yield return (1 + random.Next(i % 2 == 0 ? 8 : 100), (1 + random.Next(60)) / (i % 3 == 0 ? 1000.0 : 100.0), 1 + random.Next(4));
    }
}
