using System.Net;
using Fundamentals.Charts.Diagrams;
using Fundamentals.Exercises.Repairs;
using Fundamentals.Faults;
using Fundamentals.Integrations;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises.StayingUp;

/// <summary>Runs one checkout page through one situation after another, and records each customer's visit.</summary>
internal sealed class CheckoutTraffic
{
    // For each situation. Only a retry that outlives its customer takes that many.
    private const int MaxEvents = 100_000;

    private static readonly TimeSpan OneWay = 10.Milliseconds;
    private static readonly TimeSpan CustomerEvery = 100.Milliseconds;
    private static readonly TimeSpan LongestWait = 30.Seconds;
    private static readonly TimeSpan UnansweredTimeShown = 500.Milliseconds;

    // Long enough for an open breaker to let calls through again.
    private static readonly TimeSpan SituationLength = 2.Minutes;

    private readonly Simulation _sim;
    private readonly Dictionary<string, CheckoutVisit> _visits = [];
    private readonly Action<Service> _design;
    private readonly Action<Simulation> _watch;

    public CheckoutTraffic(Action<Service> design, Action<Simulation> watch, bool isTraced = false)
    {
        _sim = new(seed: 1, new() { Trace = isTraced, Link = new() { Latency = OneWay }, EventBudget = MaxEvents });
        _design = design;
        _watch = watch;
        _sim.AddService("shop", design);
        _sim.AddService("stock", app => app.MapPost("/reservations/{customer}", request => Reserve(app, request)));
        _sim.AddService("delivery", app => app.MapGet("/dates/{customer}", request => Estimate(app, request)));
    }

    public IEnumerable<CheckoutVisit> Visits => _visits.Values;

    /// <inheritdoc cref="Measurement.CalmError"/>
    public ThrownError? CalmError { get; private set; }

    /// <summary>Plays the situations again with a log, up to a visit's.</summary>
    /// <param name="visit">The visit to mark.</param>
    /// <param name="retried">The dependency whose second request is the damage, or null if the response is.</param>
    /// <param name="damage">What's wrong with the response.</param>
    public LoggedRun Replay(CheckoutVisit visit, string? retried, string damage) => new(_watch, record =>
    {
        // A page that never responds may be retrying, and its first attempts say the most.
        TimeSpan? end = visit.Wait >= LongestWait && retried is null ? visit.Start + UnansweredTimeShown : null;
        var traffic = PlayAgain(visit.Situation, _watch, record, end);

        // The shortfall already says what was expected and what happened.
        return Evidence.HarmOf(sentence: "", traffic.Mark(visit, retried, damage));
    });

    public List<CheckoutVisit> Play(CheckoutSituation situation, TimeSpan? end = null)
    {
        var warmUpLength = situation.WarmUp * CustomerEvery;
        AddCustomers(CheckoutSituation.Healthy with { Customers = situation.WarmUp }, TimeSpan.Zero);
        var visits = AddCustomers(situation, warmUpLength);
        _watch(_sim);
        using var stockOutage = situation.Stock == Health.Refusing ? _sim.Faults.Refuse("stock") : null;
        using var deliveryOutage = situation.Delivery == Health.Refusing ? _sim.Faults.Refuse("delivery") : null;
        try
        {
            _sim.RunUntil(end ?? _sim.Now + warmUpLength + SituationLength);
        }
        catch (EndlessRunException) when (!_sim.Trace.IsOn)
        {
            // Finding the loop takes a trace, so let a traced run throw instead.
            PlayAgain(situation, _watch, record: _ => { });
            throw;
        }
        catch (EndlessRunException endless)
        {
            endless.Tried = situation.Name;
            endless.Repeat = record => PlayAgain(situation, watch: _ => { }, record);
            throw;
        }

        if (situation == CheckoutSituation.Healthy)
            CalmError = _sim.Trace.FirstError;
        return visits;
    }

    private CheckoutTraffic PlayAgain(
        CheckoutSituation last, Action<Simulation> watch, Action<Simulation> record, TimeSpan? end = null)
    {
        var traffic = new CheckoutTraffic(_design, watch, isTraced: true);
        record(traffic._sim);
        foreach (var situation in CheckoutSituation.All.TakeWhile(earlier => earlier != last))
            traffic.Play(situation);
        traffic.Play(last, end);
        return traffic;
    }

    private static async Task CheckOut(Client user, CheckoutVisit visit)
    {
        var request = new HttpCall("POST", $"/checkout/{visit.Customer}", HttpPayload.Empty);
        var call = user.Call<HttpReply>("shop", request, LongestWait);

        // Throwing is slow in a browser.
        await ((Task)call).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        visit.Wait = user.Now - visit.Start;
        if (call.Exception?.InnerException is { } error)
        {
            visit.Response = error.Message;
            return;
        }

        var reply = await call;
        visit.Response = reply.Payload.Text is { Length: > 0 } text
            ? $"HTTP {reply.Status}: {text}"
            : $"HTTP {reply.Status}";
        if (reply.Status < (int)HttpStatusCode.BadRequest)
            visit.Page = reply.Payload.Text;
    }

    private async Task<HttpReply> Respond(Service app, Health health, string text)
    {
        await app.Delay(health.RoundTrip - 2 * OneWay);
        if (health == Health.Disconnecting)
            _sim.Faults.Begin(Fault.FailResponse(app.Name, "shop"));
        return health.Status is HttpStatusCode.OK ? HttpReply.OfText(text) : HttpReply.Of((int)health.Status);
    }

    private HarmMark?[] Mark(CheckoutVisit visit, string? retried, string damage)
    {
        var trace = _sim.Trace;
        if (retried is not null)
        {
            var requests = trace.SendsTo(retried).Where(sent => sent.Message!.Body is HttpCall call && IsForVisit(call));
            var pages = Visits.Where(each => each.Situation == visit.Situation).ToList();
            var repeats = pages.Count(each => (retried == "stock" ? each.Posts : each.Gets).Count > 1);
            return
            [
                requests.FirstOrDefault().Mark($"The shop calls {retried}."),
                requests.ElementAtOrDefault(1).Mark($"It calls again, as it does for {repeats} of {pages.Count} pages."),
            ];
        }

        var response = trace.SendsTo(visit.Customer).FirstOrDefault();
        return response.Exists()
            ? [response.Mark(damage)]
            : [trace.SendsFrom(visit.Customer).FirstOrDefault().Mark("This request gets no response in time.")];

        bool IsForVisit(HttpCall call) => call.Path.EndsWith($"/{visit.Customer}", StringComparison.Ordinal);
    }

    private List<CheckoutVisit> AddCustomers(CheckoutSituation situation, TimeSpan delay)
    {
        List<CheckoutVisit> visits = [];
        for (var number = 1; number <= situation.Customers; number++)
        {
            var after = delay + number * CustomerEvery;
            var visit = new CheckoutVisit(_visits.Count, number, situation, _sim.Now + after);
            visits.Add(visit);
            _visits.Add(visit.Customer, visit);
            _sim.AddUser(visit.Customer, after, user => CheckOut(user, visit));
        }

        return visits;
    }

    private Task<HttpReply> Reserve(Service app, HttpCall request)
    {
        var visit = _visits[request.RouteValue("customer")];
        visit.Posts.Add((SentAfter(visit), visit.Situation.Stock));
        return Respond(app, visit.Situation.Stock, visit.Reservation);
    }

    private Task<HttpReply> Estimate(Service app, HttpCall request)
    {
        var visit = _visits[request.RouteValue("customer")];
        var health = visit.Gets is [] ? visit.Situation.FirstDeliveryFor(visit.Number) : visit.Situation.Delivery;
        visit.Gets.Add((SentAfter(visit), health));
        return Respond(app, health, visit.Date);
    }

    private TimeSpan SentAfter(CheckoutVisit visit) => _sim.Now - OneWay - visit.Start;
}
