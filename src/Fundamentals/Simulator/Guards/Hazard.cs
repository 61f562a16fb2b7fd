namespace Fundamentals.Simulator;

/// <summary>An API that gives wrong or unrepeatable results in simulated code, and its replacement.</summary>
internal sealed record Hazard(string Api, string Problem, string Replacement)
{
    private const string OnWallClock = "runs on the wall clock, not on virtual time, so the results may be wrong";
    private const string IgnoresSeed = "ignores the simulation's seed, so the run cannot be replayed";

    public static readonly Hazard TokenTimeout =
        WallClock("a CancellationTokenSource timeout", "new CancellationTokenSource(timeout, sim)");

    public bool IsWallClock => Problem == OnWallClock;

    public static Hazard WallClock(string api, string replacement) => new(api, OnWallClock, replacement);

    public static Hazard Unseeded(string api, string replacement) => new(api, IgnoresSeed, replacement);

    /// <summary>Describes code that no probe can see into.</summary>
    public static Hazard Unchecked(string api, string replacement) =>
        new(api, "could not be checked, so the run may depend on the wall clock or unseeded randomness", replacement);

    public string Describe(string location) => $"{location}: {Api} {Problem}. In a simulation, use {Replacement}.";
}
