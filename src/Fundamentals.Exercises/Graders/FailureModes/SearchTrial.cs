using Fundamentals.Faults;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises;

/// <summary>A load and a trigger that the search page has to get through.</summary>
/// <param name="Name">The trigger's label in a chart.</param>
/// <param name="Trigger">What happens, as a clause.</param>
/// <param name="Load">The usual customers per second.</param>
/// <param name="Length">How long the trigger lasts.</param>
/// <param name="RequiredPercent">The share of the run's customers that must be served.</param>
internal sealed record SearchTrial(string Name, string Trigger, int Load, TimeSpan Length, int RequiredPercent)
{
    public static readonly TimeSpan Start = 4.Seconds;

    public static readonly SearchTrial[] All =
    [
        new("database stalls", "the database stalls for 8 s", Load: 14, 8.Seconds, RequiredPercent: 55)
        {
            IsStall = true,
        },
        new("database down", "the database crashes for 3 s", Load: 16, 3.Seconds, RequiredPercent: 70)
        {
            Faults = [Fault.Crash(SearchDatabase.Name)],
        },
        new("database refuses", "the database refuses connections for 3 s", Load: 16, 3.Seconds, RequiredPercent: 70)
        {
            Faults = [Fault.Crash(SearchDatabase.Name), Fault.Refuse(SearchDatabase.Name)],
        },
        new("crowd", "200 more come within 10 s", Load: 14, 10.Seconds, RequiredPercent: 70) { ExtraCustomers = 200 },
        new("burst", "16 more come at once", Load: 5, 50.Milliseconds, RequiredPercent: 100) { ExtraCustomers = 16 },
    ];

    public IReadOnlyList<Fault> Faults { get; init; } = [];

    /// <summary>Gets whether queries wait out the trigger. Unlike a paused node, the database counts them.</summary>
    public bool IsStall { get; init; }

    public int ExtraCustomers { get; init; }

    public TimeSpan End => Start + Length;

    public TimeSpan StallLeftAt(TimeSpan now) => IsStall && now >= Start && now < End ? End - now : TimeSpan.Zero;

    public override string ToString() => $"{Load} customers/s, and {Trigger}";
}
