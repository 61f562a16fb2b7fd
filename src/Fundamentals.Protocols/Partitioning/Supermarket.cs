using System.ComponentModel;

namespace Fundamentals.Partitioning;

/// <summary>
/// The supermarket model: each arriving customer samples d servers at random and joins the shortest queue. It shows how
/// much load-aware balancing reduces latency.
/// </summary>
/// <remarks>
/// Arrivals are Poisson, at a rate of <c>load</c> per server per mean service time, and service times are exponential.
/// See Mitzenmacher, "The Power of Two Choices in Randomized Load Balancing" (IEEE TPDS 12(10), 2001), section 2, and
/// Vvedenskaya, Dobrushin and Karpelevich, "Queueing System with Selection of the Shortest of Two Queues" (Problems of
/// Information Transmission 32(1), 1996).
/// </remarks>
[EditorBrowsable(EditorBrowsableState.Never)] // Retired, but released chapters link to this file.
public static class Supermarket
{
    /// <summary>The number of events per server to run before measuring, because the queues start empty.</summary>
    private const int WarmUp = 1_000;

    /// <summary>
    /// Returns the theoretical mean response time (waiting plus service) with infinitely many servers, in units of the
    /// mean service time. It is the sum over i from 1 of load^((d^i - d)/(d - 1)), or 1/(1 - load) for d = 1.
    /// </summary>
    /// <param name="load">Each server's utilization, above 0 and below 1.</param>
    /// <param name="choices">The number of queues that a customer samples, d. Must be at least 1.</param>
    /// <exception cref="ArgumentOutOfRangeException">The load or the number of choices is out of range.</exception>
    public static double ExpectedTime(double load, int choices)
    {
        Check(load, choices);
        if (choices == 1)
            return 1 / (1 - load);
        double sum = 0, exponent = 0;
        for (var power = 1.0; ; power *= choices)
        {
            // The fraction of queues with at least i customers is load^(1 + d + ... + d^(i - 1)).
            var term = Math.Pow(load, exponent);
            if (term < double.Epsilon || sum + term == sum)
                return sum;
            sum += term;
            exponent += power * choices;
        }
    }

    /// <summary>
    /// Simulates the model and measures the mean response time. With the default number of events, it is accurate to 2%
    /// for loads up to 0.9. O(events).
    /// </summary>
    /// <param name="load">Each server's utilization, above 0 and below 1.</param>
    /// <param name="choices">The number of queues that a customer samples, with replacement. Must be at least 1.</param>
    /// <param name="random">The source of randomness.</param>
    /// <param name="servers">The number of servers. Must be at least 1.</param>
    /// <param name="events">
    /// The number of arrivals and departures to simulate, including no-op departures at idle servers.
    /// </param>
    /// <returns>The mean response time (waiting plus service), in units of the mean service time.</returns>
    /// <exception cref="ArgumentOutOfRangeException">An argument is out of range.</exception>
    public static double MeanTime(double load, int choices, RandomStream random, int servers = 500, int events = 4_000_000)
    {
        Check(load, choices);
        ArgumentNullException.ThrowIfNull(random);
        ArgumentOutOfRangeException.ThrowIfLessThan(servers, 1);
        ArgumentOutOfRangeException.ThrowIfLessThan(events, 1);
        var queues = new int[servers];
        long present = 0, sum = 0;
        for (var i = -(long)WarmUp * servers; i < events; i++)
        {
            if (random.NextDouble() * (1 + load) < load)
            {
                queues[Shortest(queues, choices, random)]++;
                present++;
            }
            else if (random.Next(servers) is var server && queues[server] > 0)
            {
                queues[server]--;
                present--;
            }

            if (i >= 0)
                sum += present;
        }

        // Little's law: the mean time in the system is the mean number of customers divided by the arrival rate.
        return (double)sum / events / (load * servers);
    }

    private static int Shortest(int[] queues, int choices, RandomStream random)
    {
        var best = random.Next(queues.Length);
        for (var choice = 1; choice < choices; choice++)
        {
            var other = random.Next(queues.Length);
            if (queues[other] < queues[best])
                best = other;
        }

        return best;
    }

    private static void Check(double load, int choices)
    {
        if (!(load > 0 && load < 1))
            throw new ArgumentOutOfRangeException(nameof(load), load, "The load is the utilization of each server and must be between 0 and 1. At 1, queues grow without bound.");
        ArgumentOutOfRangeException.ThrowIfLessThan(choices, 1);
    }
}
