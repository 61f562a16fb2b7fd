using Fundamentals.Exercises.Repairs;
using Fundamentals.Simulator;
using Design = (System.Action<Fundamentals.Simulator.Service> Office, System.Func<string, object> CreateBuy);

namespace Fundamentals.Exercises;

/// <summary>Exercise 11.4: two box offices that pass escrowed seats around, and send each transfer once.</summary>
internal static class BoxOffice
{
    public static Exercise<Func<Design>> Repair() => new RepairIt<Design>(
        "11.4",
        "Repair the box office",
        "The giver can't tell whether a transfer arrived. What could it send that's safe to send again and again?",
        "“Add one seat” has to arrive exactly once, but a running total doesn't. Think of the G-Counter: one "
            + "writer per number, numbers that only grow, and gossip.",
        "Replace seatsLeft with two totals, given and received, and compute what's left from them and the buyers. "
            + "Send given in every Transfer, also from office.Every, and merge it into received with Math.Max.")
    {
        Original = (Office, customer => new Buy(customer)),
        Scenario = (shoppers, design) => new SeatSale(shoppers, design).Run(),
        StagedFaults = SeatSale.StagedFaults,
        Promise = "exactly four customers get a ticket, and both cities can sell during a partition",
        WhenSolved = "Your shop sells every seat exactly once. During a partition, a city that has sold its share "
            + "still turns customers away, even if the other one has seats left.",
    };

    private static void Office(Service office)
    {
        var peer = office.Name == "Paris" ? "Tokyo" : "Paris";
        var buyers = new HashSet<string>();
        var seatsLeft = 2;
        var isCustomerWaiting = false;
        office.Map((Buy buy) =>
        {
            if (buyers.Contains(buy.Customer))
                return true;
            isCustomerWaiting = seatsLeft == 0;
            if (isCustomerWaiting)
            {
                office.Send(peer, new NeedSeat());
                return false;
            }

            seatsLeft--;
            buyers.Add(buy.Customer);
            return true;
        });
        office.Map((NeedSeat _) =>
        {
            if (seatsLeft == 0 || isCustomerWaiting)
                return;
            seatsLeft--;
            office.Send(peer, new Transfer(Seats: 1));
        });
        office.Map((Transfer transfer) => seatsLeft += transfer.Seats);
        office.Show(() => $"{buyers.Count} sold, {seatsLeft} left");
    }

    private sealed record Buy(string Customer);

    private sealed record NeedSeat;

    private sealed record Transfer(int Seats);
}
