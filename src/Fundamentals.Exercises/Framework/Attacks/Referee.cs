using Fundamentals.Charts;
using Fundamentals.Controls;
using Fundamentals.Faults;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises.Attacks;

/// <summary>A verdict, and the run that breaks a rule if there is one.</summary>
internal sealed record Ruling(Verdict Verdict, PickedRun? Failure = null);

/// <summary>
/// Runs one version of a design, and judges it by its scenario's rules. Whatever the menu offers, green needs the
/// fault search to pass with every kind of fault that the round doesn't assume away.
/// </summary>
internal sealed class Referee
{
    // The `verdict` benchmark shows what these cost in a browser. The busiest scenario has the most that can go wrong,
    // while the others mostly show that an answer isn't hard-coded.
    private const long EventsPerPhaseOfBusiest = 3_600;
    private const long EventsPerPhaseOfOthers = 900;

    private readonly AttackOptions _options;
    private readonly List<AttackedScenario> _scenarios;

    public Referee(Action<Simulation> scenario, string scenarioCode, AttackOptions options)
    {
        _options = options;
        _scenarios = AttackedScenario.VariantsOf(scenario, scenarioCode);
        if (options.OtherScenario is { } other)
        {
            var code = other.Method.Name is not ['<', ..] and var name ? name : "OtherScenario";
            _scenarios.AddRange(AttackedScenario.VariantsOf(other, code));
        }

        RequireSparedNames();
    }

    public Invariants? Rules => _scenarios[0].Calm.Simulation.Trace.Invariants;

    public int ScenarioCount => _scenarios.Count;

    public bool FailsWithoutFaults => _scenarios.Exists(scenario => scenario.Calm.Failure is not null);

    /// <summary>Runs every scenario with the same picks, and returns the run that is most worth showing.</summary>
    public PickedRun Play(List<Pick> picks, RunCache? cache = null)
    {
        var runs = _scenarios.ConvertAll(scenario => new PickedRun(scenario, picks, cache));
        return runs.Find(run => run.Scenario.Calm.Failure is not null) ?? runs.Find(run => run.IsBroken) ?? runs[0];
    }

    /// <param name="menu">The clicks, which go first because the reader can keep them as chips, or null.</param>
    /// <param name="effort">The factor by which to raise the fault search's budget.</param>
    public Ruling Judge(PickSearch? menu, int effort)
    {
        if (FailsWithoutFaults)
            return Reject(Play([]));
        if (menu?.Find() is { } picks)
            return Reject(Play(picks));
        var busiest = _scenarios.MaxBy(scenario => scenario.Calm.Simulation.EventCount);
        List<ScopedSearch> searches = [];
        foreach (var scenario in _scenarios)
        {
            var permanent = JudgedFaults.Permanent(scenario.Calm.Simulation, _options);
            var budget = scenario == busiest ? EventsPerPhaseOfBusiest : EventsPerPhaseOfOthers;
            var search = scenario.Search(new SearchScope(permanent, budget), _options.Without, effort);
            if (search.HasFailed)
                return Reject(new PickedRun(scenario, search.Shrink()));
            searches.Add(search);
        }

        return new(FindDoubt(searches) is { } doubt ? new(VerdictKind.Unclear, doubt) : Pass(menu, searches));
    }

    private Ruling Reject(PickedRun failure)
    {
        var variant = failure.Scenario == _scenarios[0] ? "" : " That's in a variant of this story.";
        var verdict = new Verdict(VerdictKind.Breakable, RunReport.AccountOf(failure) + variant)
        {
            NeedsNoFault = failure.Trial.Schedule.Faults.Count == 0,
            Draw = () => new RunReport(failure, _options).Picture,
        };
        return new(verdict, failure);
    }

    private Verdict Pass(PickSearch? menu, List<ScopedSearch> searches)
    {
        var clicks = menu is null ? "" : $"under {menu.Coverage}, and ";
        var runs = searches.Sum(search => search.RunCount);
        var calmRuns = _scenarios.Select(scenario => scenario.Calm.Simulation);
        var assumptions = JudgedFaults.DescribeAssumptions(calmRuns, _options);
        var text = $"Its rules hold {clicks}in {runs:N0} runs of the fault search. {assumptions}";
        return new(VerdictKind.Unbroken, text.TrimEnd());
    }

    private string? FindDoubt(List<ScopedSearch> searches)
    {
        var users = _scenarios.SelectMany(scenario => scenario.NeverServed).Distinct().ToList();
        if (users is not [])
            return $"No rule is broken, but {Numbers.List(users)} got no answer, even without a fault.";
        if (Play([]).Messages is [])
            return "No rule is broken, but this design sends no message that could be attacked.";
        return searches.SelectMany(search => search.Doubts).FirstOrDefault() ?? _scenarios[0].FindSharedVariable();
    }

    private void RequireSparedNames()
    {
        var names = _scenarios.SelectMany(scenario => scenario.Calm.Simulation.Trace.Names).Distinct().ToList();
        var hasStarted = _scenarios.TrueForAll(scenario => scenario.Calm.Error is null);
        if (hasStarted && _options.Spared.Except(names).FirstOrDefault() is { } unknown)
            throw new InvalidOperationException($"Spared lists “{unknown}”. Use one of: {string.Join(", ", names)}.");
    }
}
