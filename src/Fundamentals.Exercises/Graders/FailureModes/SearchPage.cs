using System.Net;
using Fundamentals.Exercises.Repairs;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises;

/// <summary>A web server with so many workers that its backlog forms in the database, out of its reach.</summary>
internal static class SearchPage
{
    private const int Workers = 50;

    public static Exercise<Func<Action<Service>>> Repair() => new RepairIt<Action<Service>>(
        "8.4",
        "Repair the search page",
        "Where do the requests pile up in the chart? What happens to a query after its worker has timed out?",
        "You can only shed requests that are still in your own queue. Send the database no more than it can run at "
            + "once, and then make sure that a worker takes only requests that have time to finish.",
        "Use four workers, one for each query that the database can run. Before a worker calls the database, let it "
            + "respond with a 503 instead if app.Now - request.ArrivedAt is more than about 0.8 s.")
    {
        Original = SearchServer,
        Measure = (server, watch) => SearchJudge.Measure(SearchServer, server, watch),
        Promise = "the shop serves most of its customers, and recovers by itself",
        WhenSolved = "The shop now recovers by itself. The database is no faster, so some customers are still turned "
            + "away, but new requests finish in time again.",
    };

    private static void SearchServer(Service app)
    {
        var queue = new Queue<SearchRequest>();
        var idleWorkers = Workers;
        app.Map(async (SearchRequest request) =>
        {
            queue.Enqueue(request);
            if (idleWorkers == 0)
                return;
            idleWorkers--;
            while (queue.Count > 0)
                await Search(app, queue.Dequeue());
            idleWorkers++;
        });
    }

    // The notebook catches the exception instead. Here that would slow down every check in the browser.
    private static async Task Search(Service app, SearchRequest request)
    {
        var call = app.Call<string>(SearchDatabase.Name, request.Query, timeout: 1.Seconds);
        await ((Task)call).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (call.IsCompletedSuccessfully)
            request.Respond(HttpStatusCode.OK, await call);
        else
            request.Respond(HttpStatusCode.ServiceUnavailable);
    }
}
