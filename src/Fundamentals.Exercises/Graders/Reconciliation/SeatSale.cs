using Fundamentals.Charts.Diagrams;
using Fundamentals.Exercises.Repairs;
using Fundamentals.Faults;
using Fundamentals.Simulator;
using static Fundamentals.Exercises.Repairs.Evidence;
using Arrival = (string Name, string City, int StartMs);
using Design = (System.Action<Fundamentals.Simulator.Service> Office, System.Func<string, object> CreateBuy);

namespace Fundamentals.Exercises;

/// <summary>One run of a <see cref="BoxOffice"/>: five customers want four seats. Only their tickets count.</summary>
internal sealed class SeatSale(Shoppers shoppers, Design design)
{
    private static readonly FaultSchedule Partition =
        new(new ScheduledFault(Fault.Partition(["Paris"], ["Tokyo"]), TimeSpan.Zero, Shoppers.Outage));

    /// <summary>Paris's request comes again after Mei is served, and whatever Tokyo then sends is lost.</summary>
    private static readonly FaultSchedule LossAfterLastRequest = new(
        new ScheduledFault(Fault.DuplicateMessage("Paris", "Tokyo", delay: 2.Seconds), TimeSpan.Zero),
        new ScheduledFault(Fault.PartitionOneWay(["Tokyo"], ["Paris"]), At: 2.Seconds, For: 1.Seconds));

    /// <summary>Paris needs only one more seat, so a second one that is sent there has to come back.</summary>
    private static readonly Arrival[] BothCities =
    [
        ("Ann", "Paris", 0),
        ("Cleo", "Paris", 100),
        ("Mei", "Paris", 200),
        ("Tom", "Tokyo", 4000),
        ("Bob", "Tokyo", 4250),
    ];

    /// <summary>Tokyo's two seats are on their way at the same time, and Bob still asks when both are sold.</summary>
    private static readonly Arrival[] OnlyParis =
    [
        ("Ann", "Paris", 0),
        ("Cleo", "Paris", 100),
        ("Mei", "Paris", 200),
        ("Tom", "Paris", 250),
        ("Bob", "Paris", 500),
    ];

    private const int Seats = 4;

    /// <summary>Enough for a seat that shouldn't exist to reach the last customer from the other city.</summary>
    private const int TriesAfterSellingOut = 3;

    private const int LatestStartMs = 2000;

    private static readonly TimeSpan CallTimeout = 1.Seconds;
    private static readonly TimeSpan Pause = 1.Seconds;
    private static readonly string[] Cities = ["Paris", "Tokyo"];

    private readonly Simulation _sim = shoppers.Simulation;
    private readonly List<Purchase> _tickets = [];
    private readonly List<Purchase> _refusals = [];

    /// <summary>Gets the faults for <see cref="BothCities"/>. Searching it too would double a check's time.</summary>
    public static FaultSchedule[] StagedFaults { get; } = [Partition, LossAfterLastRequest];

    private bool IsSoldOut => _tickets.Count >= Seats;

    public void Run()
    {
        var story = StagedFaults.Contains(shoppers.Faults) ? BothCities : OnlyParis;
        shoppers.SetLatency(40.Milliseconds);
        foreach (var city in Cities)
            _sim.AddDurableService(city, design.Office);
        foreach (var (name, city, startMs) in story.Select(Vary))
            _sim.AddUser(name, at: city, after: startMs.Milliseconds, KeepAsking);

        shoppers.Never("a fifth seat is sold", () => _tickets.Count > Seats, FindFifthTicket);
        shoppers.Eventually("all four seats are sold", () => IsSoldOut, FindUnsoldSeat);
        if (ReferenceEquals(shoppers.Faults, Partition))
            shoppers.Eventually("both cities sell during a partition", () => Cities.All(HasSoldEarly), FindIdleCity);
        shoppers.Outcome = () => $"{_tickets.Count} of {Seats} seats sold";
        shoppers.Run();
    }

    private static string ListNames(IEnumerable<Client> customers) => string.Join(", and ", customers
        .GroupBy(customer => customer.Home, customer => customer.Name)
        .Select(names => $"{Words.List([.. names])} in {names.Key}"));

    private Arrival Vary(Arrival customer) =>
        shoppers.IsStory
            ? customer
            : (customer.Name, shoppers.Random.Pick(Cities), shoppers.Random.Next(LatestStartMs));

    private async Task<string> KeepAsking(Client customer)
    {
        var triesLeft = TriesAfterSellingOut;
        while (true)
        {
            var hasTicket = await TryBuy(customer);
            var purchase = new Purchase(customer, _sim.Now, _sim.Trace.Current);
            if (hasTicket)
            {
                _tickets.Add(purchase);
                return "gets a ticket";
            }

            _refusals.Add(purchase);
            var isSaleOver = IsSoldOut && _sim.Now >= _sim.Effects.CalmSince && !shoppers.IsLong;
            if (isSaleOver)
                triesLeft--;
            var isOutOfTime = _sim.Now + Pause + CallTimeout >= shoppers.Deadline;
            if (triesLeft == 0 || isOutOfTime)
                return "gets none";
            await customer.Delay(Pause);
        }
    }

    private async Task<bool> TryBuy(Client customer)
    {
        // Throwing is slow, and a search fails thousands of requests.
        var call = customer.Call<bool>(customer.Home, design.CreateBuy(customer.Name), CallTimeout);
        await ((Task)call).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        var hasFailed = call.Exception?.InnerException?.IsFailedCall() is true;
        return !hasFailed && await call;
    }

    private bool HasSoldEarly(string city) =>
        _tickets.Exists(ticket => ticket.Customer.Home == city && ticket.At < Shoppers.Outage);

    private Harm FindFifthTicket() => HarmOf(
        $"Five customers got tickets for four seats: {ListNames(_tickets.Select(ticket => ticket.Customer))}.",
        MarkEnd(_tickets[^1], "gets the fifth ticket"));

    private Harm FindUnsoldSeat()
    {
        var buyers = _tickets.ConvertAll(ticket => ticket.Customer);
        var quietSince = TimeScale.Max(_sim.Effects.CalmSince, _tickets.LastOrDefault()?.At ?? TimeSpan.Zero);
        var lastRefusals = _refusals.FindAll(refusal => refusal.At >= quietSince);

        // If a customer's ticket got lost on its way, the others may be right to get none.
        var marked = lastRefusals.Find(WasSentTicket) ?? lastRefusals.FirstOrDefault();
        return HarmOf(
            $"Only {_tickets.Count} of the {Seats} seats reached a customer, although "
                + $"{ListNames(_sim.Clients.Except(buyers))} kept asking for three minutes.",
            MarkEnd(marked, "gets no ticket, now or later"));
    }

    private bool WasSentTicket(Purchase refusal) =>
        _sim.Trace.SendsTo(refusal.Customer.Name).Any(sent => sent.Message!.Body is true);

    private Harm FindIdleCity()
    {
        var city = Cities.First(each => !HasSoldEarly(each));
        return HarmOf(
            $"No customer in {city} got a ticket while the cities were cut off from each other.",
            MarkEnd(_refusals.Find(refusal => refusal.Customer.Home == city), $"gets no ticket from {city}"));
    }

    // The reader's code is in the box office, so the mark goes on its response, unless the call timed out.
    private HarmMark? MarkEnd(Purchase? attempt, string result)
    {
        if (attempt is null)
            return null;
        var end = _sim.Trace.EventWith(attempt.EventId);
        var marked = end.Kind is TraceKind.Deliver ? _sim.Trace.SendOf(end) : end;
        return marked.Mark($"{attempt.Customer.Name} {result}.");
    }

    /// <summary>One request, with the time and the event at which its customer got a response or timed out.</summary>
    private sealed record Purchase(Client Customer, TimeSpan At, long EventId);
}
