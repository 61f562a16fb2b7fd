/// <summary>A circuit breaker that opens after a number of failures in a row.</summary>
/// <param name="failureThreshold">That number.</param>
/// <param name="breakDuration">How long it stays open before it allows a trial call.</param>
class SimpleBreaker(int failureThreshold, TimeSpan breakDuration)
{
    enum State { Closed, Open, HalfOpen }

    State state = State.Closed;         // Simulated workers take turns. Real threads need a lock.
    int consecutiveFailures;
    DateTimeOffset openUntil;

    /// <summary>Whether the breaker has ever been open.</summary>
    public bool HasOpened { get; private set; }

    /// <summary>Makes a call unless the breaker is open, and says whether it succeeded.</summary>
    public async Task<bool> Execute(Caller caller, Func<Caller, Task<bool>> call)
    {
        var isTrial = state == State.Open && caller.Time.GetUtcNow() >= openUntil;
        if (isTrial)
            state = State.HalfOpen;
        else if (state != State.Closed)
            return false;               // Fail fast.

        var succeeded = await call(caller);
        if (!isTrial && state != State.Closed)
            return succeeded;           // Other calls opened the breaker while this one waited.

        consecutiveFailures = succeeded ? 0 : consecutiveFailures + 1;
        state = consecutiveFailures >= failureThreshold ? State.Open : State.Closed;
        openUntil = caller.Time.GetUtcNow() + breakDuration;    // Matters only if it's open.
        HasOpened |= state == State.Open;
        if (state == State.Open)
            caller.Note($"{consecutiveFailures} calls in a row have failed, so the breaker opens");
        return succeeded;
    }
}

/// <summary>Calls an optional service, and returns false after an error or a timeout.</summary>
async Task<bool> TryCall(Caller caller, string service, TimeSpan timeout)
{
    try
    {
        await caller.Call(service, "titles", timeout);
        return true;
    }
    catch (Exception error) when (error.IsFailedCall())
    {
        return false;
    }
}

/// <summary>The shop of rounds 1 and 2, in which ten workers render pages, oldest first.</summary>
class Sale(Simulation sim, Func<Service, Task> render)
{
    const int Workers = 10;
    readonly TimeSpan customerTimeout = 2.Seconds;

    /// <summary>The customers who haven't had their page within 2 s.</summary>
    public int Lost { get; private set; }

    /// <summary>The recording of the queue.</summary>
    public QueuePlayback Playback { get; } = new(Workers);

    /// <summary>Sends customers for a time, and runs until the last one has left.</summary>
    public void Run(Latency timeBetweenCustomers, TimeSpan duration)
    {
        var random = sim.Random("customers");
        sim.AddService("Web server", app => app.Map("page", () => ServeAsync(app)));
        sim.AddUser("Customers", async customers =>
        {
            while (sim.Now < duration)
            {
                customers.Send("Web server", "page");
                await customers.Delay(timeBetweenCustomers.Sample(random));
            }
        });
        sim.RunFor(duration + customerTimeout + 1.Seconds);
    }

    async Task ServeAsync(Service app)
    {
        var deadline = sim.Now + customerTimeout;
        var request = Playback.Arrive(sim.Now, customerTimeout);
        Lost++; // Until the page is ready, which it may never be.
        using var worker = await app.TryLock("workers", slots: Workers, timeout: 1.Hours);
        Playback.Start(request, sim.Now);
        await render(app);
        Playback.Finish(request, sim.Now);
        if (sim.Now <= deadline)
            Lost--;
    }
}

/// <summary>Sends 70 customers per second. Recommendations are slow from 5 s to 15 s.</summary>
(int Lost, QueuePlayback Playback) RunOpeningSale(TimeSpan slowTime, Func<Service, Task> render)
{
    var sim = new Simulation(seed: 1, new() { Trace = false });
    bool IsSlowTime() => sim.Now >= 5.Seconds && sim.Now < 15.Seconds;
    sim.AddService("Recommendations",
        app => app.Map("titles", () => app.Delay(IsSlowTime() ? slowTime : 8.Milliseconds)));
    var sale = new Sale(sim, render);
    sale.Run(Latency.Constant(1.Seconds / 70), duration: 40.Seconds);
    return (sale.Lost, sale.Playback);
}

/// <summary>Writes a count for a title, such as "1,250", or "no" for zero.</summary>
string DescribeCount(int count) => count == 0 ? "no" : $"{count:N0}";

/// <summary>Plays round 1, in which you choose how slow the recommendations get.</summary>
void AttackPage(Func<Service, SimpleBreaker, Task> render) => Interact(ui =>
{
    var slowMs = ui.Slider("Recommendations take", [10, 30, 100, 300, 900, 1500, 3000, 10_000],
        start: 3000, unit: "ms");
    var breaker = new SimpleBreaker(failureThreshold: 5, breakDuration: 5.Seconds);
    var (lost, playback) = RunOpeningSale(slowMs.Milliseconds, app => render(app, breaker));
    ui.Outcome($"{lost:N0}", lost > 0 ? OutcomeKind.Harm : OutcomeKind.Safe, "customers lost");
    ui.AttackGoal("Lose 1,000 customers, despite the timeout and the breaker.", lost >= 1000,
        success: "The workers can't keep up, and customers leave after waiting 2 s.");
    var title = $"The shop loses {DescribeCount(lost)} customers, "
        + $"and the breaker {(breaker.HasOpened ? "opens" : "never opens")}";
    return () => playback.Draw(title, 40.Seconds, maxRate: 120, maxQueue: 1000,
        new FaultPeriod("slow recommendations", From: 5, To: 15));
});

/// <summary>The workers that the pages' own work leaves for calls.</summary>
const int SpareWorkers = 3;

/// <summary>A finished run of round 2.</summary>
/// <param name="Lost">The customers who got no page in time.</param>
/// <param name="Waits">For each second, the service that each waiting worker has called.</param>
/// <param name="HealthyCalls">Whether each call to a healthy service got through.</param>
record Slowdown(int Lost, List<string[]> Waits, List<bool> HealthyCalls)
{
    /// <summary>The calls to healthy services that the bulkheads rejected.</summary>
    public int SkippedCalls => HealthyCalls.Count(isOk => !isOk);

    /// <summary>The workers that wait for some services, on average during the slowdown.</summary>
    public double CountHeldWorkers(string[] services) =>
        Waits[6..19].Average(wait => wait.Count(services.Contains));
}

/// <summary>Charts the workers that wait for each slow service, second by second.</summary>
Picture DrawWaits(string title, List<string[]> waits, string[] slowServices)
{
    string[] colors = [Palette.Waiting, Palette.Neutral, Palette.Demand, Palette.Success];
    var layers = slowServices.Select(
        (name, index) => new ColumnLayer(name, colors[index], CountWaitsFor(name)));
    var chart = ColumnChart.Of(
        title,
        new("workers waiting for a slow service") { Covers = [0, 8] },
        "time (s)",
        [.. waits.Select((_, index) => $"{index + 1}")],
        layers,
        limit: ($"the shop can spare {SpareWorkers}", SpareWorkers));
    return chart.WithSubtitle("The calls are slow from 5 s to 20 s.");

    IEnumerable<int> CountWaitsFor(string name) => waits.Select(wait => wait.Count(name.Equals));
}

/// <summary>Charts your move in round 2.</summary>
Picture DrawSlowdown(Slowdown run, string[] slowServices)
{
    var title = $"Slow calls hold {run.CountHeldWorkers(slowServices):0.#} workers, "
        + $"and the shop loses {DescribeCount(run.Lost)} customers";
    return DrawWaits(title, run.Waits, slowServices);
}

/// <summary>Charts the calls to healthy services, and the customers who were lost.</summary>
Picture DrawSkippedCalls(string title, Slowdown run)
{
    var served = run.HealthyCalls.Count - run.SkippedCalls;
    return ColumnChart.Of(
        title,
        new("count"),
        "result",
        ["healthy calls served", "healthy calls skipped", "customers lost"],
        [
            new("served", Palette.Success, [served, 0, 0]),
            new("not served", Palette.Harm, [0, run.SkippedCalls, run.Lost]),
        ]);
}

/// <summary>Charts the damage in a run that shows a set of limits to be wrong.</summary>
Picture DrawHarm(string title, Slowdown run, string[] services) =>
    Math.Round(run.CountHeldWorkers(services)) > SpareWorkers
        ? DrawWaits(title, run.Waits, services)
        : DrawSkippedCalls(title, run);

/// <summary>The lesson of round 2.</summary>
var bulkheadsLesson = "Too few workers are left for the pages.";

/// <summary>The lesson of round 3.</summary>
var crowdLesson = "The crowd has left, and the regular customers still get no pages.";

/// <summary>The lesson of the game in which you choose the longest wait in the queue.</summary>
var sheddingLesson =
    "This leaves just enough time for the slowest page. At work, stay well below it.";

/// <summary>The lesson of the game in which you look for a lasting retry storm.</summary>
var stormLesson = "From this load on, the requests and their retries outrun the workers.";
