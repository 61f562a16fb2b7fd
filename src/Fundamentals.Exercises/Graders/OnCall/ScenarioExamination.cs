using Fundamentals.Charts.Diagrams;
using Fundamentals.Exercises.Repairs;
using Fundamentals.Faults;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises;

/// <summary>One check of one scenario, whose search must pass the sound shops and fail the broken ones.</summary>
internal sealed class ScenarioExamination(ScenarioExercise exercise, Action<Simulation, IReadOnlyList<string>> scenario)
{
    // Six searches have to fit in the time of one repair's check, so they get few seeds and kinds of fault.
    private const int Seeds = 5;

    // For the first run, so that a user who calls nonstop is stopped early however long the scenario is.
    private const int MaxCalmEvents = 100_000;

    // A duplicated request would do a retrying user's work.
    private static readonly FaultKind[] Tried = [FaultKind.LateStart, FaultKind.Loss, FaultKind.Delay, FaultKind.Error];
    private static readonly FaultKind[] LeftOut = [.. Enum.GetValues<FaultKind>().Except(Tried)];

    // A broken version is meant to fail, so surviving isn't what the reader hopes for.
    private readonly SearchStatus _status = new(verb: "Tried");

    private readonly List<string> _soundDoubts = [];
    private PrintedText _printed = new();
    private Simulation? _current;
    private long _runs;
    private string? _realTimerAdvice;

    /// <summary>Gets a number that changes with every event.</summary>
    public long Progress => (_runs << 32) + (_current?.EventCount ?? 0);

    public CheckResult Judge()
    {
        using var console = ConsoleTap.Divert(text => _printed.Add(text));
        try
        {
            return JudgeAllVersions();
        }
        catch (EndlessRunException endless)
        {
            return endless.Explain(exercise.Wrong(""), Watch);
        }
        finally
        {
            SearchStatus.Clear();
        }
    }

    private CheckResult JudgeAllVersions()
    {
        var variables = new SharedVariables(scenario);
        var calm = new Simulation(seed: 1, new() { EventBudget = MaxCalmEvents });
        Play(SignedCopyShop.ShipsLater, calm);

        // The sound versions come first, because a scenario that fails on everything has caught nothing.
        var result = RejectShared(variables.Changed)
            ?? RejectIncomplete(calm)
            ?? JudgeSoundVersions()
            ?? JudgeBrokenVersions();
        return result with { Printed = _printed.Summarize() };
    }

    // A sound version may meet a goal at every moment. The broken versions show whether the rules can fail.
    private static bool IsAboutConstantGoal(string doubt) =>
        doubt.Contains("was never seen to be false", StringComparison.Ordinal);

    // The check chooses the faults, so neither the search's coverage nor advice on narrowing it helps the learner.
    private static string Summarize(FaultSearch search)
    {
        var lines = search.Failure is null
            ? search.Doubts.Select(doubt => $"Doubt: {doubt}").Concat(search.EndingLines)
            : $"{search}".Split('\n');
        return string.Join('\n', lines.Select(WithoutAssumptions).Where(line => line != ""));
    }

    private static string WithoutAssumptions(string line)
    {
        var advice = line.IndexOf("sim.Assume", StringComparison.Ordinal);
        return advice < 0 ? line : line[..(line.LastIndexOf(". ", advice, StringComparison.Ordinal) + 1)];
    }

    private CheckResult? RejectShared(string? variable) => variable is null ? null : exercise.Wrong(
        $"Move “{variable}” into the scenario. Out there, it keeps what earlier runs put in it.");

    private CheckResult? RejectIncomplete(Simulation calm)
    {
        if (calm.Clients.Count == 0)
            return exercise.Wrong("Your scenario has no user. Add one with sim.AddUser.");
        if (calm.EventCount == 0)
            return exercise.Wrong("Your scenario never runs the simulation. End it with sim.RunFor.");
        ModelChecks.RequireClientsInside(calm);
        if (calm.Trace.Invariants is { IsHarmed: true, Violation: { Step: null, At.Ticks: 0 } rule })
        {
            return exercise.Wrong($"“{rule.What}” is true before anything has happened. Give sim.Never the harm "
                + "instead of the guarantee, so that its condition is false while all is well.");
        }

        // The search would doubt this too, but only after a thousand runs of a user who may be calling nonstop.
        var unfinished = calm.Clients.FirstOrDefault(user => !user.IsFinished);
        return unfinished is null ? null : exercise.Wrong(
            $"{unfinished.Name} hasn't finished when the run ends, even without faults. "
            + "Make RunFor longer, or let the script end.");
    }

    private CheckResult? JudgeSoundVersions()
    {
        foreach (var version in SignedCopyShop.Sound)
        {
            var search = Search(version);
            if (_realTimerAdvice is { } advice)
                return exercise.CannotSimulate(advice);
            if (search.Failure is not null)
                return ReportFalseAlarm(version, search);
            if (!search.Doubts.All(IsAboutConstantGoal))
                return Report("The search doubts its pass of a sound version", version, search);
            _soundDoubts.AddRange(search.Doubts);
        }

        return null;
    }

    private CheckResult JudgeBrokenVersions()
    {
        List<string> catches = [];
        foreach (var version in SignedCopyShop.Broken)
        {
            var search = Search(version);
            if (search.Failure is null)
                return Report("Your scenario passes the sound versions, but misses a broken one", version, search);
            catches.Add($"A version that {version.Description}:\n  {search.Failure}");
        }

        return Pass(catches);
    }

    private CheckResult Pass(List<string> catches)
    {
        var verdict = $"Your scenario passes both sound versions, and catches all {catches.Count} planted bugs.";

        // A goal that was false in either version has settled the other's doubt.
        var doubts = _soundDoubts.CountBy(doubt => doubt)
            .Where(doubt => doubt.Value == SignedCopyShop.Sound.Count)
            .Select(doubt => $" On the sound versions, the search has a doubt: {doubt.Key}");
        return new(exercise.Id, exercise.Title, CheckStatus.Solved, verdict + string.Concat(doubts))
        {
            Got = string.Join('\n', catches),
        };
    }

    private CheckResult ReportFalseAlarm(SignedCopyShop version, FaultSearch search) =>
        Report("False alarm: your scenario fails a sound version", version, search) with
        {
            Log = RunLog.Of(search).View(marks: []),
            Diagram = FailureStory.Draw(search.Trace, search.Failure!, search.Schedule, followsVerdict: true),
        };

    private CheckResult Report(string verdict, SignedCopyShop version, FaultSearch search) =>
        exercise.Wrong($"{verdict}, which {version.Description}.") with { Got = Summarize(search) };

    private FaultSearch Search(SignedCopyShop version)
    {
        _printed = new PrintedText();
        var options = new SearchOptions { Without = LeftOut, RecordsHandlers = false, FindsWeakSpots = false };
        return FaultSearch.RunInCheck(sim => Play(version, sim), _status, Seeds, options);
    }

    private void Play(SignedCopyShop version, Simulation sim)
    {
        Watch(sim);
        try
        {
            scenario(sim, version.AddTo(sim));
        }
        catch (EndlessRunException endless)
        {
            endless.Repeat = record =>
            {
                var replay = ScenarioRunner.Create(sim.Seed, sim.Faults.Schedule);
                record(replay);
                scenario(replay, version.AddTo(replay));
            };
            throw;
        }
    }

    private void Watch(Simulation sim)
    {
        EndlessRunException.Guard(sim);
        if (_current?.Guard.RealTimers is [var advice, ..])
            _realTimerAdvice ??= advice;
        _current = sim;
        _runs++;
    }
}
