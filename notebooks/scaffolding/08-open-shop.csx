
// What is counted each second, and how a chart finds out that the network is losing messages.
class Tally { public int Sent, InTime, TooLate, Lost, Queued, Stuck, FailedFast; }

class LossWatch
{
    const int RecentEvents = 500;
    int eventsRead;
    int lossyUntil;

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

// Generates customers, and counts what happens to their requests.
class LoadGenerator(int workers, ulong seed, bool isTraced)
{
    public readonly Simulation Sim = new(seed, new() { Trace = isTraced });
    public readonly QueuePlayback Playback = new(workers);
    public readonly List<Tally> Seconds = [];
    public int Lost, Wasted;
    public Func<TimeSpan, bool> TryAdmit = _ => true;
    protected Tally tally = new();
    Client? browsers;

    public Func<Service, PageRequest, Task> Track(Func<Service, PageRequest, Task> serve) =>
        (app, request) =>
        {
            Playback.Start(request.Id, Sim.Now);
            return serve(app, request);
        };

    public void AddCustomers(int perSecond, TimeSpan timeout, int retries)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(perSecond, 1);
        browsers ??= Sim.AddUser("Customers", _ => Task.CompletedTask);
        Sim.Network.Connect("Customers", "Web server", new() { Latency = TimeSpan.Zero });
        var (gap, random) = (Latency.Exponential(1.Seconds / perSecond), Sim.Random("customers"));
        void Arrive()
        {
            SendRequest(timeout, retries);
            Sim.At(Sim.Now + gap.Sample(random), Arrive);
        }
        Sim.At(Sim.Now + gap.Sample(random), Arrive);
    }

    public void SendRequest(TimeSpan timeout, int retries)
    {
        var (isWaiting, id) = (true, Playback.Arrive(Sim.Now, timeout));
        void Fail()
        {
            if (isWaiting && retries > 0) SendRequest(timeout, retries - 1);
            else if (isWaiting) tally.Lost++;
            isWaiting = false;
        }
        void Respond(HttpStatusCode status)
        {
            if (status != HttpStatusCode.OK)
            {
                Playback.Reject(id, Sim.Now);
                Fail();
                return;
            }
            Playback.Finish(id, Sim.Now);
            if (isWaiting) tally.InTime++;
            else tally.TooLate++;
            isWaiting = false;
        }
        tally.Sent++;
        Sim.At(Sim.Now + timeout, Fail);
        if (TryAdmit(Sim.Now))
            browsers!.Send("Web server", new PageRequest(id, Sim.GetUtcNow(), Respond));
        else
            Respond(HttpStatusCode.ServiceUnavailable);
    }
}

// Runs the shop and measures it. A run without a name keeps no trace, which is faster for a slider.
class Shop(string name, int workers, Latency disk, ulong seed = 1)
    : LoadGenerator(workers, seed, isTraced: name != "")
{
    public readonly string Name = name;
    public readonly int Workers = workers;
    public readonly Machine Machine = new(disk);
    public readonly List<FaultPeriod> Faults = [];
    public int HealthyCalls, FalsePositives, Failures, MostStuck;
    readonly Latency normalDisk = disk;
    readonly List<TimeSpan> callStarts = [];
    string fault = "";
    readonly LossWatch losses = new();

    public Func<Caller, Task<bool>> Measure(Func<Caller, Task<bool>> call) => async caller =>
    {
        var (start, wasHealthy) = (Sim.Now, fault == "");
        callStarts.Add(start);
        var isOk = await call(caller);
        callStarts.Remove(start);
        if (!isOk) Failures++;
        if (Sim.Now == start) tally.FailedFast++;
        else if (wasHealthy && fault == "")
        {
            HealthyCalls++;
            if (!isOk) FalsePositives++;
        }
        return isOk;
    };

    public void RunUntil(TimeSpan end)
    {
        for (var step = 1; Sim.Now < end; step++)
        {
            var previous = fault;
            fault = Machine.IsRefusing ? "crash" : Machine.Disk != normalDisk ? "slow disk"
                : losses.HasRecentLoss(Sim) ? "lossy network"
                : string.Join(", ", Sim.Faults.Active);
            if (fault != "" && fault != previous) Faults.Add(new(fault, Sim.Now.TotalSeconds, 0));
            Sim.RunFor(100.Milliseconds);
            if (fault != "") Faults[^1] = Faults[^1] with { To = Sim.Now.TotalSeconds };
            if (!Sim.IsUp("Web server")) callStarts.Clear();
            var stuck = callStarts.FindAll(start => Sim.Now - start > 250.Milliseconds).Count;
            tally.Stuck = Math.Max(tally.Stuck, stuck);
            if (step % 10 != 0) continue;
            tally.Queued = Sim.StateOf<int>("Web server");
            MostStuck = Math.Max(MostStuck, tally.Stuck);
            Lost += tally.Lost;
            Wasted += tally.TooLate;
            Seconds.Add(tally);
            tally = new();
        }
        Sim.RunFor(500.Milliseconds);       // Find out whether the last pages arrive in time.
    }
}

// Puts a finished run into words.
double GetThroughput(List<Tally> seconds) => seconds.Average(int (Tally s) => s.InTime + s.TooLate);
bool IsDown(Tally second) => second.Lost > second.InTime;
bool RejectsAll(Shop s) => s.Failures > 100 * s.HealthyCalls && s.Faults.All(f => f.From >= 2);
int CountStuckSeconds(Shop shop) => shop.Seconds.FindAll(s => s.Stuck == shop.Workers).Count;

string DescribeOutcome(Shop shop) => (shop.Seconds.FindLastIndex(IsDown) + 1) switch
{
    _ when shop.Lost == 0 => "loses no customers",
    var end when end == shop.Seconds.Count => $"is still down at {end} s",
    var end when end == 0 || shop.Seconds[^1].Lost > 0 => $"loses {shop.Lost:N0} of its customers",
    var end when shop.Faults.Exists(f => end - f.To is >= 0 and <= 2) => $"is back at {end} s",
    var end => $"is down until {end} s",
};

// Says why a run ends as it does, if the notes on a stall of all workers don't.
string DescribeCause(Shop shop) => shop switch
{
    _ when RejectsAll(shop) => ", but makes no calls even while the service is healthy",
    { Lost: 0 } when CountStuckSeconds(shop) > 0 || shop.Seconds.Exists(s => s.Queued > 2 * s.Sent)
        => ", because none waits long enough to leave",
    { Lost: > 0, Faults: [{ From: >= 1 and var at }, ..] } when at < shop.Seconds.Count
        && shop.Seconds[(int)at - 1].Queued > 20 => ", and is overloaded even before the fault",
    { Faults: [_, ..], MostStuck: > 1 and var n } when n < shop.Workers => shop.Lost > 0
        ? ", because slow calls cause a backlog"
        : $", because at most {n} workers are stuck",
    { Lost: 0, Faults: [_, ..], Failures: > 0 } => ", because failed calls return quickly",
    _ => shop.Lost == 0 ? ", because the workers keep up" : "",
};

// Lists what there is to say about a run, starting with the decisions that its defenses noted.
IEnumerable<ChartNote> Explain(Shop shop, string decisionRow)
{
    var (seconds, start) = (shop.Seconds, (shop.Faults.FirstOrDefault()?.From ?? 0).Seconds);
    var notes = shop.Sim.Trace.Events.Where(e => e.Kind == TraceKind.Note && e.At >= start
        && $"{e.Detail}".Contains(", so ")).DistinctBy(e => $"{e.Detail}".Split(", so ")[1]);
    foreach (var (i, note) in notes.Reverse().Index())
        yield return RejectsAll(shop) ? new($"Before any fault, {note.Detail}.", 2, decisionRow)
            : new($"{(note.At - start).TotalSeconds:After 0 s;;At once}, {note.Detail}.",
            note.At.TotalSeconds, i == 0 ? decisionRow : "workers");
    if (shop.Faults is [{ To: var end }, ..] && seconds.All(s => s.FailedFast == 0))
        yield return new($"{shop.Failures} calls fail, and none is rejected.", end, "fail fast");
    if (seconds.FindAll(s => s.TooLate > s.InTime) is { Count: > 1 } late)
        yield return new($"{shop.Wasted:N0} pages are finished after their customers have left.",
            seconds.IndexOf(late[late.Count * 3 / 4]) + 1, "pages") { IsHarm = true };
    if (CountStuckSeconds(shop) is > 0 and var stall)
        yield return new($"For {stall} s, every worker waits for recommendations.",
            seconds.FindIndex(s => s.Stuck == shop.Workers) + 1, "workers");
    var peak = seconds.IndexOf(seconds.MaxBy(s => s.Queued)!);
    if (seconds[..peak][(seconds[..peak].FindLastIndex(s => s.Queued < 20) + 1)..] is [_, ..] rise)
        yield return new((CountStuckSeconds(shop) > 0 ? ""
            : $"A page and its call take about {shop.Workers / GetThroughput(rise):0.##} s. ")
            + $"{rise.Average(int (Tally s) => s.Sent):F0} requests/s arrive and only "
            + $"{GetThroughput(rise):F0} finish, so they pile up.", peak + 1, "queue");
}

// The notes for each defense. A run that doesn't bear them out gets those of Explain.
ChartNote[]? Narrate(Shop shop) => shop switch
{
    not { Workers: 10, Faults: [{ Name: "slow disk", From: 10, To: 20 }], Seconds.Count: > 25 }
        => null,
    { Name: "a bulkhead", Lost: 0, MostStuck: 3 } =>
        [new("Three slow calls fill the bulkhead, so seven workers stay free.", 15, "workers")],
    { Name: "a breaker", Lost: 0 }
        when CountStuckSeconds(shop) == 1 && shop.Seconds[12].FailedFast > 0 =>
    [
        new("The breaker learns nothing until the first calls time out.", 11, "workers"),
        new("Then it opens, and calls fail fast until a trial succeeds.", 13, "fail fast"),
    ],
    { Name: "a 2 s limit", Seconds: [.., { InTime: 0, TooLate: > 90, Queued: > 200 and < 300 }] } =>
    [
        new("The queue stops growing, but its oldest request is almost 2 s old.", 24, "queue"),
        new("So each customer leaves just before their page is ready.", 26, "pages")
            { IsHarm = true },
    ],
    { Name: "a 0.5 s limit", Wasted: 0 } when DescribeOutcome(shop) == "is back at 21 s" =>
        [new("Accepted requests finish in time, so nobody needs to retry them.", 22, "pages")],
    _ => null,
};

// Draws finished runs side by side, or plays one back.
Picture DrawPanels(string title, string[] rows, params Shop[] shops)
{
    var decisionRow = rows.Last(row => row != "pages");
    var notes = shops.SelectMany(run => (Narrate(run) ?? Explain(run, decisionRow))
            .Where(note => rows.Contains(note.On)).Select((note, i) => (run, note, i)))
        .OrderBy(one => one.i).Take(shops.Length < 3 ? 3 : 0).OrderBy(one => one.note.At)
        .ToLookup(one => one.run, one => one.note);
    return DashboardChart.OfRuns(title, new("time", "s"), Array.ConvertAll(shops, shop =>
    {
        Series Plot(string name, string? color, Func<Tally, int> count) => new(name,
            [.. shop.Seconds.Select((s, i) => (i + 1.0, 1.0 * count(s)))]) { Color = color };
        (Axis, IReadOnlyList<Series>) GetPanel(string row) => row switch
        {
            "workers" => (new("Workers stuck over 250 ms", $"of {shop.Workers}")
                { Covers = [shop.Workers] }, [Plot(row, Palette.Waiting, s => s.Stuck)]),
            "queue" => (new(row, "requests") { Covers = [200] },
                [Plot(row, Palette.Waiting, s => s.Queued)]),
            "fail fast" => (new(row, "calls/s"), [Plot(row, null, s => s.FailedFast)]),
            _ => (new("pages", "per second"), [Plot("offered load", null, s => s.Sent),
                Plot("goodput", null, s => s.InTime) with { IsArea = true },
                Plot("wasted", null, s => s.TooLate) with { IsArea = true }]),
        };
        return new DashboardRun($"With {GetLabel(shop, shops)}", [.. rows.Select(GetPanel)])
        {
            Faults = shop.Faults, IsFailure = DescribeOutcome(shop).Contains("down"),
            Outcome = $"the shop {DescribeOutcome(shop)}"
                + (Narrate(shop) is null ? DescribeCause(shop) : ""),
            Notes = [.. notes[shop]],
        };
    })).WithSubtitle(shops.All(shop => shop.Faults is [{ Name: "crash" or "slow disk" }])
        ? "The fault is in the recommendations service, which every page calls." : "");
}

// Names a run by what sets it apart from the others: its defense, or else its fault.
string GetLabel(Shop shop, params Shop[] all) => all.Any(run => run.Name != shop.Name) ? shop.Name
    : shop.Faults is not [{ Name: var fault }, ..] ? "no fault"
    : char.IsLower(fault[0]) ? $"a {fault}" : $"“{fault}”";

Picture DrawStalls(Shop left, Shop right) => DrawPanels(
    $"The shop stalls for {CountStuckSeconds(left)} s with {left.Name}, "
    + $"and {CountStuckSeconds(right)} s with {right.Name}",
    ["workers", "fail fast", "pages"], left, right).WithSubtitle("");

Picture Compare(string[] rows, Shop left, Shop right) => DrawPanels(
    $"The shop {DescribeOutcome(left)} with {GetLabel(left, right)}"
    + (DescribeOutcome(left) == DescribeOutcome(right) ? " or "
        : $", and {DescribeOutcome(right)} with ") + GetLabel(right, left), rows, left, right);

Diagram Play(Shop shop, int maxQueue, string detail) => shop.Playback.Draw(
    $"The shop {DescribeOutcome(shop)}, and {detail}", shop.Seconds.Count.Seconds,
    maxRate: 200, maxQueue, shop.Faults);

// Starts both services with 70 customers per second, and slows the disk down.
void Deploy(Shop shop, Func<Service, PageRequest, Task> serve)
{
    shop.Sim.AddService("Recommendations", app => RecommendationService(app, shop.Machine));
    shop.Sim.AddService("Web server", app => WebServer(app, shop.Workers, shop.Track(serve)));
}

Shop OpenShop(string name, Func<Caller, Task<bool>> recommend, int customersPerSecond = 70)
{
    var shop = new Shop(name, workers: 10, healthyDisk, seed: 1);
    Deploy(shop, (app, request) => ServePage(app, request, shop.Measure(recommend)));
    shop.AddCustomers(customersPerSecond, timeout: 2.Seconds, retries: 0);
    return shop;
}

void SlowDownDisk(Shop shop, TimeSpan from, TimeSpan to)
{
    shop.Sim.At(from, () => shop.Machine.Disk = slowDisk);
    shop.Sim.At(to, () => shop.Machine.Disk = healthyDisk);
}
