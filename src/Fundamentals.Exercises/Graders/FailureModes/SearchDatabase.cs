using Fundamentals.Simulator;

namespace Fundamentals.Exercises;

/// <summary>The search page's bottleneck. It runs every query in order, even one whose caller has timed out.</summary>
/// <param name="stallLeft">Returns how long a query that starts now is held up.</param>
internal sealed class SearchDatabase(Func<TimeSpan> stallLeft)
{
    public const string Name = "Database";
    public const int Cores = 4;

    private static readonly TimeSpan QueryTime = 200.Milliseconds;

    private readonly HashSet<(string Query, string? Results)> _answered = [];

    /// <summary>Says whether these results came from the database, so that a server can't skip the work.</summary>
    public bool HasReturned(string query, string? results) => _answered.Contains((query, results));

    /// <summary>Starts the service, whose state is the number of queries that are queued or running.</summary>
    public void Start(Service db)
    {
        var received = 0;
        var finished = 0;
        db.Map(async (string query) =>
        {
            // All queries take equally long, so taking the cores in turn is the same as sharing one queue.
            var core = received % Cores;
            received++;
            using (await db.Lock(core))
                await db.Delay(stallLeft() + QueryTime);
            finished++;

            var results = $"books about {query}";
            _answered.Add((query, results));
            return results;
        });
        db.Show(() => received - finished);
    }
}
