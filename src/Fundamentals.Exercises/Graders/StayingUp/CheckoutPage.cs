using Fundamentals.Exercises.Repairs;
using Fundamentals.Integrations;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises.StayingUp;

/// <summary>A page that retries an essential write and an optional read in the same way.</summary>
internal static class CheckoutPage
{
    public static Exercise<Func<Action<Service>>> Repair() => new RepairIt<Action<Service>>(
        "13.4",
        "Repair the checkout page",
        "Ask of each call: is it safe to repeat, how long can it take, and can the page do without it?",
        "The calls need different treatment. The POST gets one long attempt. The GET gets short attempts, a retry "
            + "budget and a fallback. If one call waits for the other, their times add up.",
        "Start both calls before you await either. Call stock through WithTimeout, with 250 ms. Create a RetryBudget "
            + "in the startup, and call delivery through CallWithBudget, in a function that catches a failure and "
            + "returns a text without a date.")
    {
        Original = Original,
        Measure = Measure,
        Promise = "every customer gets the best page that's possible in time, and at most one reservation",
        WhenSolved = "Your page keeps its deadline, never repeats a POST, and spares a delivery service that's down.",
    };

    private static void Original(Service app)
    {
        var http = app.Http();

        // The attempts and pauses of the chapter's CallWithRetries.
        var pipeline = app.Resilience()
            .AddRetry(new() { MaxRetryAttempts = 2, DelayGenerator = retry => new(ChoosePause(retry.AttemptNumber)) })
            .AddTimeout(60.Milliseconds)
            .Build();

        app.MapPost("/checkout/{customer}", async request =>
        {
            var customer = request.RouteValue("customer");
            var reservation = await pipeline.ExecuteAsync(
                token => Send(HttpMethod.Post, $"http://stock/reservations/{customer}", token));
            var date = await pipeline.ExecuteAsync(
                token => Send(HttpMethod.Get, $"http://delivery/dates/{customer}", token));
            return HttpReply.OfText($"{reservation}, {date}");
        });

        TimeSpan? ChoosePause(int earlierRetries) =>
            20.Milliseconds * Math.Pow(2, earlierRetries) * app.Random.NextDouble();

        async ValueTask<string> Send(HttpMethod method, string url, CancellationToken token)
        {
            using var request = new HttpRequestMessage(method, url);
            using var response = await http.SendAsync(request, token);
            return await response.EnsureSuccessStatusCode().Content.ReadAsStringAsync(token);
        }
    }

    private static Measurement Measure(Action<Service> design, Action<Simulation> watch)
    {
        var repaired = new CheckoutTraffic(design, watch);
        var original = new CheckoutTraffic(Original, watch);
        List<string[]> costs = [];
        foreach (var situation in CheckoutSituation.All)
        {
            var visits = repaired.Play(situation);
            if (CheckoutVerdict.FindShortfall(situation, visits, repaired) is { } shortfall)
                return shortfall;

            // A dependency that refuses connections counts no requests, so its row would understate them.
            if (situation.Stock == Health.Refusing || situation.Delivery == Health.Refusing)
                continue;
            costs.Add([situation.Name, Summarize(visits), Summarize(original.Play(situation.ShortenForOriginal()))]);
        }

        return new() { Costs = costs, CalmError = repaired.CalmError };
    }

    private static string Summarize(List<CheckoutVisit> visits) =>
        $"{100 * visits.Count(visit => visit.Page is not null) / visits.Count}% get a page, "
        + $"longest wait {visits.Max(visit => visit.Wait).TotalMilliseconds:0} ms, "
        + $"{Count(visits.Average(visit => visit.Posts.Count), "POST")} and "
        + $"{Count(visits.Average(visit => visit.Gets.Count), "GET")} per customer";

    private static string Count(double requests, string method) =>
        requests == 1 ? $"1 {method}" : $"{requests:0.##} {method}s";
}
