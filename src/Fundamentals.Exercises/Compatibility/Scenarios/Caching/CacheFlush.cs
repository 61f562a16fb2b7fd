using System.ComponentModel;
using System.Net;
using Fundamentals.Integrations;
using Fundamentals.Serving;
using Fundamentals.Simulator;
using Microsoft.Extensions.Caching.Memory;

namespace Fundamentals.Exercises;

/// <summary>
/// A cold-cache experiment for a shop that is a node, as in earlier releases of chapter 15. For a minute, customers
/// send the node "shop" 100 requests/s, each the number of one of 200 books. The node "database" can serve 25
/// queries/s. The cache starts warm, and is emptied after 15 s.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class CacheFlush
{
    private const int Books = 200;
    private const int Seconds = 60;
    private const int RequestsPerSecond = 100;

    private readonly int[] _queries = new int[Seconds];
    private readonly int[] _successes = new int[Seconds];

    private CacheFlush()
    {
    }

    /// <summary>Gets how many queries the shop sent to the database in each second.</summary>
    public IReadOnlyList<(double Second, double Queries)> Queries =>
        [.. _queries.Select((count, second) => ((double)second, (double)count))];

    /// <summary>Gets the fraction of each second's requests that the shop answered with 200 OK, from 0 to 1.</summary>
    public IReadOnlyList<(double Second, double Fraction)> SuccessRate =>
        [.. _successes.Select((count, second) => ((double)second, (double)count / RequestsPerSecond))];

    /// <summary>Runs the experiment.</summary>
    /// <param name="createShop">Creates the shop, given its cache. The cache's keys are the books' numbers.</param>
    /// <param name="seed">Decides which books the customers request.</param>
    public static CacheFlush Run(Func<IMemoryCache, IStateMachine> createShop, ulong seed = 1)
    {
        ArgumentNullException.ThrowIfNull(createShop);
        var run = new CacheFlush();
        var simulation = new Simulation(seed, new() { Trace = false });
        using var cache = simulation.CreateMemoryCache();
        for (var book = 0; book < Books; book++)
            cache.Set(book, "price", 22.Seconds * (book + 1) / Books); // as if they had been loaded one by one

        simulation.AddNode("shop", createShop(cache));
        simulation.AddNode("database", new Server(40.Milliseconds));
        simulation.AddNode("customers", new Traffic(run._successes));
        using var counter = simulation.Network.Install(message =>
        {
            if (message.To == "database" && simulation.Now < Seconds.Seconds)
                run._queries[(int)simulation.Now.TotalSeconds]++;
            return null;
        });
        simulation.At(15.Seconds, cache.Clear);
        simulation.RunFor((Seconds + 5).Seconds); // Leaves time for the last responses.
        return run;
    }

    private sealed class Traffic(int[] successes) : IStateMachine
    {
        private readonly Dictionary<long, int> _secondOfRequest = [];

        public void Start(INode node) => TimerFired(node, "next customer");

        public void TimerFired(INode node, object timer)
        {
            var request = node.NewRequest();
            _secondOfRequest.Add(request, _secondOfRequest.Count / RequestsPerSecond);
            node.Send("shop", node.Random.Next(Books), request);
            if (_secondOfRequest.Count < Seconds * RequestsPerSecond)
                node.SetTimer(1.Seconds / RequestsPerSecond, timer);
        }

        public void Receive(INode node, Message message)
        {
            if (message.Body is HttpStatusCode.OK)
                successes[_secondOfRequest[message.Request]]++;
        }
    }
}
