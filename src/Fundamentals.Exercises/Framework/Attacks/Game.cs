using System.Text.Json.Nodes;
using Fundamentals.Charts;
using Fundamentals.Controls;
using Fundamentals.Faults;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises.Attacks;

/// <summary>Answers each click on one version of a design with a picture, and with a <c>Board</c> of board.ts.</summary>
internal sealed class Game
{
    private const string TooLarge =
        "This run has too many users and nodes to draw. Leave some out, or let FaultSearch.Run attack it.";

    private readonly AttackOptions _options;
    private readonly Referee _referee;
    private readonly RunReport _calm;
    private readonly bool _isTooLarge;
    private (object Picture, string Advice)? _still;

    public Game(Action<Simulation> scenario, string scenarioCode, AttackOptions options)
    {
        _options = options;
        _referee = new Referee(scenario, scenarioCode, options);
        _calm = new RunReport(_referee.Play([]), options);
        _isTooLarge = !_calm.Picture.Map!.HasEveryLine;
    }

    /// <summary>Gets or sets the factor by which a verdict raises the fault search's budget.</summary>
    public int Effort { get; set; } = 1;

    private bool CanPlay => !_isTooLarge && !_referee.FailsWithoutFaults;

    private string Goal => _options.Goal ?? DescribeRules(_referee.Rules);

    public Diagram Show(ControlPanel ui, AttackInput clicks)
    {
        var picks = Pick.Parse(_options.OneFaultAtATime ? clicks.Picks.TakeLast(1) : clicks.Picks);
        var answer = CanPlay && clicks.WantsAnswer ? Rule(PickSearch.ThoroughBudget) : null;
        var found = answer?.Failure;
        var run = found ?? _referee.Play(_isTooLarge ? [] : picks);
        var isUntouched = found is null && run.Picks is [];
        var report = isUntouched ? _calm : Report(run);
        var verdict = report.Judge();
        if (answer is not null && !run.IsBroken)
            verdict = (answer.Verdict.Kind is VerdictKind.Unbroken ? "unbroken" : "unclear", answer.Verdict.Text);
        else if (_isTooLarge && !run.IsBroken)
            verdict = ("unclear", TooLarge);
        if (run.Trial.Printed.Summarize() is { } printed)
            Console.WriteLine(printed);
        var board = new Board(run, report.Picture, _options);
        var json = new JsonObject
        {
            ["goal"] = Goal,
            ["status"] = verdict.Status,
            ["finding"] = verdict.Finding,
            ["isFromSearch"] = found is not null,
            ["lesson"] = report.Lesson,
            ["chips"] = new Chips(run).ToJson(),

            // A click would silently drop the fault search's faults, because they aren't picks.
            ["spots"] = CanPlay && !run.IsFromFaultSearch ? board.Spots() : [],
            ["code"] = CodeOf(run),
        };
        ui.Attack = new([.. run.Picks.Select(pick => pick.Token)]) { Board = json };
        if (isUntouched)
            ui.DrawStill = () => _still ??= DrawStill(run);
        return report.Picture;
    }

    /// <summary>Tries the menu and the fault search against the design, quickly enough to follow every edit.</summary>
    public Verdict Judge() => _isTooLarge ? new(VerdictKind.Unclear, TooLarge) : Rule(PickSearch.QuickBudget).Verdict;

    private static string DescribeRules(Invariants? rules)
    {
        string[] ways =
        [
            .. rules?.Harms ?? [],
            .. (rules?.Goals ?? []).Select(goal => $"“{goal}” is false at the end"),
        ];
        return ways is [] ? "Break it." : $"Find a run in which {string.Join(", or ", ways)}.";
    }

    private static string CodeOf(PickedRun run) =>
        new ReplayCode(run.Scenario.Code, run.Trial.Seed, run.Trial.Schedule)
            .ToCell(runsOnUntil: run.HasRunOn ? run.Trial.Simulation.Now : null);

    // Each click strikes every scenario.
    private Ruling Rule(long menuBudget) =>
        _referee.Judge(new PickSearch(_referee.Play, _options, menuBudget * _referee.ScenarioCount), Effort);

    private RunReport Report(PickedRun run) => new(run, _options, _calm.Picture);

    private (object Picture, string Advice) DrawStill(PickedRun calm)
    {
        const string NoClicks = "To click this picture, use the book or the course's extension for VS Code.";
        var ruling = CanPlay ? Rule(PickSearch.QuickBudget) : null;
        if (ruling?.Failure is not { } failure)
        {
            var verdict = ruling is null ? "" : $"{ruling.Verdict.Text} ";
            return (_calm.Picture, $"{NoClicks} {verdict}To try more, run:\nFaultSearch.Run({calm.Scenario.Code})");
        }

        var report = Report(failure);
        var explanation = failure.IsFromFaultSearch ? report.Account : report.Lesson;
        var lesson = explanation is "" ? "" : $"{explanation}\n";
        return (report.Picture, $"{lesson}{NoClicks} Or paste this into a cell, and change its fault:\n{CodeOf(failure)}");
    }
}
