using Fundamentals.Exercises.Checking;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises;

/// <summary>Exercise 8.3: how long a backlog takes to drain after an outage.</summary>
internal static class BacklogDrainTime
{
    public static Exercise<Func<double, double, double, double>, Outage, double> Make() => new(
        "8.3",
        "Backlog drain time",
        nudge: "How many requests are queued when the outage ends? How much does the queue shrink each second "
            + "after that?",
        idea: "The backlog is outage * load requests. New requests keep arriving while the server works "
            + "through it, so it shrinks by only capacity - load per second. If that difference is zero or "
            + "negative, it never drains.",
        nearly: "var backlog = outage * load; var headroom = capacity - load; return headroom > 0 ? backlog / "
            + "headroom : double.PositiveInfinity;")
    {
        Cases =
        [
            new(10, 280, 300), new(10, 140, 300), new(10, 150, 300), new(60, 100, 110), new(1, 90, 100), new(10, 300, 300), new(10, 400, 300),
            .. Drawn(),
        ],
        Ask = (answer, one, _) => answer(one.Seconds, one.Load, one.Capacity),
        Right = one => one.Lasts,
        Describe = one => $"outage = {one.Seconds}, load = {one.Load}, capacity = {one.Capacity}",
        WhenSolved = "Headroom determines how fast a server recovers. At 50% utilization the backlog takes as long "
            + "to drain as the outage lasted, and at 90% it takes nine times as long.",
        WhenWrong = "Your function returns the wrong drain time.",
        Mistakes =
        [
            new("Your function ignores the requests that keep arriving after the outage. The backlog shrinks by "
                + "only capacity - load per second.",
                one => one.Line / one.Capacity),
            new("Your function is correct except when the backlog never drains. If load >= capacity, return "
                + "double.PositiveInfinity.")
                { OnlyWhere = attempt => double.IsPositiveInfinity(attempt.Right) },
            new("Your result includes the outage itself. Count only the time after the outage ends.",
                one => one.Seconds + one.Lasts),
            new("Your function returns the size of the backlog. Return the number of seconds it takes to drain.",
                one => one.Line),
            new("Your function returns a negative time. The backlog shrinks by capacity - load per second, not "
                + "by load - capacity.")
                { OnlyWhere = attempt => attempt.Is(attempt.Case.Line / (attempt.Case.Load - attempt.Case.Capacity)) },
            new("Your function returns the length of the outage. The drain time also depends on how many requests "
                + "queued up and how much spare capacity the server has.",
                one => one.Seconds),
            new("Your function returns the same number in every case. The result depends on outage, load and "
                + "capacity.")
                { When = Attempts.AreAlike },
        ],
    };

    private static IEnumerable<Outage> Drawn()
    {
        var random = new RandomStream(803, "outages");
        for (var i = 0; i < 60; i++)
        {
            var capacity = 10 * (1 + random.Next(100));
            yield return new Outage(1 + random.Next(120), i % 10 == 0 ? capacity + random.Next(50) : 1 + random.Next(capacity - 1), capacity);
        }
    }

    internal sealed record Outage(double Seconds, double Load, double Capacity)
    {
        public double Line => Seconds * Load;

        public double Lasts => Capacity > Load ? Line / (Capacity - Load) : double.PositiveInfinity;
    }
}
