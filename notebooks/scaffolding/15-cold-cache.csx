using System.Net;

// Defines the product page.
// Returns null instead of throwing, because thousands of exceptions are slow in a browser.
static async Task<Price?> TryQueryAsync(Client app, int book, TimeSpan timeout)
{
    var query = app.Call("Database", book, Timeout.InfiniteTimeSpan);
    return await Task.WhenAny(query, app.Delay(timeout)) == query ? new Price(20) : null;
}

// What happened in one second.
class Counts
{
    public int Requests, Misses, Served, Refused, TimedOut, Queued;
    public bool WasEmpty;
    public double ServedPercent => 100.0 * Served / Requests;
}

class ProductPage(IMemoryCache cache)
{
    public TimeSpan Ttl, Timeout;
    public Server Database = null!;
    public readonly List<Counts> Seconds = [];
    public virtual int? MaxQueries => null;

    public string ExplainQueue(double waitSeconds) => waitSeconds <= Timeout.TotalSeconds
        ? $"The queue stays within the timeout: {waitSeconds:0.##} s at most."
        : Seconds.Exists(counts => counts.Queued > MaxQueries)
        ? "A timeout frees its slot while its query stays queued, so the queue outgrows the limit."
        : $"The queue grows to {waitSeconds:0.#} s, but the timeout is {Timeout.TotalSeconds} s.";

    public async Task ServeAsync(Client app, int book)
    {
        if (Seconds.Count <= app.Now.TotalSeconds)
            Seconds.Add(new());
        var counts = Seconds[^1];
        counts.Requests++;
        counts.WasEmpty |= cache is MemoryCache { Count: 0 };
        counts.Queued = Math.Max(counts.Queued, Database.QueueLength);
        var isHit = cache.TryGetValue(book, out _);
        counts.Misses += isHit ? 0 : 1;
        _ = (isHit ? HttpStatusCode.OK : await LoadAndFillAsync(app, book)) switch
        {
            HttpStatusCode.OK => counts.Served++,
            HttpStatusCode.GatewayTimeout => counts.TimedOut++,
            _ => counts.Refused++,
        };
    }

    protected virtual async Task<HttpStatusCode> LoadAndFillAsync(Client app, int book)
    {
        var price = await TryQueryAsync(app, book, Timeout);
        if (price is null)
            return HttpStatusCode.GatewayTimeout;
        cache.Set(book, price, Ttl);
        return HttpStatusCode.OK;
    }
}

// Warms a cache, and sends it traffic.
void WarmCache(IMemoryCache cache, int books, TimeSpan ttl)
{
    for (var book = 0; book < 0.9 * books; book++)   // The others have just expired.
        cache.Set(book, new Price(20), 1.1 * ttl * (book + 1) / books);   // Loaded one by one.
}

async Task SendTraffic(Client app, ProductPage page, int books, int perSecond, int seconds,
    int firstBook = 0)
{
    for (var i = 0; i < perSecond * seconds; i++)
    {
        _ = page.ServeAsync(app, firstBook + app.Random.Next(books));
        await app.Delay(1.Seconds * (i + 1) / perSecond - app.Now);
    }
    await app.Delay(page.Timeout);   // The last requests are still waiting.
}

const string LimitLesson = "From this limit on, a full queue takes longer than the timeout.";

// Sums up a finished run, and charts it.
class FlushRun(string name, Simulation sim, ProductPage page, double capacity)
{
    readonly List<Counts> seconds = page.Seconds;
    int EmptyAt => seconds.FindIndex(1, s => s.WasEmpty)   // A cold start or a drain isn't a flush.
        is > 0 and var at && seconds[at - 1].ServedPercent >= 50 ? at : -1;
    int DownAt => seconds.FindIndex(Math.Max(EmptyAt, 0), s => s.ServedPercent < 95);
    int BackAt => seconds.FindIndex(DownAt + 1, s => s.ServedPercent >= 95);
    public double FinalPercent => seconds.TakeLast(10).Sum(s => s.ServedPercent) / 10;
    public bool StaysDown => seconds[^1].ServedPercent < 50;
    public string Outcome => StaysDown ? "doesn't recover" : DownAt < 0 ? "stays up"
        : BackAt < 0 || FinalPercent < 95 ? $"serves {FinalPercent:0}%"
        : $"is back in {BackAt - (EmptyAt < 0 ? DownAt : EmptyAt)} s";
    public OutcomeKind Kind =>
        StaysDown ? OutcomeKind.Harm : FinalPercent < 95 ? OutcomeKind.Refused : OutcomeKind.Safe;

    public Picture DrawLoad() => DashboardChart.OfRuns(
        (EmptyAt < 0 ? "The" : "After its cache is emptied, the") + $" shop {Outcome}",
        new("time", "s"), Describe("", rows: .., sentences: ..));
    public Picture DrawBeside(FlushRun other) => DashboardChart.OfRuns(
        $"With a {name.ToLower()}, the shop {Outcome}", new("time", "s"),
        other.Describe("No query limit", 1.., 1..2), Describe(name, 1.., 1..));

    DashboardRun Describe(string heading, Range rows, Range sentences)
    {
        Series Area(string line, Func<Counts, double> measure, string color) => // Drawn mid-second.
            new(line, [.. seconds.Select((counts, i) => (i + 0.5, measure(counts)))])
                { IsArea = true, Color = color };
        var misses = Area("misses", s => s.Misses, Palette.Demand);
        var queue = Area("queued", s => s.Queued / capacity, Palette.Waiting);
        Series[] requests = [Area("served", s => s.Served, Palette.Success),
            Area("refused", s => s.Refused, Palette.Neutral),
            Area("timed out", s => s.TimedOut, Palette.Harm)];
        (Axis, IReadOnlyList<Series>)[] panels =
        [
            (new("cache misses", "per second"),
                [misses, Series.Theory("database capacity", [0, seconds.Count], _ => capacity)]),
            (new("database queue", "seconds of work"), [queue]),
            (new("requests", "per second"),
                [.. requests.Where(line => heading != "" || line.Points.Any(p => p.Y > 0))]),
        ];
        var (waitAt, wait) = queue.Points.MaxBy(p => p.Y);
        var (peak, isLate) = (seconds.Max(s => s.Misses), StaysDown && seconds[^1].TimedOut > 0);
        var lead = EmptyAt < 0 ? $"With a TTL of {page.Ttl.TotalSeconds} s, misses" : "Misses";
        ChartNote[] notes =
        [
            new($"{lead} reach {peak / capacity:0.#} times what the database can answer.",
                misses.Points.First(point => point.Y >= 0.9 * peak).X),
            new(page.ExplainQueue(wait), waitAt, "queued"),
            new(isLate ? "Only hits are served. No query returns in time to refill the cache."
                : seconds.All(s => s.Refused == 0) ? ""
                : "The misses that get through refill the cache.", 18, "requests")
                { IsHarm = isLate },
        ];
        List<FaultPeriod> faults = [.. FaultPeriod.Of(sim.Faults.Schedule)];
        if (EmptyAt > 0) faults.Add(new("cache emptied", EmptyAt - 0.5, EmptyAt + 0.5));
        return new(heading, panels[rows])
            { Notes = notes[sentences], Faults = faults, IsFailure = StaysDown };
    }
}
