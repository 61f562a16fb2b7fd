using Fundamentals.Exercises.Checking;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises;

/// <summary>A clock reading with its uncertainty: the true time lies between the two bounds.</summary>
/// <param name="Earliest">The lower bound, in milliseconds.</param>
/// <param name="Latest">The upper bound, in milliseconds.</param>
public readonly record struct TimeInterval(int Earliest, int Latest)
{
    /// <summary>Writes it as in <c>95–105</c>.</summary>
    public override string ToString() => $"{Earliest}–{Latest}";
}

/// <summary>Exercise 5.3: how long a commit has to wait.</summary>
internal static class CommitWait
{
    public static Exercise<Func<IReadOnlyList<TimeInterval>, int>, IReadOnlyList<TimeInterval>, int?> Make() => new(
        "5.3",
        "Commit wait",
        nudge: "Which end of the first interval is guaranteed not to be in the past? Which end of a later interval "
            + "proves that this time has passed?",
        idea: "Use the first reading's Latest as the commit timestamp. Then find the first reading whose Earliest is "
            + "greater than that timestamp.",
        nearly: "var timestamp = readings[0].Latest; var i = 0; while (readings[i].Earliest <= timestamp) i++; return i;")
    {
        Cases = Cases(),
        Describe = readings => $"readings = {Results.WriteList(readings, one => $"{one}", shown: 20)}",
        Ask = (answer, readings, input) => answer(input.Count(readings)),
        Right = readings => First(readings, one => one.Earliest > readings[0].Latest),
        WhenSolved = "Any transaction that starts after the acknowledgment gets a later timestamp, on any node. The "
            + "wait is about twice the clock uncertainty, so better clocks mean faster commits.",
        WhenWrong = "That isn't the first reading at which the commit timestamp has definitely passed.",
        Mistakes =
        [
            new("Your function acknowledges immediately. The commit timestamp may still be in the future, so a node "
                + "whose clock is behind could give a later commit a smaller timestamp.",
                _ => 0),
            new("Your function waits only until the timestamp might have passed. To be certain that it has, compare it "
                + "with Earliest.",
                readings => First(readings, one => one.Latest > readings[0].Latest)),
            new("Your function uses the midpoint of the interval, but the true time may be earlier than that. Compare "
                + "the timestamp with Earliest.",
                readings => First(readings, one => one.Earliest + one.Latest > 2 * readings[0].Latest),
                readings => First(readings, one => one.Earliest + one.Latest >= 2 * readings[0].Latest)),
            new("Your function uses the first reading's Earliest as the commit timestamp, which could order this "
                + "commit before one that was already acknowledged. Use Latest instead.",
                readings => First(readings, one => one.Earliest > readings[0].Earliest)),
            new("Your function acknowledges when Earliest equals the timestamp, so the next commit may get the same "
                + "timestamp. Wait until Earliest is strictly greater.",
                readings => First(readings, one => one.Earliest >= readings[0].Latest)),
            new("Your function computes the wait from the width of the first interval. The uncertainty can grow or "
                + "shrink while you wait, so check each reading.",
                readings => First(readings, one => Middle(one) - Middle(readings[0]) > readings[0].Latest - readings[0].Earliest)),
            new("Your function returns a time. Return the index of the reading instead.",
                readings => readings[First(readings, one => one.Earliest > readings[0].Latest)!.Value].Earliest,
                readings => readings[0].Latest,
                readings => readings[0].Latest + 1),
        ],
    };

    /// <summary>Two to think about, then many drawn.</summary>
    private static IEnumerable<IReadOnlyList<TimeInterval>> Cases()
    {
        yield return [.. Enumerable.Range(100, 12).Select(now => new TimeInterval(now - 4, now + 4))];
        yield return [.. Enumerable.Range(100, 16).Select(now => now < 103 ? new TimeInterval(now - 6, now + 6) : new TimeInterval(now - 1, now + 1))];
        var random = new RandomStream(503, "readings");
        for (var i = 0; i < 40; i++)
            yield return Draw(random);
    }

    /// <summary>A clock that gets less certain as time goes by, and better again when it is compared with the right time.</summary>
    private static List<TimeInterval> Draw(RandomStream random)
    {
        var (now, uncertainty) = (random.Next(1000), 1 + random.Next(7));
        var readings = new List<TimeInterval> { new(now - uncertainty, now + uncertainty) };
        var longEnough = readings[0].Latest + uncertainty + 2; // also for who waits too long
        while (readings[^1].Earliest <= readings[0].Latest || now <= longEnough)
        {
            now += 1 + random.Next(2);
            uncertainty = random.Chance(0.1) ? 1 : random.Chance(0.2) ? uncertainty + 1 : uncertainty;
            readings.Add(new(now - uncertainty, now + uncertainty));
        }

        return readings;
    }

    private static double Middle(TimeInterval interval) => (interval.Earliest + interval.Latest) / 2.0;

    /// <summary>The index of the first reading that fulfils a condition; null where a program would run off the end.</summary>
    private static int? First(IReadOnlyList<TimeInterval> readings, Func<TimeInterval, bool> condition)
    {
        for (var i = 0; i < readings.Count; i++)
        {
            if (condition(readings[i]))
                return i;
        }

        return null;
    }
}
