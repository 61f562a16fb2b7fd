using System.Net;

/// <summary>Queries a book's price, and returns null if the response comes too late.</summary>
/// <remarks>It doesn't throw, because thousands of exceptions are slow in a browser.</remarks>
static async Task<Price?> TryQueryAsync(Client app, int book, TimeSpan timeout)
{
    var query = app.Call("Database", book, Timeout.InfiniteTimeSpan);
    var first = await Task.WhenAny(query, app.Delay(timeout));
    return first == query ? new Price(20) : null;
}

/// <summary>What happened to the requests that arrived in one second.</summary>
class Counts
{
    public int Requests;
    public int Misses;
    public int Served;
    public int Refused;
    public int TimedOut;

    /// <summary>The greatest length of the database's queue.</summary>
    public int Queued;

    /// <summary>Whether any request found the whole cache empty.</summary>
    public bool WasEmpty;

    public double ServedPercent => 100.0 * Served / Requests;

    /// <summary>Counts a request's response.</summary>
    public void Add(HttpStatusCode status)
    {
        if (status == HttpStatusCode.OK)
            Served++;
        else if (status == HttpStatusCode.GatewayTimeout)
            TimedOut++;
        else
            Refused++;
    }
}

/// <summary>A product page with cache-aside, which counts what happens to its requests.</summary>
class ProductPage(IMemoryCache cache)
{
    /// <summary>How long a price stays in the cache.</summary>
    public TimeSpan Ttl;

    /// <summary>How long a request waits for its query.</summary>
    public TimeSpan Timeout;

    /// <summary>The database, whose queue the charts show.</summary>
    public Server Database = null!;

    /// <summary>The counts for each second of the run.</summary>
    public readonly List<Counts> Seconds = [];

    /// <summary>The limit on the queries in flight, or null if there is none.</summary>
    public virtual int? MaxQueries => null;

    /// <summary>Serves one request for a book.</summary>
    public async Task ServeAsync(Client app, int book)
    {
        if (Seconds.Count <= app.Now.TotalSeconds)
            Seconds.Add(new());
        var counts = Seconds[^1];
        counts.Requests++;
        counts.WasEmpty |= cache is MemoryCache { Count: 0 };
        counts.Queued = Math.Max(counts.Queued, Database.QueueLength);
        if (cache.TryGetValue(book, out _))
        {
            counts.Add(HttpStatusCode.OK);
            return;
        }
        counts.Misses++;
        counts.Add(await LoadAndFillAsync(app, book));
    }

    /// <summary>Compares the longest wait in the database's queue with the timeout.</summary>
    public string ExplainQueue(double waitSeconds)
    {
        if (waitSeconds <= Timeout.TotalSeconds)
            return $"The queue stays within the timeout: {waitSeconds:0.##} s at most.";
        if (Seconds.Exists(counts => counts.Queued > MaxQueries))
        {
            return "A timeout frees its slot while its query stays queued, "
                + "so the queue outgrows the limit.";
        }
        return $"The queue grows to {waitSeconds:0.#} s, "
            + $"but the timeout is {Timeout.TotalSeconds} s.";
    }

    /// <summary>Handles a miss. It fills the cache only if the response comes in time.</summary>
    protected virtual async Task<HttpStatusCode> LoadAndFillAsync(Client app, int book)
    {
        var price = await TryQueryAsync(app, book, Timeout);
        if (price is null)
            return HttpStatusCode.GatewayTimeout;
        cache.Set(book, price, Ttl);
        return HttpStatusCode.OK;
    }
}

/// <summary>Fills a cache as on a normal day, with entries that expire one by one.</summary>
void WarmCache(IMemoryCache cache, int books, TimeSpan ttl)
{
    const double CachedShare = 0.9; // The others have just expired.
    for (var book = 0; book < CachedShare * books; book++)
    {
        var timeLeft = 1.1 * ttl * (book + 1) / books;
        cache.Set(book, new Price(20), timeLeft);
    }
}

/// <summary>Requests random books at a steady rate, without waiting for the responses.</summary>
async Task SendTraffic(
    Client app, ProductPage page, int books, int perSecond, int seconds, int firstBook = 0)
{
    for (var sent = 1; sent <= perSecond * seconds; sent++)
    {
        _ = page.ServeAsync(app, firstBook + app.Random.Next(books));
        var nextAt = 1.Seconds * sent / perSecond;
        await app.Delay(nextAt - app.Now);
    }
    await app.Delay(page.Timeout); // The last requests are still waiting.
}

/// <summary>The lesson of the game in which you set the query limit.</summary>
const string LimitLesson = "From this limit on, a full queue takes longer than the timeout.";

/// <summary>A finished run in which the cache was cleared, with its outcome and charts.</summary>
/// <param name="name">The design's name in the charts.</param>
/// <param name="sim">The run.</param>
/// <param name="page">The page that served its requests.</param>
/// <param name="capacity">The queries per second that the database can handle.</param>
class FlushRun(string name, Simulation sim, ProductPage page, double capacity)
{
    const double HealthyPercent = 95;
    const double DownPercent = 50;

    readonly List<Counts> seconds = page.Seconds;

    /// <summary>The share of the requests that were served in the last ten seconds.</summary>
    public double FinalPercent => seconds.TakeLast(10).Sum(second => second.ServedPercent) / 10;

    /// <summary>Whether most requests still fail at the end.</summary>
    public bool StaysDown => seconds[^1].ServedPercent < DownPercent;

    /// <summary>The outcome's color in a game.</summary>
    public OutcomeKind Kind =>
        StaysDown ? OutcomeKind.Harm
        : FinalPercent < HealthyPercent ? OutcomeKind.Refused
        : OutcomeKind.Safe;

    /// <summary>What the shop does, such as "is back in 6 s".</summary>
    public string Outcome
    {
        get
        {
            if (StaysDown)
                return "doesn't recover";
            var downAt = seconds.FindIndex(ClearedAt ?? 0, s => s.ServedPercent < HealthyPercent);
            if (downAt < 0)
                return "stays up";
            var backAt = seconds.FindIndex(downAt + 1, s => s.ServedPercent >= HealthyPercent);
            if (backAt < 0 || FinalPercent < HealthyPercent)
                return $"serves {FinalPercent:0}%";
            return $"is back in {backAt - (ClearedAt ?? downAt)} s";
        }
    }

    // A cache that starts empty, or that drains during an outage, hasn't been cleared.
    int? ClearedAt
    {
        get
        {
            var emptyAt = seconds.FindIndex(1, second => second.WasEmpty);
            var wasUp = emptyAt > 0 && seconds[emptyAt - 1].ServedPercent >= DownPercent;
            return wasUp ? emptyAt : null;
        }
    }

    Series Misses => Plot("misses", second => second.Misses, Palette.Demand);

    Series Queue => Plot("queued", second => second.Queued / capacity, Palette.Waiting);

    Series[] Responses =>
    [
        Plot("served", second => second.Served, Palette.Success),
        Plot("refused", second => second.Refused, Palette.Neutral),
        Plot("timed out", second => second.TimedOut, Palette.Harm),
    ];

    /// <summary>Charts the misses, the database's queue and the responses.</summary>
    public Picture DrawLoad()
    {
        var subject = ClearedAt is null ? "The shop" : "After its cache is emptied, the shop";
        var limit = Series.Theory("database capacity", [0, seconds.Count], _ => capacity);
        var responses = Responses.Where(series => series.Points.Any(point => point.Y > 0));
        var run = Describe("", [ExplainMisses(), ExplainQueue(), ExplainResponses()],
            (new("cache misses", "per second"), [Misses, limit]),
            (new("database queue", "seconds of work"), [Queue]),
            (new("requests", "per second"), [.. responses]));
        return DashboardChart.OfRuns($"{subject} {Outcome}", new("time", "s"), run);
    }

    /// <summary>Charts this run beside one without a query limit.</summary>
    public Picture DrawBeside(FlushRun other) => DashboardChart.OfRuns(
        $"With a {name.ToLower()}, the shop {Outcome}",
        new("time", "s"),
        other.DescribeBriefly("No query limit", [other.ExplainQueue()]),
        DescribeBriefly(name, [ExplainQueue(), ExplainResponses()]));

    DashboardRun DescribeBriefly(string heading, ChartNote[] notes) => Describe(heading, notes,
        (new("database queue", "seconds of work"), [Queue]),
        (new("requests", "per second"), Responses));

    DashboardRun Describe(
        string heading, ChartNote[] notes, params (Axis, IReadOnlyList<Series>)[] panels)
    {
        List<FaultPeriod> faults = [.. FaultPeriod.Of(sim.Faults.Schedule)];
        if (ClearedAt is int at)
            faults.Add(new("cache emptied", at - 0.5, at + 0.5));
        return new(heading, panels) { Notes = notes, Faults = faults, IsFailure = StaysDown };
    }

    // Each second's count is drawn in the middle of that second.
    Series Plot(string label, Func<Counts, double> measure, string color)
    {
        var points = seconds.Select((counts, index) => (index + 0.5, measure(counts)));
        return new(label, [.. points]) { IsArea = true, Color = color };
    }

    ChartNote ExplainMisses()
    {
        var peak = seconds.Max(second => second.Misses);
        var nearPeak = Misses.Points.First(point => point.Y >= 0.9 * peak);
        var subject = ClearedAt is null
            ? $"With a TTL of {page.Ttl.TotalSeconds} s, misses"
            : "Misses";
        var text = $"{subject} reach {peak / capacity:0.#} times what the database can answer.";
        return new(text, nearPeak.X);
    }

    ChartNote ExplainQueue()
    {
        var (longestAt, longestWait) = Queue.Points.MaxBy(point => point.Y);
        return new(page.ExplainQueue(longestWait), longestAt, "queued");
    }

    // A chart leaves out a note that has no text.
    ChartNote ExplainResponses()
    {
        const double AtSeconds = 18;
        var areQueriesLate = StaysDown && seconds[^1].TimedOut > 0;
        var isShedding = seconds.Exists(second => second.Refused > 0);
        var text =
            areQueriesLate ? "Only hits are served. No query returns in time to refill the cache."
            : isShedding ? "The misses that get through refill the cache."
            : "";
        return new(text, AtSeconds, "requests") { IsHarm = areQueriesLate };
    }
}
