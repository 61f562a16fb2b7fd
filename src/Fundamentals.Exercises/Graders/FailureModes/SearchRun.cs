using System.Net;
using Fundamentals.Faults;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises;

/// <summary>Sends one trial's customers to a web server, and records what happens to them.</summary>
internal sealed class SearchRun
{
    private const string ServerName = "Web server";
    private const int DurationSeconds = 30;

    private static readonly TimeSpan CustomerTimeout = 2.Seconds;

    private readonly Simulation _sim = new(seed: 1);
    private readonly SearchDatabase _database;
    private readonly Client _browsers;
    private Second _second = new();
    private int _customers;
    private int _unanswered;

    private SearchRun(SearchTrial trial, Action<Service> server)
    {
        Trial = trial;
        _database = new(() => trial.StallLeftAt(_sim.Now));
        _sim.AddService(SearchDatabase.Name, _database.Start);
        _sim.AddService(ServerName, server);
        _browsers = _sim.AddUser("Customers", _ => Task.CompletedTask);
        _sim.Network.Connect(_browsers.Name, ServerName, new() { Latency = TimeSpan.Zero });
    }

    public SearchTrial Trial { get; }

    public List<Second> Seconds { get; } = [];

    public List<Loss> Losses { get; } = [];

    /// <summary>Gets whether the server responded with OK but without the database's results.</summary>
    public bool HasSkippedWork { get; private set; }

    /// <summary>Gets the server's first unhandled exception, or null.</summary>
    public ThrownError? Error => _sim.Trace.FirstError;

    public int ServedPercent => 100 * (_customers - Losses.Count) / _customers;

    /// <summary>Gets the time from the trigger's end until the last lost customer arrived, rounded up.</summary>
    public int RecoverySeconds =>
        (int)Math.Ceiling(Losses.Select(loss => (loss.ArrivedAt - Trial.End).TotalSeconds).Append(0).Max());

    public string Outcome => $"serves {ServedPercent}% of customers" + RecoverySeconds switch
    {
        _ when Losses.Count == 0 => "",
        _ when IsFailingAtEnd => " and doesn't recover",
        0 => " and recovers at once",
        > SearchJudge.MaxRecoverySeconds and var seconds => $" and still loses some {seconds} s later",
        var seconds => $" and recovers in {seconds} s",
    };

    private bool IsFailingAtEnd => Losses.Exists(loss => loss.ArrivedAt > DurationSeconds.Seconds - CustomerTimeout);

    private int DatabaseBacklog => _sim.StateOf<int>(SearchDatabase.Name);

    public static SearchRun Of(SearchTrial trial, Action<Service> server, Action<Simulation> watch)
    {
        var run = new SearchRun(trial, server);
        watch(run._sim);
        run.Play();
        return run;
    }

    private void Play()
    {
        foreach (var fault in Trial.Faults)
            new FaultSchedule(new ScheduledFault(fault, SearchTrial.Start, Trial.Length)).Install(_sim);
        var random = _sim.Random("arrivals");
        AddCustomers(Trial.Load * DurationSeconds, TimeSpan.Zero, DurationSeconds.Seconds, random);
        AddCustomers(Trial.ExtraCustomers, SearchTrial.Start, Trial.Length, random);
        while (Seconds.Count < DurationSeconds)
        {
            _sim.RunFor(1.Seconds);
            _second.InServer = _unanswered;
            _second.InDatabase = DatabaseBacklog;
            Seconds.Add(_second);
            _second = new();
        }

        // The last customers still get both of their attempts.
        _sim.RunFor(2 * CustomerTimeout);
    }

    // Each customer arrives within a slot of their own, so that no chance burst decides a verdict.
    private void AddCustomers(int count, TimeSpan from, TimeSpan length, RandomStream random)
    {
        for (var slot = 0; slot < count; slot++)
        {
            _customers++;
            var query = $"topic {_customers}";
            var arrival = from + (length * (slot + random.NextDouble()) / count);
            _sim.At(arrival, () => Send(query, arrival, isRetry: false));
        }
    }

    private void Send(string query, TimeSpan arrival, bool isRetry)
    {
        var isWaiting = true;
        _second.Sent++;
        _unanswered++;
        _browsers.Send(ServerName, new SearchRequest(query, _sim.GetUtcNow(), Receive));
        _sim.At(_sim.Now + CustomerTimeout, () => Fail(isRejected: false));

        void Receive(HttpStatusCode status, string? results)
        {
            _unanswered--;
            var isOk = status is HttpStatusCode.OK;
            var hasResults = isOk && _database.HasReturned(query, results);
            HasSkippedWork |= isOk && !hasResults;
            if (!hasResults)
                Fail(isRejected: true);
            else if (isWaiting)
                _second.InTime++;
            isWaiting = false;
        }

        void Fail(bool isRejected)
        {
            if (!isWaiting)
                return;
            isWaiting = false;
            if (isRetry)
                Losses.Add(new(arrival, isRejected, DatabaseBacklog));
            else
                Send(query, arrival, isRetry: true);
        }
    }

    /// <summary>A customer whose retry failed too.</summary>
    /// <param name="ArrivedAt">When the customer first tried.</param>
    /// <param name="IsRejected">Whether the retry got an error, as opposed to timing out.</param>
    /// <param name="DatabaseBacklog">The queries in the database when the customer left.</param>
    public sealed record Loss(TimeSpan ArrivedAt, bool IsRejected, int DatabaseBacklog);

    /// <summary>The requests of one second, and those that are unanswered at its end.</summary>
    public sealed class Second
    {
        public int Sent { get; set; }

        public int InTime { get; set; }

        public int InServer { get; set; }

        public int InDatabase { get; set; }
    }
}
