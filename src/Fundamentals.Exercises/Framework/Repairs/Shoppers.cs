using Fundamentals.Charts.Diagrams;
using Fundamentals.Faults;
using Fundamentals.Histories;
using Fundamentals.Networking;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises.Repairs;

/// <summary>The people in one run of a design. They try again until they're served, and it records their waits.</summary>
internal sealed class Shoppers(Simulation sim)
{
    /// <summary>The rule that every repair has.</summary>
    public const string ServiceRule = "every customer is served";

    /// <summary>Outlasts any timeout or number of retries that a reader is likely to choose.</summary>
    public static readonly TimeSpan Outage = 1.Minutes;

    /// <summary>The time that the statements give a design after the last fault or new request.</summary>
    public static readonly TimeSpan RecoveryTime = 3.Minutes;

    /// <summary>Outlasts an expiry or a cleanup job of up to an hour.</summary>
    private static readonly TimeSpan LongAftermath = 61.Minutes;

    private readonly List<(Func<bool> IsTrue, CancellationTokenSource Wake)> _sleepers = [];
    private readonly List<(string Rule, Func<Harm> Find)> _harms = [];
    private TimeSpan _lastRequestAt;

    public Simulation Simulation => sim;

    /// <summary>Gets whether this run plays the text's story. Other seeds vary who comes, and when.</summary>
    public bool IsStory => sim.Seed <= 1;

    /// <summary>Gets the run's faults, or null if the search chooses them.</summary>
    public FaultSchedule? Faults { get; init; }

    /// <summary>Gets whether the run goes on long after its customers have left, so that late timers fire.</summary>
    public bool IsLong { get; init; }

    /// <summary>Gets when the design must have finished its work, unless another fault or request comes.</summary>
    public TimeSpan Deadline => TimeScale.Max(sim.Effects.CalmSince, _lastRequestAt) + RecoveryTime;

    public bool HasFaults => Faults is not { Faults: [] };

    /// <summary>Gets or sets what sums up the run for the learner. Default: the clients' results.</summary>
    public Func<string> Outcome { get; set; } = () => sim.Outcome;

    /// <summary>Gets or sets what describes an unserved customer better than the default does.</summary>
    public Func<Harm?>? FindUnserved { get; set; }

    /// <summary>Gets or sets what asks for another Show, if a broken rule may only have misread the design's.</summary>
    public Func<string?>? FindUnreadableShow { get; set; }

    /// <summary>Gets the recorder of changes. It's off during the search, since a failing run is replayed.</summary>
    public Changes Changes => field ??= new(sim.Trace, isOn: Faults is not null);

    public RandomStream Random => field ??= sim.Random("customers");

    /// <summary>Gets the time between two things that a customer does.</summary>
    public TimeSpan ThinkTime { get; init; } = 100.Milliseconds;

    /// <summary>Gets how long it may take until every delayed or duplicated message has arrived.</summary>
    public TimeSpan LongestDelay => sim.Faults.Schedule.Faults
        .Where(each => each.Fault.Kind is FaultKind.Delay or FaultKind.Duplicate)
        .Select(each => each.Fault.Delay)
        .DefaultIfEmpty()
        .Max();

    public List<ShopperWait> Waits { get; } = [];

    /// <summary>Gets the requests that were served, in the order in which they ended.</summary>
    public List<ShopperWait> Served { get; } = [];

    /// <summary>Adds a rule about what must never happen, with what finds the damage once it has.</summary>
    public void Never(string what, Func<bool> happens, Func<Harm> findHarm)
    {
        sim.Never(what, happens);
        _harms.Add((what, findHarm));
    }

    /// <summary>Adds a rule about the end of the run, with what finds the damage if it's false then.</summary>
    public void Eventually(string what, Func<bool> isTrue, Func<Harm> findHarm)
    {
        sim.Eventually(what, isTrue);
        _harms.Add(($"“{what}”", findHarm));
    }

    /// <summary>Finds the damage in a failed run with given <see cref="Faults"/>, or null if it sees none.</summary>
    public Harm? FindHarm()
    {
        if (sim.Violation is not { } violation)
            return null;
        var find = _harms.Find(harm => violation.StartsWith(harm.Rule, StringComparison.Ordinal)).Find;
        if (find is not null)
            return find();
        return AreServed() ? null : FindUnserved?.Invoke() ?? WaitEvidence.FindUnserved(this);
    }

    /// <summary>Gives every message the same latency in the story, and a random one around that otherwise.</summary>
    public void SetLatency(TimeSpan usual) =>
        sim.Network.Options = new() { Latency = IsStory ? usual : Latency.Uniform(usual / 2, usual * 1.5) };

    /// <summary>Repeats a request after each timeout or error, as a customer does who clicks again.</summary>
    public async Task<T> Retry<T>(Client client, Func<Task<T>> request, ShopperWait? wait = null)
    {
        _lastRequestAt = sim.Now;
        for (var backoff = 100.Milliseconds; ; backoff *= backoff < 5.Seconds ? 2 : 1)
        {
            // Throwing is slow, and a search fails thousands of requests.
            var attempt = request();
            await ((Task)attempt).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            var error = AwaitChain.TakeException(attempt);
            wait?.EndAttempt(sim, error);
            if (!IsWorthRetrying(error))
                return await attempt;
            await client.Delay(backoff);
        }
    }

    /// <summary>Retries a request until it's served, and records how long that took.</summary>
    public async Task<T> Insist<T>(Client client, string what, Func<Task<T>> request)
    {
        var wait = Begin(client, what);
        var result = await Retry(client, request, wait);
        wait.End = sim.Now;
        wait.Result = result;
        Served.Add(wait);
        return result;
    }

    /// <inheritdoc cref="Insist{T}"/>
    public Task Insist(Client client, string what, Func<Task> request) => Insist(client, what, async () =>
    {
        await request();
        return "OK";
    });

    /// <summary>Waits until something has happened elsewhere, and records that as a wait if it has a name.</summary>
    public async Task Until(Client client, Func<bool> isTrue, string? what = null)
    {
        var wait = what is null ? null : Begin(client, what);
        using var wake = new CancellationTokenSource();
        _sleepers.Add((isTrue, wake));
        await client.Delay(Timeout.InfiniteTimeSpan, wake.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        wait?.End = sim.Now;
    }

    /// <summary>Runs until every customer is served, harm is done, or the deadline has passed.</summary>
    /// <param name="aftermath">How long to go on after the faults, if a late message or a job could do harm.</param>
    /// <param name="isSettled">What the run then waits for, if a job may still have work to finish.</param>
    /// <param name="areServed">What to wait for first, if customers stay for a second call of this method.</param>
    public void Run(TimeSpan aftermath = default, Func<bool>? isSettled = null, Func<bool>? areServed = null)
    {
        _lastRequestAt = sim.Now;
        WaitFor(areServed ?? AreServed);
        WaitFor(isSettled);
        if (IsLong)
            aftermath = LongAftermath;

        // The search spreads its random faults over the run with seed 0, where they would be wasted on the aftermath.
        if (sim.Seed == 0 || aftermath == TimeSpan.Zero)
            return;
        WaitFor(AreNodesUp);

        // A design that has missed its deadline mustn't catch up in the aftermath.
        if (sim.Now >= Deadline)
            return;
        RunUntil(sim.Now + LongestDelay + aftermath, static () => false);
        WaitFor(isSettled);
    }

    public bool AreServed()
    {
        for (var i = 0; i < sim.Clients.Count; i++)
        {
            if (!sim.Clients[i].IsFinished)
                return false;
        }

        return true;
    }

    // A design may give up with any exception. One without a fault, or a call to an unknown node, is a slip to report.
    private bool IsWorthRetrying(Exception? error) => error is TimeoutException or UnavailableException
        || (HasFaults && error is not (null or ArgumentException or InvalidCastException or SimulationException));

    private bool AreNodesUp() => sim.Nodes.TrueForAll(static node => node.IsRunning);

    private ShopperWait Begin(Client client, string what)
    {
        _lastRequestAt = sim.Now;
        Waits.Add(new(client, what, sim.Now) { EventsAtStart = sim.Trace.Events.Count });
        return Waits[^1];
    }

    private void WaitFor(Func<bool>? isDone)
    {
        // The deadline can move while the run approaches it.
        while (isDone is not null && sim.Now < Deadline)
        {
            var end = Deadline;
            if (RunUntil(end, isDone) is { } busySince)
                throw EndlessRunException.OfBusyRun(sim, busySince);
            if (sim.Now < end)
                return;
        }
    }

    /// <summary>Returns null, or where the faults ended if it gave up after too many events since.</summary>
    /// <remarks>Unlike RunFor, this makes most of a search's faults last seconds, which keeps it quick.</remarks>
    private RunPosition? RunUntil(TimeSpan end, Func<bool> isDone)
    {
        var calmSince = RunPosition.Of(sim);
        TimeSpan? budgetSpentAt = null;
        sim.At(end, static () => { });
        sim.RunWhile(() =>
        {
            Changes.Observe();
            WakeSleepers();
            if (budgetSpentAt is null && sim.Now < sim.Effects.CalmSince)
                calmSince = RunPosition.Of(sim);
            if (sim.EventCount - calmSince.Events >= EndlessRunException.MaxEvents)
                budgetSpentAt ??= sim.Now;
            return sim.Now < end && sim.Violation is null && !isDone() && !IsTooBusy();
        });
        return IsTooBusy() ? calmSince : null;

        // A loop that stops the clock is left to the guard, which reports it even in the aftermath.
        bool IsTooBusy() => sim.Now > budgetSpentAt;
    }

    private void WakeSleepers()
    {
        for (var i = _sleepers.Count - 1; i >= 0; i--)
        {
            if (_sleepers[i] is var (isTrue, wake) && isTrue())
            {
                _sleepers.RemoveAt(i);
                wake.Cancel();
            }
        }
    }
}
