using Fundamentals.Exercises.Checking;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises;

/// <summary>Exercise 15.3: the load on the database after some cache servers fail.</summary>
internal static class ColdCacheLoad
{
    public static Exercise<Func<double, double, int, int, double>, Fleet, double> Make() => new(
        "15.3",
        "Database load after a cache failure",
        nudge: "Split the requests in two. What happens to those whose server failed, and what happens to the rest?",
        idea: "A request is a hit only if its server survived and it would have been a hit anyway. Every other "
            + "request becomes a query.",
        nearly: "var surviving = 1 - (double)failed / servers; then the new hit rate is hitRate * surviving.")
    {
        Cases = Fleets(),
        Describe = one => $"requestsPerSecond = {one.Rate}, hitRate = {one.HitRate}, servers = {one.Servers}, "
            + $"failed = {one.Failed}",
        Ask = (answer, one, _) => answer(one.Rate, one.HitRate, one.Servers, one.Failed),
        Right = one => one.Rate * (1 - (one.HitRate * (1 - one.Lost))),
        WhenSolved = "The higher the hit rate, the larger the jump in load when a server fails.",
        WhenWrong = "This is not the number of requests per second that miss the cache.",
        Mistakes =
        [
            new("Your function divides two integers, which rounds the share of servers down. Cast one to double.",
                one => one.Rate * (1 - (one.HitRate * (1 - (one.Failed / one.Servers)))),
                one => one.Rate * (1 - (one.HitRate * ((one.Servers - one.Failed) / one.Servers)))),
            new("Your function counts some requests twice. Those for a failed server all miss, so the usual miss "
                + "rate applies only to the surviving servers.",
                one => one.Rate * (1 - one.HitRate + one.Lost),
                one => one.Rate * Math.Min(1, 1 - one.HitRate + one.Lost)),
            new("Your function leaves out the usual misses on the surviving servers.",
                one => one.Rate * one.Lost,
                one => one.Rate * one.HitRate * one.Lost),
            new("Your function returns the load before the failure. Every request for a failed server now misses.",
                one => one.Rate * (1 - one.HitRate)),
            new("Your function returns the hits. The database receives the misses.",
                one => one.Rate * one.HitRate * (1 - one.Lost)),
            new("Your function returns the miss rate. Multiply it by requestsPerSecond.",
                one => 1 - (one.HitRate * (1 - one.Lost))),
        ],
    };

    private static IEnumerable<Fleet> Fleets()
    {
        yield return new(1000, 0.9, 10, 1);
        yield return new(1000, 0.9, 10, 0);
        yield return new(1000, 0.9, 10, 10);
        yield return new(500, 0, 4, 1);
        yield return new(500, 1, 4, 1);
        var random = new RandomStream(15, "fleets");
        for (var i = 0; i < 35; i++)
        {
            var servers = 1 + random.Next(20);
            yield return new(100 * (1 + random.Next(200)), (50 + random.Next(50)) / 100.0, servers,
                random.Next(servers + 1));
        }
    }

    internal sealed record Fleet(double Rate, double HitRate, int Servers, int Failed)
    {
        public double Lost => (double)Failed / Servers;
    }
}
