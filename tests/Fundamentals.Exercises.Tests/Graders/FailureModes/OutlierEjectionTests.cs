namespace Fundamentals.Exercises.Tests.FailureModes;

public sealed class OutlierEjectionTests() : AnswerTests<Func<IReadOnlyList<ServerReport>, IEnumerable<string>>>(Chapter08.OutlierEjection, cases: 70)
{
    protected override Answers RightAnswers =>
    [
        servers => Broken(servers) is var broken && 2 * broken.Count > servers.Count ? [] : broken,
        servers =>
        {
            var broken = new List<string>();
            foreach (var server in servers)
            {
                if (server.Requests >= 10 && (double)server.Failures / server.Requests >= 0.5)
                    broken.Add(server.Name);
            }

            return broken.Count <= servers.Count / 2.0 ? broken : new List<string>();
        },
    ];

    protected override Replies WrongAnswers =>
    [
        ("never ejects a server", _ => []),
        ("the servers to keep", servers => servers.Select(s => s.Name).Except(RightAnswers[0](servers))),
        ("15 / 20 is 0", servers => Calm(servers, [.. servers.Where(s => s.Requests >= 10 && s.Failures / s.Requests >= 0.5).Select(s => s.Name)])),
        ("fewer than 10 requests", servers => Calm(servers, [.. servers.Where(s => 2 * s.Failures >= s.Requests).Select(s => s.Name)])),
        ("fewer than 10 requests", servers => Calm(servers, [.. servers.Where(s => (double)s.Failures / s.Requests >= 0.5).Select(s => s.Name)])),
        ("even when they are the majority", Broken),
        ("when exactly half of the servers are outliers", servers => Broken(servers) is var broken && 2 * broken.Count >= servers.Count ? [] : broken),
        ("when exactly half of the servers are outliers", servers => Broken(servers) is var broken && broken.Count >= servers.Count / 2.0 ? [] : broken),
        ("more than half of the requests", servers => Calm(servers, [.. servers.Where(s => s.Requests >= 10 && 2 * s.Failures > s.Requests).Select(s => s.Name)])),
        ("more than 10 requests", servers => Calm(servers, [.. servers.Where(s => s.Requests > 10 && 2 * s.Failures >= s.Requests).Select(s => s.Name)])),
        ("always ejects the worst server", servers => [servers.MaxBy(s => s.Failures)!.Name]),
        ("Count all servers", servers => Broken(servers) is var broken && 2 * broken.Count > servers.Count(s => s.Requests >= 10) ? [] : broken),
        ("in the wrong order", servers => RightAnswers[0](servers).Reverse()),
        ("Your function ejects the wrong servers.\n  tried:    [a: 0 of 20 failed, b: 15 of 20 failed, c: 1 of 20 failed]\n  expected: [\"b\"]\n  got:      [\"b\", \"c\"]", servers => servers.Where(s => s.Failures > 0).Select(s => s.Name)),
    ];

    private static List<string> Broken(IReadOnlyList<ServerReport> servers) =>
        [.. servers.Where(s => s.Requests >= 10 && 2 * s.Failures >= s.Requests).Select(s => s.Name)];

    private static List<string> Calm(IReadOnlyList<ServerReport> servers, List<string> broken) => 2 * broken.Count > servers.Count ? [] : broken;
}
