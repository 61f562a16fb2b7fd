namespace Incidents.Harness;

/// <summary>Runs a test's scenario. It gets a thread of its own, because it waits for the pool to be idle.</summary>
internal static class Scenario
{
    private const string Undecided = "NOT SOLVED YET: SQLite can't tell whether this fix is right.";
    private const string TryPostgres = "Run it on PostgreSQL to find out: dotnet test -e Database=Postgres";

    /// <param name="hasSeparateReplica">Whether the replica lags, as it does in most incidents.</param>
    public static Task Run(Action<World> scenario, bool hasSeparateReplica = true) => RunAll(
        () => RunOnce(scenario, trapAt: 0, hasSeparateReplica).Doubt);

    /// <summary>Runs the scenario once with each fault.</summary>
    public static Task ForEach(Fault[] faults, Action<World, Fault> scenario) => RunAll(() => faults
        .Select(fault => RunOnce(world => scenario(world, fault), trapAt: 0, hasSeparateReplica: true).Doubt)
        .ToList()
        .Find(doubt => doubt is not null));

    /// <summary>Sets off the scenario's mishap at the first step, then at the second, until none is left.</summary>
    public static Task ForEachStep(Action<World> scenario) => RunAll(() =>
    {
        string? firstDoubt = null;
        for (var trapAt = 1; ; trapAt++)
        {
            var (wasTrapped, doubt) = RunOnce(scenario, trapAt, hasSeparateReplica: true);
            firstDoubt ??= doubt;
            Assert.True(wasTrapped || trapAt > 1, "The shop took no step that the test could interrupt.");
            if (!wasTrapped)
                return firstDoubt;
        }
    });

    /// <summary>Runs code that creates its own worlds, and returns a reason to doubt SQLite or null.</summary>
    public static async Task RunAll(Func<string?> runs)
    {
        string? doubt = null;
        try
        {
            doubt = await Task.Factory.StartNew(
                runs, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);
        }
        catch (Xunit.Sdk.FailException failure)
        {
            // The harness's stack trace would only bury the story.
            Assert.Fail(failure.Message);
        }

        Assert.SkipWhen(doubt is not null, $"{Undecided} {doubt} {TryPostgres}");
    }

    private static (bool WasTrapped, string? Doubt) RunOnce(Action<World> scenario, int trapAt, bool hasSeparateReplica)
    {
        using var world = new World(trapAt, hasSeparateReplica);
        try
        {
            scenario(world);
        }
        catch (Xunit.Sdk.FailException failure) when (world.Database.Obstacle is { } obstacle)
        {
            Assert.Skip($"{Undecided} {obstacle} {TryPostgres}{Environment.NewLine}{Environment.NewLine}{failure.Message}");
        }

        return (world.Steps.Trapped is not null, world.Doubt);
    }
}
