using Fundamentals.Charts;
using Fundamentals.Charts.Diagrams;
using Fundamentals.Exercises.Repairs;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises.StayingUp;

/// <summary>Finds the first requirement that a checkout page misses, and draws a visit that shows it.</summary>
internal static class CheckoutVerdict
{
    private const int MaxGetsForCrowd = 75;
    private const int MaxAttemptsDrawn = 6;
    private static readonly TimeSpan Deadline = 300.Milliseconds;
    private static readonly TimeSpan TimeDrawn = 450.Milliseconds;

    public static Measurement? FindShortfall(
        CheckoutSituation situation, List<CheckoutVisit> visits, CheckoutTraffic traffic)
    {
        foreach (var visit in visits)
        {
            if (FindMiss(visit, traffic.Visits) is { } miss)
                return Report(traffic, miss, visit);
        }

        var gets = visits.Sum(visit => visit.Gets.Count);
        if (gets <= MaxGetsForCrowd)
            return null;
        var overload = new Miss(
            "Retries multiply the load on delivery",
            $"at most {MaxGetsForCrowd} requests for {CheckoutSituation.Crowd} customers",
            $"{gets} requests for {situation.Customers} customers",
            Retried: "delivery");
        return Report(traffic, overload, visits.Last(visit => visit.Gets.Count > 1));
    }

    private static Miss? FindMiss(CheckoutVisit visit, IEnumerable<CheckoutVisit> everyone)
    {
        if (visit.Posts.Count > 1)
            return new("A repeated POST reserves another copy", "one POST", $"{visit.Posts.Count} POSTs", Retried: "stock");
        if (visit.Wait > Deadline)
            return new("The response misses the deadline", $"at most {Write(Deadline)}", Write(visit.Wait));

        var isConfirmed = visit.Situation.Stock.Works && visit.Posts.Count == 1;
        if (visit.Page is not null && !isConfirmed)
            return new("The page succeeds without a confirmed reservation", "an error", visit.Response);
        if (!visit.Situation.Stock.Works)
            return null;
        if (!visit.Shows(visit.Reservation))
            return Lacks("The customer sees no reservation, although stock works", visit.Reservation);
        if (everyone.Any(other => other != visit && visit.Shows(other.Date)))
            return new("The page shows another customer's date", "the customer's own date, or none", visit.Response);
        if (visit.Situation.Delivery.Works && !visit.Shows(visit.Date))
            return Lacks("The page has no date, although delivery could have given one in time", visit.Date);
        return null;

        Miss Lacks(string harm, string text) => new(harm, $"a page with “{text}”", visit.Response);
    }

    private static Measurement Report(CheckoutTraffic traffic, Miss miss, CheckoutVisit visit) => new()
    {
        Shortfall = new($"{miss.Harm}.", visit.Situation.Name, miss.Expected, miss.Got),
        Diagram = Draw(miss, visit),
        Replay = traffic.Replay(visit, miss.Retried, DescribeResponse(miss, visit)),
    };

    private static string DescribeResponse(Miss miss, CheckoutVisit visit) =>
        visit.Wait > Deadline ? $"The customer has waited for {Words.Time(visit.Wait)}." : $"{miss.Harm}.";

    private static Diagram Draw(Miss miss, CheckoutVisit visit)
    {
        var heading = $"{visit.Situation.Name}: customer {visit.Number} of {visit.Situation.Customers}";
        List<DurationBar> bars =
        [
            new("", "deadline", Deadline) { IsDeadline = true },
            new(heading, "checkout", visit.Wait, visit.Page is null ? "an error" : "a page")
            {
                IsFault = visit.Page is null || visit.Wait > Deadline,
            },
        ];
        foreach (var (index, post) in visit.Posts.Take(MaxAttemptsDrawn).Index())
            AddBar("POST", "stock", post, index == 0 ? "reserves a copy" : "reserves another copy", isRetry: index > 0);
        foreach (var (index, get) in visit.Gets.Take(MaxAttemptsDrawn).Index())
            AddBar("GET", "delivery", get, "a date", isRetry: index > 0);
        return DurationBars.Of("The failing run, for one customer", until: TimeDrawn, bars);

        void AddBar(string verb, string node, (TimeSpan SentAfter, Health Health) request, string success, bool isRetry)
        {
            var health = request.Health;
            var name = $"{verb} {node}";
            var outcome = health.Works ? success : health.Failure;
            bars.Add(new(heading, name, request.SentAfter + health.RoundTrip, outcome)
            {
                From = request.SentAfter,
                Depth = 1,
                // If the retries are the damage, a first attempt isn't part of it, however it ends.
                IsFault = miss.Retried is null ? !health.Works : miss.Retried == node && isRetry,
            });
        }
    }

    private static string Write(TimeSpan time) => $"{Math.Ceiling(time.TotalMilliseconds):N0} ms";

    private sealed record Miss(string Harm, string Expected, string Got, string? Retried = null);
}
