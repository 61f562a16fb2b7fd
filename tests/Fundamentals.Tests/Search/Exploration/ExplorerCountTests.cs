using System.Collections.Immutable;
using Fundamentals.Simulator;

namespace Fundamentals.Tests.Simulator.Exploration;

public sealed class ExplorerCountTests
{
    [Theory]
    [InlineData(0, 1)]
    [InlineData(1, 1)]
    [InlineData(4, 24)]
    [InlineData(6, 720)]
    public void Explore_MessagesToOneNode_FindsEachPermutationOnce(int messages, int factorial)
    {
        var result = ExploreBothWays(Burst(messages), new());

        Assert.Equal(factorial, result.Schedules);
        Assert.Equal(factorial, result.Outcomes.Count);
    }

    [Fact]
    public void Explore_ClientsWithOrderedRequests_CountsTheMultinomial() =>
        Assert.Equal(5040 / (2 * 2 * 6), ExploreBothWays(Chains(2, 2, 3), new()).Schedules);

    [Fact]
    public void Explore_Merging_CountsSchedulesThatItNeverRuns()
    {
        var result = Explorer.Explore(Chains(8, 8, 8), new() { MergeEquivalentPrefixes = true });

        Assert.Equal(9_465_511_770, result.Schedules); // 24! / (8!)^3
        Assert.Equal(9 * 9 * 9, result.States);
    }

    [Fact]
    public void Explore_MoreSchedulesThanALongHolds_SaysAtLeast()
    {
        var result = Explorer.Explore(Chains(40, 40), new() { MergeEquivalentPrefixes = true });

        Assert.Equal(long.MaxValue, result.Schedules);
        Assert.StartsWith("Complete search: at least 9,223,", result.ToString(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(1, 1 + 4)]
    [InlineData(2, 1 + 4 + 6)]
    [InlineData(9, 16)]
    public void Explore_Losses_CountsSubsetsByBinomials(int losses, int subsets)
    {
        Assert.Equal(subsets * 24, ExploreBothWays(Burst(4), new() { MaxLosses = losses }).Schedules);
        Assert.Equal(subsets, ExploreBothWays(Burst(4), new() { MaxLosses = losses, InOrder = true }).Outcomes.Count);
    }

    [Fact]
    public void Explore_OneDuplicate_AddsTheOrdersOfEachMultiset() =>
        Assert.Equal(6 + (3 * 24 / 2), ExploreBothWays(Burst(3), new() { MaxDuplicates = 1 }).Schedules);

    [Fact]
    public void Explore_InOrderWithADuplicate_LetsOnlyTheCopyArriveLate() => Assert.Equal(
        ["12", "112", "121", "122"],
        ExploreBothWays(Burst(2), new() { MaxDuplicates = 1, InOrder = true }).Outcomes.Keys.OrderBy(log => log.Length));

    [Theory]
    [InlineData(0, 0)]
    [InlineData(2, 0)]
    [InlineData(0, 2)]
    [InlineData(1, 1)]
    public void Explore_EchoWithLossesAndCrashes_AgreesWithAnIndependentEnumerator(int losses, int crashes)
    {
        var expected = EnumerateEcho(["1", "2", "3"], "", isUp: true, losses, crashes).CountBy(log => log);

        var result = ExploreBothWays(
            world =>
            {
                var caller = world.AddNode("a", () => new Scripted(node => node.SendTo("b", 1, 2, 3)));
                world.AddNode("b", () => new Scripted(receive: (node, message) => node.SendTo("a", message.Body)));
                world.Outcome(() => string.Concat(caller.Log));
            },
            new() { MaxLosses = losses, MaxCrashes = crashes, CrashableNodes = ["b"] });

        Assert.Equal(
            expected.OrderBy(pair => pair.Key, StringComparer.Ordinal).Select(pair => (pair.Key, (long)pair.Value)),
            result.Outcomes.Select(pair => (pair.Key, pair.Value)));
    }

    [Fact]
    public void Explore_ArbitraryProtocols_GivesTheSameAnswersWithMerging()
    {
        var failing = 0;
        for (var seed = 0; seed < 48; seed++)
        {
            var options = new ExplorationOptions
            {
                MaxLosses = seed % 2,
                MaxDuplicates = seed / 2 % 2,
                MaxEarlyTimeouts = seed / 4 % 2,
                MaxCrashes = seed % 5 == 0 ? 0 : 1,
                AfterCrash = (AfterCrash)(seed % 3),
                InOrder = seed % 7 == 0,
            };
            failing += ExploreBothWays(Arbitrary.Setup((ulong)seed), options).Failure is null ? 0 : 1;
        }

        Assert.InRange(failing, 24, 47);
    }

    [Fact]
    public void Explore_RepliesFromTwoNodes_ListsThemInTheOrderOfTheRequests()
    {
        var result = ExploreBothWays(
            world =>
            {
                foreach (var name in new[] { "a", "b" })
                {
                    world.AddNode(name, () => new Scripted(
                        receive: (node, request) => node.SetTimer(1, "work", () => node.Host.Reply(request, name))));
                }

                world.Send("ann", "b", "first");
                world.Send("ann", "a", "second");
                world.Outcome(() => string.Concat(world.Replies("ann")));
            },
            new());

        Assert.Equal([new("ba", 3)], result.Outcomes);
    }

    private static ExplorationResult ExploreBothWays(Action<ExplorationWorld> setup, ExplorationOptions options)
    {
        var plain = Explorer.Explore(setup, options);
        var merged = Explorer.Explore(setup, options with { MergeEquivalentPrefixes = true });

        Assert.True(plain.IsComplete && merged.IsComplete);
        Assert.Equal(
            (plain.Schedules, plain.FailingSchedules, plain.Failure?.Steps.Count),
            (merged.Schedules, merged.FailingSchedules, merged.Failure?.Steps.Count));
        Assert.Equal(plain.Outcomes, merged.Outcomes);
        return plain;
    }

    private static Action<ExplorationWorld> Burst(int messages) => world =>
    {
        world.AddNode("a", () => new Scripted(node => node.SendTo("b", [.. Enumerable.Range(1, messages)])));
        var receiver = world.AddNode("b", () => new Scripted());
        world.Outcome(() => string.Concat(receiver.Log));
    };

    private static Action<ExplorationWorld> Chains(params int[] lengths) => world =>
    {
        for (var chain = 0; chain < lengths.Length; chain++)
        {
            world.AddNode($"node {chain}", () => new Scripted());
            for (var i = 0; i < lengths[chain]; i++)
                world.Send($"client {chain}", $"node {chain}", i);
        }
    };

    /// <summary>Yields the caller's log for every schedule, from immutable states. "2" is a request and "-2" its echo.</summary>
    private static IEnumerable<string> EnumerateEcho(
        ImmutableList<string> inFlight, string log, bool isUp, int losses, int crashes)
    {
        IEnumerable<string> logs = inFlight.IsEmpty && isUp ? [log] : [];
        foreach (var message in inFlight)
        {
            var rest = inFlight.Remove(message);
            logs = logs.Concat(message[0] == '-'
                ? EnumerateEcho(rest, log + message[1..], isUp, losses, crashes)
                : EnumerateEcho(isUp ? rest.Add("-" + message) : rest, log, isUp, losses, crashes));
            if (losses > 0)
                logs = logs.Concat(EnumerateEcho(rest, log, isUp, losses - 1, crashes));
        }

        return !isUp || crashes > 0
            ? logs.Concat(EnumerateEcho(inFlight, log, !isUp, losses, isUp ? crashes - 1 : crashes))
            : logs;
    }
}
