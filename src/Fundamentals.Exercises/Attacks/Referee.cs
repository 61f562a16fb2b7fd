using Fundamentals.Charts;
using Fundamentals.Faults;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises.Attacks;

/// <summary>
/// Runs one version of a design, and looks for an attack that breaks it. Green needs two searches to fail, because
/// each misses what the other finds: <see cref="PickSearch"/> tries the menu, and <see cref="ScopedSearch"/> also
/// moves users and tries all of <see cref="Simulation.MustSurvive"/>.
/// </summary>
internal sealed class Referee
{
    private readonly AttackOptions _options;
    private readonly List<AttackedScenario> _scenarios;

    public Referee(Action<Simulation> scenario, string scenarioCode, AttackOptions options)
    {
        _options = options;
        _scenarios = [new(scenario, scenarioCode)];
        if (options.OtherScenario is { } other)
            _scenarios.Add(new(other, other.Method.Name is not ['<', ..] and var name ? name : "OtherScenario"));
        RequireSparedNames();
    }

    /// <summary>Gets the fault search's budget. The <c>verdict</c> benchmark shows what it costs in a browser.</summary>
    public long EventsPerPhase { get; init; } = 10_000;

    public Invariants? Rules => _scenarios[0].Calm.Simulation.Trace.Invariants;

    public bool FailsWithoutFaults => _scenarios.Exists(scenario => scenario.Calm.Failure is not null);

    /// <summary>Gets why rules that hold would prove nothing about this design, or null.</summary>
    public string? Doubt
    {
        get
        {
            var users = _scenarios.SelectMany(scenario => scenario.NeverServed).Distinct().ToList();
            if (users is not [])
                return $"No rule is broken, but {Numbers.List(users)} got no answer, even without a fault.";
            var hasMenu = new PickMenu(Play([]), _options).All().Any();
            return hasMenu ? null : "No rule is broken, but this design sends no message that could be attacked.";
        }
    }

    public bool LosesToFaultSearch => FailedSearches is not [];

    // The verdict and "Show me" share these runs, and one failure is enough for both.
    private List<(AttackedScenario Scenario, ScopedSearch Search)> FailedSearches => field ??=
    [
        .. _scenarios.Select(scenario => (scenario, Search: Search(scenario)))
            .Where(each => each.Search.HasFailed)
            .Take(1),
    ];

    public PickSearch NewMenuSearch() => new(Play, _options);

    /// <summary>Runs every scenario with the same picks, and returns the run that is most worth showing.</summary>
    public PickedRun Play(List<Pick> picks, RunCache? cache = null)
    {
        var runs = _scenarios.ConvertAll(scenario => new PickedRun(scenario, picks, cache));
        return runs.Find(run => run.Scenario.Calm.Failure is not null) ?? runs.Find(run => run.IsBroken) ?? runs[0];
    }

    /// <summary>Returns a run that breaks a rule, or null.</summary>
    public PickedRun? FindFailure(PickSearch menu, long budget)
    {
        // The menu goes first, because the reader can keep its faults as chips.
        if (menu.Find(budget) is { } picks)
            return Play(picks);
        return FailedSearches is [var (scenario, search)] ? new PickedRun(scenario, search.Shrink()) : null;
    }

    /// <summary>Says what was tried, after neither search has found anything.</summary>
    public string DescribePass(PickSearch menu)
    {
        var starts = RoundScope.MovesUsers(_options) ? "" : " Every user started on time.";
        return $"Its rules hold under {menu.Coverage}, and in a short fault search.{starts}";
    }

    private ScopedSearch Search(AttackedScenario scenario) =>
        scenario.Search(RoundScope.Of(scenario, _options, EventsPerPhase));

    private void RequireSparedNames()
    {
        var names = _scenarios.SelectMany(scenario => scenario.Calm.Simulation.Trace.Names).Distinct().ToList();
        var hasStarted = _scenarios.TrueForAll(scenario => scenario.Calm.Error is null);
        if (hasStarted && _options.Spared.Except(names).FirstOrDefault() is { } unknown)
            throw new InvalidOperationException($"Spared lists “{unknown}”. Use one of: {string.Join(", ", names)}.");
    }
}
