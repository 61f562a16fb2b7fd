using System.Text.RegularExpressions;

namespace Incidents.Week;

/// <summary>Plays the days of some seeds, and reports the first one that fails.</summary>
internal static partial class Search
{
    public const string SeedsSetting = "BadWeekSeeds";

    /// <param name="seeds">The setting's value, which is a seed or a range.</param>
    public static Task RunAsync(string seeds)
    {
        var ends = SeedOrRange().IsMatch(seeds) ? Array.ConvertAll(seeds.Split('-'), int.Parse) : [];
        if (ends is [] || ends[0] > ends[^1])
            Assert.Fail($"{SeedsSetting} is '{seeds}'. Set it to a seed, such as 14, or a range, such as 1-500.");
        return RunAsync(ends[0], ends[^1], tellsEveryStep: ends.Length == 1);
    }

    /// <param name="tellsEveryStep">Whether a failure has the whole story of the shrunk day.</param>
    public static Task RunAsync(int firstSeed, int lastSeed, bool tellsEveryStep = false) => Scenario.RunAll(() =>
    {
        string? firstDoubt = null;
        foreach (var seed in Enumerable.Range(firstSeed, lastSeed - firstSeed + 1))
        {
            var result = Day.Play(Planner.PlanFor(seed));
            if (result is { Finding: not null, Doubt: { } obstacle })
                return obstacle;
            if (result.Finding is not null)
                Assert.Fail(Describe(seed, result, new Shrinker(result, Day.Play).Shrink(), tellsEveryStep));
            firstDoubt ??= result.Doubt;
        }

        return firstDoubt;
    });

    private static string Describe(int seed, DayResult original, DayResult shrunk, bool tellsEveryStep)
    {
        var topic = shrunk.Finding!.Topic;
        var ticket = topic == Topic.Other ? "" : $" That harm belongs to ticket {(int)topic}.";
        var database = ShopBuild.Current.Database == "Postgres" ? " -e Database=Postgres" : "";
        return $"""
            {shrunk.Finding.Message}{ticket}

            Seed {seed}, shrunk from {original.Plan.Moves.Count} moves to {shrunk.Plan.Moves.Count}:
            {(tellsEveryStep ? shrunk.Story.TellEveryStep() : shrunk.Story.Tell(topic))}
            To repeat only this seed, and see every step:
            dotnet test --filter-class "*BadWeek" -e {SeedsSetting}={seed}{database}
            """;
    }

    [GeneratedRegex("^[0-9]{1,9}(-[0-9]{1,9})?$", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 1000)]
    private static partial Regex SeedOrRange();
}
