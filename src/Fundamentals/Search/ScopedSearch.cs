namespace Fundamentals.Faults;

/// <summary>The aimed phases of <see cref="FaultSearch"/> within a scope, without its reports.</summary>
internal sealed class ScopedSearch
{
    private readonly SearchRuns _runs;
    private AimedSearch? _search;

    /// <summary>Runs the search.</summary>
    /// <param name="scenario">It has passed <see cref="CalmRun.Check"/>.</param>
    /// <param name="calm">Its run without faults.</param>
    /// <param name="scope">Its permanent faults and budget.</param>
    /// <param name="without">The kinds of fault to leave out.</param>
    /// <param name="effort">The factor by which every budget grows.</param>
    public ScopedSearch(
        Func<Simulation, string?> scenario, Simulation calm, SearchScope scope, IReadOnlyList<FaultKind> without,
        int effort)
    {
        var options = SearchOptions.Quick with { Without = without, Scope = scope };
        _runs = new SearchRuns(new ScenarioRunner(scenario, CancellationToken.None), options, new SearchStatus());
        Quietly(() =>
        {
            _search = new AimedSearch(_runs, calm, seeds: effort * AimedSearch.UsualSeedsFor(calm));
            _search.Run();
        });
    }

    public bool HasFailed => _runs.Tally.Failed is not null;

    public int RunCount => _runs.Tally.Count;

    /// <summary>Gets the reasons to think that a pass has left a rule or some code untried.</summary>
    public IEnumerable<string> Doubts =>
        _search!.Starts.Doubts.Concat(_runs.Tally.Coverage.Doubts).Append(_runs.Hangs?.Doubt).OfType<string>();

    /// <summary>Returns the failing run, with only the faults that it needs.</summary>
    public Trial Shrink()
    {
        var shrunk = _runs.Tally.Failed!;
        Quietly(() => shrunk = new FailureShrinker(_runs, shrunk).ShrinkAimed());
        return shrunk;
    }

    private static void Quietly(Action work)
    {
        try
        {
            using (ConsoleTap.Silence())
                work();
        }
        finally
        {
            SearchStatus.Clear();
        }
    }
}
