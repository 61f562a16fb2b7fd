using System.Diagnostics.CodeAnalysis;

namespace Incidents.Harness;

/// <summary>One run of a scenario: a new database, up to two servers, the outside services and a clock.</summary>
internal sealed class World : IDisposable
{
    // Each leap lets every worker poll once. There are enough for a message to pass through several workers.
    private static readonly int[] LeapSeconds = [1, 1, 2, 5, 10, 30, 30, 60, 60, 120, 300, 300, 300, 300, 300];

    private readonly ShopBuild _build = ShopBuild.Current;
    private readonly Server?[] _servers = new Server?[2];
    private readonly List<Server> _replaced = [];

    public World(int trapAt, bool hasSeparateReplica)
    {
        Database = _build.CreateDatabase(hasSeparateReplica);
        Scheduler = new(Database);
        Story = new(Scheduler);
        Steps = new(Scheduler, Story, Connections, trapAt);
        Network = new(this);
    }

    public ITestDatabase Database { get; }

    public Scheduler Scheduler { get; }

    public Story Story { get; }

    public Steps Steps { get; }

    public Network Network { get; }

    public Connections Connections { get; } = new();

    public DateTimeOffset Now => Scheduler.Clock.GetUtcNow();

    /// <summary>Why a run that passed might fail on PostgreSQL, if there's a reason to think so.</summary>
    public string? Doubt => Database.UnportableSql is { } sql
        ? $"PostgreSQL needs quoted names, and ON CONFLICT instead of INSERT OR, so it may reject: {sql}"
        : Steps.WasPaused ? Database.IsolationDoubt : null;

    public Server ServerA => ServerAt(0);

    public Server ServerB => ServerAt(1);

    /// <summary>Server A, or after a crash its replacement.</summary>
    public Server Server
    {
        get
        {
            if (!ServerA.HasCrashed)
                return ServerA;
            ServerA.Kill();
            return ServerB;
        }
    }

    public int OrdersPlaced { get; set; }

    /// <summary>Every order that a customer has sent.</summary>
    public List<Purchase> Purchases { get; } = [];

    /// <summary>The same orders, once for each time that they were sent.</summary>
    public List<Purchase> Clicks { get; } = [];

    /// <summary>How many copies of Dune there were before the first order.</summary>
    public int InitialStock { get; set; } = Facts.InitialStock;

    /// <summary>A sentence to add to a failure if a worker has stopped polling.</summary>
    public string ClockNote =>
        Network.StallNote(call => call.IsByWorker && call.Time < Scheduler.Clock.GetUtcNow().AddMinutes(-2))
        ?? (Server.WorkerNames.Order(StringComparer.Ordinal).FirstOrDefault(IsSilent) is { } worker
            ? $" {worker} has made no query or call in the last ten minutes. The tests run on a fake clock, "
                + "so if it's waiting for a timer, check that the timer is short and comes from TimeProvider."
            : "");

    public int InitialStockOf(int productId) => productId == 1 ? InitialStock : Facts.InitialStock;

    public Customer Customer(string name) => new(this, name);

    /// <summary>Lets time pass, with every poll and timeout in order.</summary>
    public void Wait(TimeSpan duration) => Scheduler.RunFor(duration);

    /// <summary>Lets up to half an hour pass, so that the background workers can finish whatever is left.</summary>
    /// <returns>True if the condition ended the wait early.</returns>
    public bool Settle(Func<bool>? until = null)
    {
        foreach (var seconds in LeapSeconds)
        {
            if (until?.Invoke() == true)
                return true;
            _ = Server;
            Scheduler.Leap(TimeSpan.FromSeconds(seconds));
        }

        Story.Note("Half an hour has passed.");
        return false;
    }

    /// <summary>Lets hours pass, with each worker polling once per step.</summary>
    public void Skip(TimeSpan duration, TimeSpan step, Func<bool>? until = null)
    {
        for (var passed = TimeSpan.Zero; passed < duration && until?.Invoke() != true; passed += step)
            Scheduler.Leap(step);
        Story.Note(until?.Invoke() == true ? "Time passes." : $"{duration.TotalHours} h later.");
    }

    /// <summary>Leaves only the server that had the mishap, if it's alive, so that it has to do all further work.</summary>
    public void KeepOneServer()
    {
        Steps.Resume();
        var survivor = Steps.Trapped is { Server.HasCrashed: false } step ? step.Server : Server;
        foreach (var other in _servers.OfType<Server>().Where(server => server != survivor && !server.HasCrashed))
        {
            Story.Note($"{other.Title} is shut down.");
            other.Kill();
        }
    }

    /// <summary>Replaces a server with a new one of the same name, which keeps only its static fields.</summary>
    public Server Restart(Server server)
    {
        var index = Array.IndexOf(_servers, server);
        server.Kill();
        _replaced.Add(server);
        _servers[index] = null;
        Story.Note($"{server.Title} starts again.");
        return ServerAt(index);
    }

    public void Require([DoesNotReturnIf(false)] bool condition, string failure)
    {
        if (Steps.Runaway is { } runaway)
            (condition, failure) = (false, $"{runaway} is in a loop that never waits.");
        if (!condition)
            Assert.Fail($"{failure}{Environment.NewLine}{Environment.NewLine}{Story}");
    }

    public void Dispose()
    {
        var servers = _servers.OfType<Server>().Concat(_replaced).ToList();
        servers.ForEach(server => server.Kill());
        Steps.Resume();

        // Polly blocks a thread until its unfinished calls have timed out on the fake clock.
        var stopped = Task.Run(() => Task.WhenAll(servers.Select(server => server.DisposeAsync().AsTask())));
        while (!stopped.Wait(1))
        {
            if (Scheduler.Clock.TakeNext(DateTimeOffset.MaxValue) is { } timer)
                _ = Task.Run(timer);
        }

        Scheduler.RunUntilIdle();
        Database.Dispose();
    }

    private bool IsSilent(string worker) =>
        !Steps.All.Any(step => step.Actor == worker && step.Time > Scheduler.Clock.GetUtcNow().AddMinutes(-10));

    private Server ServerAt(int index)
    {
        if (_servers[index] is { } running)
            return running;

        var server = _servers[index] = new(this, index == 0 ? "A" : "B", _build.Copies[index]);
        var isFirstStart = _replaced.Count == 0;
        if (index == 1 && isFirstStart && ServerA.HasCrashed)
            Story.Note("Server B starts in its place, on the same database.");
        Scheduler.RunUntilIdle();
        if (index == 0 && isFirstStart && Database.Replica != Database.Primary)
            Database.SyncReplica();
        server.StartWorkers();
        return server;
    }
}
