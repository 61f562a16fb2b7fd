/// <summary>What happened in one second.</summary>
class Tally
{
    /// <summary>The requests that customers sent, including retries.</summary>
    public int Sent;

    /// <summary>The pages that reached a waiting customer.</summary>
    public int InTime;

    /// <summary>The pages that were finished after their customer had left.</summary>
    public int TooLate;

    /// <summary>The customers who gave up.</summary>
    public int Lost;

    /// <summary>The requests in the queue at the end of the second.</summary>
    public int Queued;

    /// <summary>The most workers whose call had taken over 250 ms.</summary>
    public int Stuck;

    /// <summary>The calls that a defense rejected without sending them.</summary>
    public int FailedFast;
}

/// <summary>Notices that the network is losing messages, so that a chart can mark it.</summary>
class LossWatch
{
    const int RecentEvents = 500;
    int eventsRead;
    int lossyUntil;

    /// <summary>Says whether one of the latest events is the loss of a message.</summary>
    public bool HasRecentLoss(Simulation sim)
    {
        var events = sim.Trace.Events;
        for (; eventsRead < events.Count; eventsRead++)
        {
            if (events[eventsRead].Detail is Dropped { Reason: DropReason.Lost or DropReason.Rule })
                lossyUntil = eventsRead + RecentEvents;
        }
        return eventsRead < lossyUntil;
    }
}

/// <summary>Generates customers, and counts what happens to their requests.</summary>
class LoadGenerator(int workers, ulong seed, bool isTraced)
{
    /// <summary>The simulation, to which you can add faults.</summary>
    public readonly Simulation Sim = new(seed, new() { Trace = isTraced });

    /// <summary>The recording of the queue.</summary>
    public readonly QueuePlayback Playback = new(workers);

    /// <summary>The counts for each second that has passed.</summary>
    public readonly List<Tally> Seconds = [];

    /// <summary>The customers who have given up.</summary>
    public int Lost;

    /// <summary>The pages that were finished after their customer had left.</summary>
    public int Wasted;

    /// <summary>Decides whether a request that arrives at some time may join the queue.</summary>
    public Func<TimeSpan, bool> TryAdmit = _ => true;

    /// <summary>The counts for the current second.</summary>
    protected Tally tally = new();

    Client? browsers;

    /// <summary>Wraps a worker's code, so that the recording shows when it takes a page.</summary>
    public Func<Service, PageRequest, Task> Track(Func<Service, PageRequest, Task> serve) =>
        (app, request) =>
        {
            Playback.Start(request.Id, Sim.Now);
            return serve(app, request);
        };

    /// <summary>Lets customers arrive at random times for the rest of the run.</summary>
    public void AddCustomers(int perSecond, TimeSpan timeout, int retries)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(perSecond, 1);
        browsers ??= Sim.AddUser("Customers", _ => Task.CompletedTask);
        Sim.Network.Connect("Customers", "Web server", new() { Latency = TimeSpan.Zero });
        var timeBetweenCustomers = Latency.Exponential(1.Seconds / perSecond);
        var random = Sim.Random("customers");
        ScheduleNext();

        void ScheduleNext() => Sim.At(Sim.Now + timeBetweenCustomers.Sample(random), () =>
        {
            SendRequest(timeout, retries);
            ScheduleNext();
        });
    }

    /// <summary>Sends one customer's request, and retries it after an error or a timeout.</summary>
    public void SendRequest(TimeSpan timeout, int retries)
    {
        var id = Playback.Arrive(Sim.Now, timeout);
        var isWaiting = true;
        tally.Sent++;
        Sim.At(Sim.Now + timeout, Fail);
        if (TryAdmit(Sim.Now))
            browsers!.Send("Web server", new PageRequest(id, Sim.GetUtcNow(), Respond));
        else
            Respond(HttpStatusCode.ServiceUnavailable);

        void Respond(HttpStatusCode status)
        {
            if (status != HttpStatusCode.OK)
            {
                Playback.Reject(id, Sim.Now);
                Fail();
                return;
            }
            Playback.Finish(id, Sim.Now);
            if (isWaiting)
                tally.InTime++;
            else
                tally.TooLate++;
            isWaiting = false;
        }

        void Fail()
        {
            if (!isWaiting)
                return;
            isWaiting = false;
            if (retries > 0)
                SendRequest(timeout, retries - 1);
            else
                tally.Lost++;
        }
    }
}

/// <summary>One run of the shop, with its measurements.</summary>
/// <param name="name">Its defense, for the charts. A run without one keeps no trace.</param>
/// <param name="workers">The number of workers.</param>
/// <param name="disk">The latency of the recommendations service's healthy disk.</param>
/// <param name="seed">The seed for the arrivals and the latencies.</param>
class Shop(string name, int workers, Latency disk, ulong seed = 1)
    : LoadGenerator(workers, seed, isTraced: name != "")
{
    const int SamplesPerSecond = 10;
    const string NoFault = "";
    readonly TimeSpan stuckAfter = 250.Milliseconds;

    public readonly string Name = name;
    public readonly int Workers = workers;

    /// <summary>The recommendations service's machine, which an experiment can break.</summary>
    public readonly Machine Machine = new(disk);

    /// <summary>The faults so far, for the charts.</summary>
    public readonly List<FaultPeriod> Faults = [];

    /// <summary>The calls that were sent while there was no fault.</summary>
    public int HealthyCalls;

    /// <summary>The calls that were sent while there was no fault, and failed anyway.</summary>
    public int FalsePositives;

    /// <summary>All calls that have failed or been rejected.</summary>
    public int Failures;

    /// <summary>The most workers that have been stuck at once.</summary>
    public int MostStuck;

    readonly Latency normalDisk = disk;
    readonly List<TimeSpan> callStarts = [];
    readonly LossWatch losses = new();
    string fault = NoFault;

    /// <summary>Wraps a call, so that the charts know its duration and its result.</summary>
    public Func<Caller, Task<bool>> Measure(Func<Caller, Task<bool>> call) => async caller =>
    {
        var start = Sim.Now;
        var wasHealthy = fault == NoFault;
        callStarts.Add(start);
        var isOk = await call(caller);
        callStarts.Remove(start);
        if (!isOk)
            Failures++;
        if (Sim.Now == start)
        {
            tally.FailedFast++;
        }
        else if (wasHealthy && fault == NoFault)
        {
            HealthyCalls++;
            if (!isOk)
                FalsePositives++;
        }
        return isOk;
    };

    /// <summary>Runs the shop, and records each second.</summary>
    public void RunUntil(TimeSpan end)
    {
        if (end < 5.Seconds)
            throw new ArgumentException("Run the shop for at least 5 s, which its pictures need.");
        for (var sample = 1; Sim.Now < end; sample++)
        {
            RunAndRecordFault(1.Seconds / SamplesPerSecond);
            CountStuckWorkers();
            if (sample % SamplesPerSecond == 0)
                FinishSecond();
        }
        Sim.RunFor(500.Milliseconds); // Find out whether the last pages arrive in time.
    }

    void RunAndRecordFault(TimeSpan duration)
    {
        var previous = fault;
        fault = NameCurrentFault();
        if (fault != NoFault && fault != previous)
            Faults.Add(new(fault, From: Sim.Now.TotalSeconds, To: Sim.Now.TotalSeconds));
        Sim.RunFor(duration);
        if (fault != NoFault)
            Faults[^1] = Faults[^1] with { To = Sim.Now.TotalSeconds };
    }

    string NameCurrentFault()
    {
        if (Machine.IsRefusing)
            return "crash";
        if (Machine.Disk != normalDisk)
            return "slow disk";
        if (losses.HasRecentLoss(Sim))
            return "lossy network";
        return string.Join(", ", Sim.Faults.Active);
    }

    void CountStuckWorkers()
    {
        if (!Sim.IsUp("Web server"))
            callStarts.Clear();
        var stuck = callStarts.Count(start => Sim.Now - start > stuckAfter);
        tally.Stuck = Math.Max(tally.Stuck, stuck);
    }

    void FinishSecond()
    {
        tally.Queued = Sim.StateOf<int>("Web server");
        MostStuck = Math.Max(MostStuck, tally.Stuck);
        Lost += tally.Lost;
        Wasted += tally.TooLate;
        Seconds.Add(tally);
        tally = new();
    }
}

/// <summary>Starts both services, with the code that a worker runs for each request.</summary>
void Deploy(Shop shop, Func<Service, PageRequest, Task> serve)
{
    shop.Sim.AddService("Recommendations", app => RecommendationService(app, shop.Machine));
    shop.Sim.AddService("Web server", app => WebServer(app, shop.Workers, shop.Track(serve)));
}

/// <summary>Starts both services, and sends customers who wait 2 s and don't retry.</summary>
Shop OpenShop(string name, Func<Caller, Task<bool>> recommend, int customersPerSecond = 70)
{
    var shop = new Shop(name, workers: 10, healthyDisk, seed: 1);
    Deploy(shop, (app, request) => ServePage(app, request, shop.Measure(recommend)));
    shop.AddCustomers(customersPerSecond, timeout: 2.Seconds, retries: 0);
    return shop;
}

/// <summary>Makes the recommendations service's disk slow for a time.</summary>
void SlowDownDisk(Shop shop, TimeSpan from, TimeSpan to)
{
    shop.Sim.At(from, () => shop.Machine.Disk = slowDisk);
    shop.Sim.At(to, () => shop.Machine.Disk = healthyDisk);
}

/// <summary>Gets the pages that the workers finish per second, in time or not.</summary>
double GetThroughput(List<Tally> seconds) =>
    seconds.Average(int (Tally second) => second.InTime + second.TooLate);

/// <summary>Says whether the shop lost more customers in a second than it served.</summary>
bool IsDown(Tally second) => second.Lost > second.InTime;

/// <summary>Says whether a defense rejected nearly every call, even before any fault.</summary>
bool RejectsAll(Shop shop) =>
    shop.Failures > 100 * shop.HealthyCalls && shop.Faults.All(fault => fault.From >= 2);

/// <summary>Counts the seconds in which every worker was stuck.</summary>
int CountStuckSeconds(Shop shop) => shop.Seconds.Count(second => second.Stuck == shop.Workers);

/// <summary>How a run ends.</summary>
enum Ending { NoLoss, SomeLoss, BackAtOnce, BackLater, StillDown }

/// <summary>Finds out how a run ends, and the second until which the shop was down.</summary>
(Ending Kind, int DownUntil) FindEnding(Shop shop)
{
    var downUntil = shop.Seconds.FindLastIndex(IsDown) + 1;
    var endsWithFault = shop.Faults.Exists(fault => downUntil - fault.To is >= 0 and <= 2);
    var kind = shop.Lost == 0 ? Ending.NoLoss
        : downUntil == shop.Seconds.Count ? Ending.StillDown
        : downUntil == 0 || shop.Seconds[^1].Lost > 0 ? Ending.SomeLoss
        : endsWithFault ? Ending.BackAtOnce
        : Ending.BackLater;
    return (kind, downUntil);
}

/// <summary>Says what the shop does in a run, such as "is back at 21 s".</summary>
string DescribeOutcome(Shop shop)
{
    var (kind, downUntil) = FindEnding(shop);
    return kind switch
    {
        Ending.NoLoss => "loses no customers",
        Ending.SomeLoss => $"loses {shop.Lost:N0} of its customers",
        Ending.BackAtOnce => $"is back at {downUntil} s",
        Ending.BackLater => $"is down until {downUntil} s",
        _ => $"is still down at {downUntil} s",
    };
}

/// <summary>The length from which the charts' notes call the queue a backlog.</summary>
const int LongQueue = 20;

/// <summary>Says whether the queue was already long just before the first fault.</summary>
bool IsOverloadedBeforeFault(Shop shop) =>
    shop.Faults is [{ From: >= 1 and var start }, ..]
    && start < shop.Seconds.Count
    && shop.Seconds[(int)start - 1].Queued > LongQueue;

/// <summary>Says why a run ends as it does, as a clause that follows its outcome.</summary>
string DescribeCause(Shop shop)
{
    if (RejectsAll(shop))
        return ", but makes no calls even while the service is healthy";

    var hasFault = shop.Faults.Count > 0;
    var areSomeStuck = hasFault && shop.MostStuck > 1 && shop.MostStuck < shop.Workers;
    if (shop.Lost > 0)
    {
        if (IsOverloadedBeforeFault(shop))
            return ", and is overloaded even before the fault";
        // If all workers are stuck, the chart's notes say so.
        return areSomeStuck ? ", because slow calls cause a backlog" : "";
    }

    var hasBacklog = shop.Seconds.Exists(second => second.Queued > 2 * second.Sent);
    if (hasBacklog || CountStuckSeconds(shop) > 0)
        return ", because none waits long enough to leave";
    if (areSomeStuck)
        return $", because at most {shop.MostStuck} workers are stuck";
    if (hasFault && shop.Failures > 0)
        return ", because failed calls return quickly";
    return ", because the workers keep up";
}

/// <summary>Lists what there is to say about any run, most important first.</summary>
/// <param name="shop">The run.</param>
/// <param name="decisionRow">The chart's row for the latest decision of a defense.</param>
IEnumerable<ChartNote> Explain(Shop shop, string decisionRow)
{
    ChartNote?[] effects =
        [ExplainFailures(shop), ExplainWaste(shop), ExplainStall(shop), ExplainBacklog(shop)];
    return ExplainDecisions(shop, decisionRow).Concat(effects.OfType<ChartNote>());
}

/// <summary>Quotes each decision that a defense has noted as "cause, so decision", once.</summary>
IEnumerable<ChartNote> ExplainDecisions(Shop shop, string decisionRow)
{
    var faultStart = (shop.Faults.FirstOrDefault()?.From ?? 0).Seconds;
    var decisions = shop.Sim.Trace.Events
        .Where(e => e.Kind == TraceKind.Note && e.At >= faultStart && DecisionOf(e) is not null)
        .DistinctBy(DecisionOf)
        .Reverse();
    foreach (var (index, note) in decisions.Index())
    {
        if (RejectsAll(shop))
        {
            yield return new($"Before any fault, {note.Detail}.", At: 2, decisionRow);
            continue;
        }
        var delaySeconds = (note.At - faultStart).TotalSeconds;
        var when = delaySeconds < 0.5 ? "At once" : $"After {delaySeconds:0} s";
        var row = index == 0 ? decisionRow : "workers";
        yield return new($"{when}, {note.Detail}.", note.At.TotalSeconds, row);
    }

    static string? DecisionOf(TraceEvent note) =>
        note.Detail is string text ? text.Split(", so ").ElementAtOrDefault(1) : null;
}

/// <summary>Points out that no defense rejected a call during the fault, if that is so.</summary>
ChartNote? ExplainFailures(Shop shop)
{
    if (shop.Faults is [] || shop.Seconds.Exists(second => second.FailedFast > 0))
        return null;
    var text = $"{shop.Failures} calls fail, and none is rejected.";
    return new(text, shop.Faults[0].To, "fail fast");
}

/// <summary>Points out the wasted pages, if they outnumber the others for a while.</summary>
ChartNote? ExplainWaste(Shop shop)
{
    var wasteful = shop.Seconds.FindAll(second => second.TooLate > second.InTime);
    if (wasteful.Count < 2)
        return null;
    var nearTheEnd = wasteful[wasteful.Count * 3 / 4];
    var text = $"{shop.Wasted:N0} pages are finished after their customers have left.";
    return new(text, shop.Seconds.IndexOf(nearTheEnd) + 1, "pages") { IsHarm = true };
}

/// <summary>Points out the time during which every worker is stuck, if there is any.</summary>
ChartNote? ExplainStall(Shop shop)
{
    var start = shop.Seconds.FindIndex(second => second.Stuck == shop.Workers);
    if (start < 0)
        return null;
    var text = $"For {CountStuckSeconds(shop)} s, every worker waits for recommendations.";
    return new(text, start + 1, "workers");
}

/// <summary>Compares the offered load with the throughput, if the queue grows long.</summary>
ChartNote? ExplainBacklog(Shop shop)
{
    var peak = shop.Seconds.IndexOf(shop.Seconds.MaxBy(second => second.Queued)!);
    var lastShort = shop.Seconds[..peak].FindLastIndex(second => second.Queued < LongQueue);
    var rise = shop.Seconds[(lastShort + 1)..peak];
    if (rise is [])
        return null;
    var offeredLoad = rise.Average(int (Tally second) => second.Sent);
    var throughput = GetThroughput(rise);
    var text = $"{offeredLoad:F0} requests/s arrive and only {throughput:F0} finish, "
        + "so they pile up.";
    if (CountStuckSeconds(shop) == 0)
        text = $"A page and its call take about {shop.Workers / throughput:0.##} s. {text}";
    return new(text, peak + 1, "queue");
}

/// <summary>Gets the notes that were written for a run, or null after an edit to it.</summary>
ChartNote[]? Narrate(Shop shop)
{
    var hasUsualFault = shop.Faults is [{ Name: "slow disk", From: 10, To: 20 }];
    if (!hasUsualFault || shop.Workers != 10 || shop.Seconds.Count <= 25)
        return null;

    var opensQuickly = CountStuckSeconds(shop) == 1 && shop.Seconds[12].FailedFast > 0;
    var wastesAll = shop.Seconds[^1] is { InTime: 0, TooLate: > 90, Queued: > 200 and < 300 };
    var recoversAtOnce = shop.Wasted == 0 && FindEnding(shop) is (Ending.BackAtOnce, 21);
    return shop.Name switch
    {
        "a bulkhead" when shop.Lost == 0 && shop.MostStuck == 3 =>
        [
            new("Three slow calls fill the bulkhead, so seven workers stay free.", 15, "workers"),
        ],
        "a breaker" when shop.Lost == 0 && opensQuickly =>
        [
            new("The breaker learns nothing until the first calls time out.", 11, "workers"),
            new("Then it opens, and calls fail fast until a trial succeeds.", 13, "fail fast"),
        ],
        "a 2 s limit" when wastesAll =>
        [
            new("The queue stops growing, but its oldest request is almost 2 s old.", 24, "queue"),
            new("So each customer leaves just before their page is ready.", 26, "pages")
            {
                IsHarm = true,
            },
        ],
        "a 0.5 s limit" when recoversAtOnce =>
        [
            new("Accepted requests finish in time, so nobody needs to retry them.", 22, "pages"),
        ],
        _ => null,
    };
}

/// <summary>Chooses the few notes that fit beside some runs, in the order of their times.</summary>
ILookup<Shop, ChartNote> ChooseNotes(string[] rows, Shop[] shops)
{
    var maxNotes = shops.Length < 3 ? 3 : 0;
    var decisionRow = rows.Last(row => row != "pages");
    var candidates =
        from shop in shops
        let notes = Narrate(shop) ?? Explain(shop, decisionRow)
        from ranked in notes.Where(note => rows.Contains(note.On)).Index()
        orderby ranked.Index
        select (Shop: shop, Note: ranked.Item);
    return candidates
        .Take(maxNotes)
        .OrderBy(chosen => chosen.Note.At)
        .ToLookup(chosen => chosen.Shop, chosen => chosen.Note);
}

/// <summary>Gets the axis and the lines of one row of a run's chart.</summary>
(Axis, IReadOnlyList<Series>) PlotRow(Shop shop, string row)
{
    return row switch
    {
        "workers" => (
            new("Workers stuck over 250 ms", $"of {shop.Workers}") { Covers = [shop.Workers] },
            [Plot(row, second => second.Stuck) with { Color = Palette.Waiting }]),
        "queue" => (
            new(row, "requests") { Covers = [200] },
            [Plot(row, second => second.Queued) with { Color = Palette.Waiting }]),
        "fail fast" => (
            new(row, "calls/s"),
            [Plot(row, second => second.FailedFast)]),
        _ => (
            new("pages", "per second"),
            [
                Plot("offered load", second => second.Sent),
                Plot("goodput", second => second.InTime) with { IsArea = true },
                Plot("wasted", second => second.TooLate) with { IsArea = true },
            ]),
    };

    Series Plot(string name, Func<Tally, double> measure) =>
        new(name, [.. shop.Seconds.Select((second, index) => (index + 1.0, measure(second)))]);
}

/// <summary>Charts finished runs side by side.</summary>
/// <param name="title">The chart's title.</param>
/// <param name="rows">Any of "workers", "queue", "fail fast" and "pages".</param>
/// <param name="shops">The runs.</param>
Picture DrawPanels(string title, string[] rows, params Shop[] shops)
{
    var notes = ChooseNotes(rows, shops);
    var chart = DashboardChart.OfRuns(title, new("time", "s"), Array.ConvertAll(shops, Describe));
    var isServiceAtFault = shops.All(shop => shop.Faults is [{ Name: "crash" or "slow disk" }]);
    var subtitle = "The fault is in the recommendations service, which every page calls.";
    return chart.WithSubtitle(isServiceAtFault ? subtitle : "");

    DashboardRun Describe(Shop shop)
    {
        var cause = Narrate(shop) is null ? DescribeCause(shop) : "";
        return new($"With {GetLabel(shop, shops)}", [.. rows.Select(row => PlotRow(shop, row))])
        {
            Faults = shop.Faults,
            IsFailure = FindEnding(shop).Kind is Ending.BackLater or Ending.StillDown,
            Outcome = $"the shop {DescribeOutcome(shop)}{cause}",
            Notes = [.. notes[shop]],
        };
    }
}

/// <summary>Names a run by what sets it apart: its defense, or else its fault.</summary>
string GetLabel(Shop shop, params Shop[] all)
{
    if (all.Any(other => other.Name != shop.Name))
        return shop.Name;
    if (shop.Faults is [])
        return "no fault";

    // The simulator's own faults have names like "Isolate Recommendations".
    var fault = shop.Faults[0].Name;
    return char.IsLower(fault[0]) ? $"a {fault}" : $"“{fault}”";
}

/// <summary>Charts how long the workers are stuck in each of two runs.</summary>
Picture DrawStalls(Shop left, Shop right)
{
    var title = $"The shop stalls for {CountStuckSeconds(left)} s with {left.Name}, "
        + $"and {CountStuckSeconds(right)} s with {right.Name}";
    return DrawPanels(title, ["workers", "fail fast", "pages"], left, right).WithSubtitle("");
}

/// <summary>Charts two runs side by side, under a title that compares their outcomes.</summary>
Picture Compare(string[] rows, Shop left, Shop right)
{
    var first = $"The shop {DescribeOutcome(left)} with {GetLabel(left, right)}";
    var title = DescribeOutcome(left) == DescribeOutcome(right)
        ? $"{first} or {GetLabel(right, left)}"
        : $"{first}, and {DescribeOutcome(right)} with {GetLabel(right, left)}";
    return DrawPanels(title, rows, left, right);
}

/// <summary>Plays a run's queue back, under a title that ends with a detail.</summary>
Diagram Play(Shop shop, int maxQueue, string detail) => shop.Playback.Draw(
    $"The shop {DescribeOutcome(shop)}, and {detail}",
    shop.Seconds.Count.Seconds,
    maxRate: 200,
    maxQueue,
    shop.Faults);

/// <summary>Plays back a run with a limit on the wait in the queue.</summary>
Diagram DrawShedding(Shop shop) =>
    Play(shop, maxQueue: 400, $"wastes {shop.Wasted:N0} pages on callers who left");

/// <summary>Says a run's throughput and goodput over some of its seconds.</summary>
string DescribeRates(List<Tally> seconds)
{
    var goodput = seconds.Average(int (Tally second) => second.InTime);
    return $"throughput {GetThroughput(seconds):F0}/s, goodput {goodput:F0}/s";
}

/// <summary>Plays back a run in which customers retry.</summary>
Diagram DrawStorm(Shop shop) =>
    Play(shop, maxQueue: 4000, $"ends with {DescribeRates(shop.Seconds[^10..])}");

/// <summary>Plays back round 3, whose crowd arrives over some seconds.</summary>
Diagram DrawCrowd(Shop shop, int crowdSeconds, int rejected, bool staysDown)
{
    var ending = shop.Lost == 0 ? "stays up" : "is up at the end";
    var title = staysDown
        ? $"The shop stays down: {DescribeRates(shop.Seconds[^5..])}"
        : $"The limiter rejects {DescribeCount(rejected)} requests, and the shop {ending}";
    return shop.Playback.Draw(title, 40.Seconds, maxRate: 400, maxQueue: 2000,
        new FaultPeriod("crowd", From: 5, To: 5 + crowdSeconds));
}
