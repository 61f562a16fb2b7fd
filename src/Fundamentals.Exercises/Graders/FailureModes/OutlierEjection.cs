using Fundamentals.Exercises.Checking;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises;

/// <summary>Exercise 8.1: outlier ejection based on error rates.</summary>
internal static class OutlierEjection
{
    private const int Enough = 10;

    public static Exercise<Func<IReadOnlyList<ServerReport>, IEnumerable<string>>, IReadOnlyList<ServerReport>, IReadOnlyList<string>> Make() => new(
        "8.1",
        "Outlier ejection",
        nudge: "First decide for each server whether it is an outlier. Then look at the whole fleet: what does "
            + "it mean if nearly every server is failing?",
        idea: "Collect the servers that have at least 10 requests and an error rate of at least 50%. If that "
            + "list holds more than half of all servers, return an empty list instead.",
        nearly: "Start with var outliers = servers.Where(s => s.Requests >= 10 && 2 * s.Failures >= "
            + "s.Requests).Select(s => s.Name).ToList(); then compare 2 * outliers.Count with servers.Count.")
    {
        Cases =
        [
            Reports((20, 0), (20, 15), (20, 1)), Reports((20, 20), (20, 20), (20, 0)), Reports((3, 3), (20, 0), (20, 0)), Reports((20, 10), (20, 9), (20, 0)),
            Reports((10, 10), (9, 9), (20, 0)), Reports((20, 20), (20, 20), (20, 0), (20, 0)), Reports((100, 60), (20, 0), (2, 0)), Reports((0, 0), (30, 0), (0, 0)),
            Reports((50, 50), (5, 0)), Reports((20, 20), (5, 0), (5, 0)),
            .. Drawn(),
        ],
        Ask = (answer, servers, input) => answer(input.Count(servers)).Listed()!,
        Right = servers => Eject(servers),
        Describe = servers => Results.WriteList(servers, server => $"{server.Name}: {server.Failures} of {server.Requests} failed"),
        WhenSolved = "This rule catches gray failures that a health check misses. It also holds back when most "
            + "servers fail, because the cause is then probably a shared database or a bad deployment, and "
            + "ejecting servers would overload the rest.",
        WhenWrong = "Your function ejects the wrong servers.",
        Mistakes =
        [
            new("Your function never ejects a server. Eject one if it received at least 10 requests and at "
                + "least half of them failed.",
                _ => []),
            new("Your function returns the servers to keep. Return the ones to eject.",
                servers => [.. Names(servers).Except(Eject(servers))]),
            new("Your function uses integer division, so 15 / 20 is 0. Write 2 * s.Failures >= s.Requests "
                + "instead.",
                servers => Eject(servers, isBroken: s => s.Requests >= Enough && s.Failures / s.Requests >= 0.5)),
            new("Your function ejects servers with fewer than 10 requests. That sample is too small: a new "
                + "server could be ejected after a single error.",
                servers => Eject(servers, isBroken: IsHalf), servers => Eject(servers, isBroken: s => s.Requests > 0 && IsHalf(s))),
            new("Your function ejects outliers even when they are the majority. If more than half of all "
                + "servers are failing, the cause is probably shared, so eject none.",
                servers => Eject(servers, most: 1)),
            new("Your function ejects nothing when exactly half of the servers are outliers. Hold back only "
                + "when more than half are.",
                servers => Eject(servers, isHalfTooMany: true)),
            new("Your function requires more than half of the requests to fail. Exactly half, such as 10 of 20, "
                + "is enough.",
                servers => Eject(servers, isBroken: s => s.Requests >= Enough && 2 * s.Failures > s.Requests)),
            new("Your function requires more than 10 requests. Exactly 10 is enough.",
                servers => Eject(servers, isBroken: s => s.Requests > Enough && IsHalf(s))),
            new("Your function always ejects the worst server, even if it is healthy. Eject a server only if at "
                + "least half of its requests failed.",
                servers => [servers.MaxBy(s => s.Failures)!.Name], servers => [servers.MaxBy(s => (double)s.Failures / s.Requests)!.Name]),
            new("Your majority test counts only the servers with at least 10 requests. Count all servers, "
                + "because the lightly loaded ones can take over traffic too.",
                servers => Eject(servers, outOf: servers.Count(s => s.Requests >= Enough))),
            new("Your function returns the right servers in the wrong order. Keep the input order.")
                { OnlyWhere = Attempts.IsReordered },
        ],
    };

    private static bool IsHalf(ServerReport server) => 2 * server.Failures >= server.Requests;

    private static IEnumerable<string> Names(IEnumerable<ServerReport> servers) => servers.Select(server => server.Name);

    private static string[] Eject(
        IReadOnlyList<ServerReport> servers, Func<ServerReport, bool>? isBroken = null, double most = 0.5, bool isHalfTooMany = false, int? outOf = null)
    {
        string[] broken = [.. Names(servers.Where(isBroken ?? (server => server.Requests >= Enough && IsHalf(server))))];
        var limit = most * (outOf ?? servers.Count);
        return broken.Length > limit || (isHalfTooMany && broken.Length == limit) ? [] : broken;
    }

    private static ServerReport[] Reports(params (int Requests, int Failures)[] servers) =>
        [.. servers.Select((server, i) => new ServerReport($"{(char)('a' + i)}", server.Requests, server.Failures))];

    private static IEnumerable<IReadOnlyList<ServerReport>> Drawn()
    {
        var random = new RandomStream(801, "reports");
        for (var i = 0; i < 60; i++)
        {
            yield return Reports([.. Enumerable.Range(0, 2 + random.Next(6)).Select(_ =>
            {
                var requests = random.Next(40);
                return (requests, random.Chance(0.4) ? random.Next(requests + 1) : requests / 10);
            })]);
        }
    }
}

/// <summary>A load balancer's statistics for one server over the last 10 s.</summary>
/// <param name="Name">The server's name.</param>
/// <param name="Requests">The number of requests sent to it.</param>
/// <param name="Failures">The number of those requests that failed.</param>
public sealed record ServerReport(string Name, int Requests, int Failures);
