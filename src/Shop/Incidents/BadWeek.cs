using Incidents.Week;

namespace Incidents;

/// <summary>The last ticket: generated days whose faults overlap and last, each followed by the same audit.</summary>
public sealed partial class BadWeek
{
    private const string OtherTickets = "the other twelve tickets";
    private const int SeedsPerDay = 25;

    private static readonly string[] Days =
        ["Monday", "Tuesday", "Wednesday", "Thursday", "Friday", "Saturday", "Sunday"];

    /// <summary>Gets the parts of the week. Each counts as a test, so the test runner shows the progress.</summary>
    public static TheoryData<string> Parts =>
        Environment.GetEnvironmentVariable(Search.SeedsSetting) is [_, ..] seeds ? [seeds] : [OtherTickets, .. Days];

    internal static int LastSeed => Days.Length * SeedsPerDay;

    [StepwiseTheory]
    [MemberData(nameof(Parts))]
    public Task The_shop_gets_through(string part)
    {
        if (part == OtherTickets)
            return Gate.RequireOtherTicketsAsync();

        var day = Array.IndexOf(Days, part);
        return day >= 0
            ? Search.RunAsync(firstSeed: day * SeedsPerDay + 1, lastSeed: (day + 1) * SeedsPerDay)
            : Search.RunAsync(seeds: part);
    }
}
