class SimpleBreaker(int failureThreshold, TimeSpan breakDuration)
{
    enum State { Closed, Open, HalfOpen }

    State state = State.Closed;         // Simulated workers take turns. Real threads need a lock.
    int consecutiveFailures;
    DateTimeOffset openUntil;

    public bool HasOpened { get; private set; }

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

// Sends 70 customers per second to ten workers. Recommendations are slow from 5 s to 15 s.
(int Lost, QueuePlayback Playback) RunOpeningSale(TimeSpan slowTime, Func<Service, Task> render)
{
    var sim = new Simulation(seed: 1, new() { Trace = false });
    var playback = new QueuePlayback(workers: 10);
    var unserved = 0;
    sim.AddService("Recommendations", app => app.Map("titles", () =>
        app.Delay(sim.Now >= 5.Seconds && sim.Now < 15.Seconds ? slowTime : 8.Milliseconds)));
    sim.AddService("Web server", app => app.Map("page", async () =>
    {
        var deadline = sim.Now + 2.Seconds;
        var id = playback.Arrive(sim.Now, timeout: 2.Seconds);
        unserved++;
        using var worker = await app.TryLock("workers", slots: 10, timeout: 1.Hours);
        playback.Start(id, sim.Now);
        await render(app);
        playback.Finish(id, sim.Now);
        if (sim.Now <= deadline)
            unserved--;
    }));
    sim.AddUser("Customers", async customers =>
    {
        while (sim.Now < 40.Seconds)
        {
            customers.Send("Web server", "page");
            await customers.Delay(1.Seconds / 70);
        }
    });
    sim.RunFor(43.Seconds);
    return (unserved, playback);
}

void AttackPage(Func<Service, SimpleBreaker, Task> render) => Interact(ui =>
{
    var slowMs = ui.Slider("Recommendations take", [10, 30, 100, 300, 900, 1500, 3000, 10_000],
        start: 3000, unit: "ms");
    var breaker = new SimpleBreaker(failureThreshold: 5, breakDuration: 5.Seconds);
    var (lost, playback) = RunOpeningSale(slowMs.Milliseconds, app => render(app, breaker));
    ui.Outcome($"{lost:N0}", lost > 0 ? OutcomeKind.Harm : OutcomeKind.Safe, "customers lost");
    ui.AttackGoal("Lose 1,000 customers, despite the timeout and the breaker.", lost >= 1000,
        success: "The workers can't keep up, and customers leave after waiting 2 s.");
    var title = $"The shop loses {(lost == 0 ? "no" : $"{lost:N0}")} customers, "
        + $"and the breaker {(breaker.HasOpened ? "opens" : "never opens")}";
    return () => playback.Draw(title, 40.Seconds, maxRate: 120, maxQueue: 1000,
        new FaultPeriod("slow recommendations", From: 5, To: 15));
});
