using Fundamentals.Charts.Diagrams;
using Fundamentals.Exercises.Repairs;
using Fundamentals.Faults;
using Fundamentals.Simulator;
using static Fundamentals.Exercises.StickySession;
using Design = (
    System.Func<Fundamentals.Simulator.Client, string, System.Collections.Generic.Dictionary<string, int>,
        System.Threading.Tasks.Task> Save,
    System.Func<Fundamentals.Simulator.Client, System.Collections.Generic.Dictionary<string, int>,
        System.Threading.Tasks.Task<string>> Load,
    System.Action<Fundamentals.Simulator.Service> Database);

namespace Fundamentals.Exercises;

/// <summary>A visit in which Ann goes on after her first reload, while replicas may miss her last save.</summary>
/// <remarks>
/// These visits are staged, because a search of them would be slow. It would also deliver her first save again after
/// her second, which is a lost write instead of a stale read.
/// </remarks>
internal sealed class LongVisit
{
    private const int QuickReloads = 120;
    private const int PauseGrowth = 4;

    // A design that polls would take too long to reach the longest pause.
    private const int EventBudget = 5_000;

    private static readonly TimeSpan LongestPause = TimeSpan.FromDays(14);
    private static readonly TimeSpan ShortestRun = 2 * Shoppers.Outage;
    private static readonly TimeSpan DuplicateDelay = 2.Seconds;
    private static readonly string[] Replicas = [Pinned, Spare];

    private readonly Simulation _sim = new(seed: 1);
    private readonly Dictionary<string, int> _cookies = [];
    private readonly Design _design;
    private readonly string[] _lagging;
    private readonly Shoppers _shoppers;
    private readonly Client _ann;
    private string? _saved;
    private string? _wrongAddress;
    private TimeSpan _savedAt;
    private TimeSpan? _waitingSince;
    private int _reloads;

    private LongVisit(Design design, string[] lagging, Func<LongVisit, Task> script)
    {
        _design = design;
        _lagging = lagging;
        _shoppers = new Shoppers(_sim) { Faults = IsCalm ? FaultSchedule.Empty : null };
        _shoppers.SetLatency(MessageTime);
        Deploy(_sim, design);
        _ann = _sim.AddUser("Ann", after: VisitStart, _ => script(this));
        _sim.Never(Vanishes, () => _wrongAddress is not null);
        _sim.Never("Ann isn't served, although nothing fails", () => IsCalm && IsStuck);
    }

    private bool IsCalm => _lagging is [];

    private bool IsStuck => _sim.Now - _waitingSince > Shoppers.Outage;

    private bool IsOverBudget => _sim.Now > ShortestRun && _sim.EventCount > EventBudget;

    /// <summary>Tries each kind of visit with each set of lagging replicas, and reports the first failure.</summary>
    public static Measurement TryAll(Design design, Action<Simulation> watch)
    {
        (string Text, Func<LongVisit, Task> Run)[] scripts =
        [
            ("Ann saves, and reloads after longer and longer pauses", visit => visit.ComeBackLater()),
            ("Ann saves one address, and then another", visit => visit.SaveTwice()),
            ("Ann saves on her laptop, on her phone and on her laptop again", visit => visit.SwitchDevices()),
            ("Ann saves, and keeps reloading", visit => visit.KeepReloading()),
            ("Ann saves twice, and then the replicas get her first address again", visit => visit.RepeatFirstCopy()),
        ];
        string[][] laggingSets = [[], Replicas, [Spare], [Pinned]];
        foreach (var script in scripts)
        {
            foreach (var lagging in laggingSets)
            {
                var visit = new LongVisit(design, lagging, script.Run).Run(watch);
                if (visit._sim.Violation is null)
                    continue;
                var replay = new LoggedRun(watch, record =>
                    new LongVisit(design, lagging, script.Run).Run(record).FindHarm());
                return visit.Report(script.Text, replay);
            }
        }

        return new();
    }

    private LongVisit Run(Action<Simulation> watch)
    {
        watch(_sim);

        // A design may wait without a timeout for a replica that never returns, which isn't a deadlock to report.
        var end = 2 * LongestPause;
        _sim.At(end, static () => { });
        _sim.RunWhile(() => _sim.Now < end && _sim.Violation is null && !_ann.IsFinished && !IsStuck && !IsOverBudget);
        return this;
    }

    private async Task ComeBackLater()
    {
        StopReplication();
        await Save(NewAddress);
        await Reload(after: _shoppers.ThinkTime);
        CrashCurrentReplica();
        for (var pause = 1.Seconds; pause <= LongestPause; pause *= PauseGrowth)
            await Reload(after: pause);
    }

    private async Task SaveTwice()
    {
        await Save(NewAddress);
        await Reload(after: 1.Seconds);
        StopReplication();
        await Save("Pine St");
        await Reload(after: _shoppers.ThinkTime);
        CrashCurrentReplica();
        await Reload(after: _shoppers.ThinkTime);
    }

    private async Task RepeatFirstCopy()
    {
        foreach (var replica in Replicas)
            _sim.Faults.Begin(Fault.DuplicateMessage(Primary, replica, DuplicateDelay));
        await Save(NewAddress);
        await Save("Pine St");
        await Reload(after: DuplicateDelay);
        StopReplication();
        CrashCurrentReplica();
        await Reload(after: _shoppers.ThinkTime);
    }

    // The phone has cookies of its own, so the laptop's don't know of every write.
    private async Task SwitchDevices()
    {
        await Save("Birch St");
        await Save("Ash St", cookies: []);
        await SaveTwice();
    }

    private async Task KeepReloading()
    {
        StopReplication();
        await Save(NewAddress);
        for (var i = 0; i < QuickReloads; i++)
            await Reload(after: _shoppers.ThinkTime);
        CrashCurrentReplica();
        await Reload(after: _shoppers.ThinkTime);
    }

    private void StopReplication()
    {
        if (!IsCalm)
            _sim.Faults.Partition([Primary, .. Replicas.Except(_lagging)], _lagging);
    }

    // This sends a design that has come to trust one replica to the other.
    private void CrashCurrentReplica()
    {
        if (Replicas.Except(_lagging).ToArray() is [var current])
            _sim.Faults.Crash(current);
    }

    private async Task Save(string address, Dictionary<string, int>? cookies = null)
    {
        _waitingSince = _sim.Now;
        await _shoppers.Insist(_ann, "Ann's save", () => _design.Save(_ann, address, cookies ?? _cookies));
        _waitingSince = null;
        _saved = address;
        _savedAt = _sim.Now;
        _reloads = 0;
    }

    private async Task Reload(TimeSpan after)
    {
        await _ann.Delay(after);
        _reloads++;
        _waitingSince = _sim.Now;
        var load = IsCalm ? _shoppers.Retry(_ann, Load) : Load();
        await ((Task)load).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _waitingSince = null;

        // These faults never end, so a design may refuse the reload.
        if (!IsCalm && !load.IsCompletedSuccessfully)
            return;
        var shown = await load;
        if (shown == _saved)
            return;
        _wrongAddress = shown ?? "nothing";
        _ann.Note($"sees {_wrongAddress}");

        Task<string> Load() => _design.Load(_ann, _cookies);
    }

    private Harm? FindHarm()
    {
        if (_wrongAddress is null)
            return null;
        var step = _sim.Trace.EventWith(_sim.Trace.Invariants!.Violation!.Step ?? 0);
        var elapsed = Words.Time(_sim.Now - _savedAt);
        return Evidence.HarmOf(
            $"Ann saved “{_saved}”, and {elapsed} later, reload {_reloads} showed “{_wrongAddress}”.",
            _sim.Trace.MarkResult(_shoppers.Served[^1], $"Ann's save of “{_saved}” succeeds"),
            step.Mark($"Ann sees “{_wrongAddress}”."));
    }

    private Measurement Report(string script, LoggedRun replay)
    {
        var verdict = $"Invariant broken: {_sim.Violation}.";
        var tried = _sim.Faults.Schedule is { Faults: not [] } faults ? $"{script}\n{FaultWords.Of(faults)}" : script;
        var got = _wrongAddress is null
            ? "a request that still hasn't succeeded after a minute"
            : $"reload {_reloads} shows {_wrongAddress}, {Words.Time(_sim.Now - _savedAt)} after that save";
        return new()
        {
            Shortfall = new(
                $"{verdict} One save and one reload are safe, but she doesn't stop there.",
                tried,
                Expected: $"every reload shows {_saved}, which she saved last",
                got),
            Diagram = FailureStory.Draw(_sim.Trace, verdict, _sim.Faults.Schedule, replay.Harm, followsVerdict: true),
            Replay = replay,
        };
    }
}
