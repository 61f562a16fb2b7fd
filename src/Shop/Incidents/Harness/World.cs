using System.Diagnostics.CodeAnalysis;

namespace Incidents.Harness;

/// <summary>One run of a scenario: a new database, up to two servers, the outside services and a clock.</summary>
internal sealed class World : IDisposable
{
    public const string RealClockNote = "The tests run on a fake clock, so background jobs must take their time "
        + "and their delays from TimeProvider.";

    // Each leap lets every worker poll once. There are enough for a message to pass through several workers.
    private static readonly int[] LeapSeconds = [1, 1, 2, 5, 10, 30, 30, 60, 60, 120, 300, 300, 300, 300, 300];

    private readonly ShopBuild _build = ShopBuild.Current;
    private readonly Server?[] _servers = new Server?[2];

    public World(int trapAt, bool hasSeparateReplica)
    {
        Database = _build.CreateDatabase(hasSeparateReplica);
        Scheduler = new(Database);
        Story = new(Scheduler);
        Steps = new(Scheduler, Story, trapAt);
        Network = new(this);
    }

    public ITestDatabase Database { get; }

    public Scheduler Scheduler { get; }

    public Story Story { get; }

    public Steps Steps { get; }

    public Network Network { get; }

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

    public Customer Customer(string name) => new(this, name);

    /// <summary>Lets time pass, with every poll and timeout in order.</summary>
    public void Wait(TimeSpan duration) => Scheduler.RunFor(duration);

    /// <summary>Lets half an hour pass, so that the background workers can finish whatever is left.</summary>
    public void Settle(int halfHours = 1)
    {
        foreach (var seconds in Enumerable.Repeat(LeapSeconds, halfHours).SelectMany(leaps => leaps))
        {
            _ = Server;
            Scheduler.Leap(TimeSpan.FromSeconds(seconds));
        }

        Story.Note(halfHours == 1 ? "Half an hour has passed." : $"{halfHours / 2.0} hours have passed.");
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
        var servers = _servers.OfType<Server>().ToList();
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

    private Server ServerAt(int index)
    {
        if (_servers[index] is { } running)
            return running;

        var server = _servers[index] = new(this, index == 0 ? "A" : "B", _build.Copies[index]);
        if (index == 1 && ServerA.HasCrashed)
            Story.Note("Server B starts in its place, on the same database.");
        Scheduler.RunUntilIdle();
        server.StartWorkers();
        return server;
    }
}
