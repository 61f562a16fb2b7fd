using Fundamentals.Charts;
using Fundamentals.Charts.Diagrams;
using Fundamentals.Faults;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises.Attacks;

/// <summary>What the reader sees of one run: its picture, its verdict and its lesson.</summary>
internal sealed class RunReport
{
    private const int MaxTitle = 160;
    private const int MaxFailure = 300;
    private const string HowToRead = "Time runs from left to right, and each arrow is a message.";
    private const string HowToReadMap = "Each arrow is a message, and each box shows what it holds.";

    private readonly PickedRun _run;
    private readonly Simulation _sim;
    private readonly (Story? Story, string? Text) _lesson;

    /// <param name="run">The run.</param>
    /// <param name="options">The round.</param>
    /// <param name="first">The round's first picture. Everyone keeps the place that they have in it.</param>
    public RunReport(PickedRun run, AttackOptions options, Diagram? first = null)
    {
        _run = run;
        _sim = run.Trial.Simulation;
        var title = Title;
        var lessons = run.Faults.Count > 0 ? options.Lessons : [];
        _lesson = lessons.FirstOrDefault(lesson => Narration.Of(_sim.Trace, title, [lesson.Story]).Mismatch is null);
        var isUntouched = run.Faults.Count == 0 && !run.IsBroken;
        Picture = Lifelines.Of(_sim.Trace, title, options.Picture with
        {
            Order = first?.Map!.Lines ?? options.Picture.Order,
            Places = first?.MapLayout?.Places ?? options.Picture.Places,
            ShowsWholeRun = true,
            Stories = _lesson.Story is { } story ? [story] : [],
            MaxSentences = isUntouched ? 0 : options.Picture.MaxSentences,
            Verdict = isUntouched ? HowToRead : Verdict,
            MapKey = isUntouched ? HowToReadMap : null,
            IsFailure = run.IsBroken,
        });
    }

    public Diagram Picture { get; }

    /// <summary>Gets the author's lesson if this is a run that it describes, and what any crash did.</summary>
    public string Lesson => string.Join(' ', (_run.Memory?.Describe() ?? []).Append(_lesson.Text).OfType<string>());

    /// <summary>Gets what went wrong and after which faults, for a reader who sees no chips.</summary>
    public string Account => AccountOf(_run);

    /// <inheritdoc cref="Account"/>
    public static string AccountOf(PickedRun run)
    {
        var faults = run.Trial.Schedule.Faults
            .Select(scheduled => $"{FaultWords.Of(scheduled)}{(IsPermanent(scheduled) ? ", for good" : "")}.");
        return string.Join(' ', faults.Prepend(DamageOf(run.Trial)));
    }

    /// <summary>Says how the run ended, as one of the statuses in board.ts, with the sentence that goes with it.</summary>
    public (string Status, string Finding) Judge()
    {
        if (_run.Scenario.Calm.Failure is not null)
            return ("faulty", Damage);
        if (_run.IsBroken)
            return ("broken", _run.IsFromFaultSearch ? Account : ToldDamage ?? Damage);
        if (_run.Picks.Count == 0)
            return ("calm", "");
        if (_run.Picks.Exists(pick => !_run.Faults.ContainsKey(pick)))
            return ("unclear", "A fault didn't strike, because its message isn't sent in this run.");
        var unserved = _sim.Clients.Where(IsLeftWithoutAnswer).Select(DescribeWait).ToList();
        return unserved is []
            ? ("holds", "")
            : ("unclear", $"In this run, {Words.List(unserved)}, which breaks no rule.");
    }

    private int FaultCount => _run.Trial.Schedule.Faults.Count(each => each.Fault.Kind is not FaultKind.LateStart);

    private string Damage => DamageOf(_run.Trial);

    // Only the first broken rule is recorded, so a lesson's title can name the harm that follows it.
    private string? ToldDamage => _lesson.Story?.Title is { } title ? $"{title.TrimEnd('.')}." : null;

    private string? BrokenRule => BrokenRuleOf(_run.Trial);

    // Without one, the picture gives the rules' own verdict.
    private string? Verdict => (_run.IsBroken, BrokenRule) switch
    {
        (false, _) => null,
        (true, null) => Damage,
        _ when FaultCount == 0 => "A rule is broken, without any fault.",
        _ => $"A rule is broken, with {Numbers.Of(FaultCount, "fault")}.",
    };

    private string Title
    {
        get
        {
            var ending = _sim.Outcome is "" ? "no rule is broken" : _sim.Outcome;
            var outcome = _run.Faults.Count == 0 ? $"Without a fault, {ending}" : ending;
            var title = Font.Clean(BrokenRule ?? (_run.IsBroken ? "The run fails" : outcome), MaxTitle);
            var startsWithName = _sim.Trace.Names.Any(name => title.StartsWith($"{name} ", StringComparison.Ordinal));
            return startsWithName ? title : char.ToUpperInvariant(title[0]) + title[1..];
        }
    }

    // An exception ends the run before it can meet its goals, so they aren't the cause.
    private static string? BrokenRuleOf(Trial trial) =>
        trial.Error is null || trial.IsHarmed ? trial.Simulation.Violation : null;

    private static string DamageOf(Trial trial)
    {
        var thrown = trial.Error?.GetBaseException() is { } error ? $"{error.GetType().Name}: {error.Message}" : null;
        return $"{Font.Clean(BrokenRuleOf(trial) ?? thrown ?? trial.Failure!, MaxFailure).TrimEnd('.')}.";
    }

    private static string DescribeWait(Client client) =>
        client.IsFinished ? $"{client.Name}'s call fails" : $"{client.Name} is still waiting";

    private static bool IsPermanent(ScheduledFault scheduled) =>
        scheduled is { For: null, Fault: { Aim: null, Kind: not FaultKind.LateStart } };

    // A client may also catch its timeouts and give up, or keep trying until the run ends.
    private static bool IsLeftWithoutAnswer(Client client) => client.IsServed is false || !client.IsFinished;
}
