using Fundamentals.Exercises.Tests.Repairs;
using Fundamentals.Simulator;
using Shop = (System.Action<Fundamentals.Simulator.Service> Office, System.Func<string, object> CreateBuy);

namespace Fundamentals.Exercises.Tests.Reconciliation;

public sealed class BoxOfficeTests() : RepairTests<Shop>(Chapter11.RepairBoxOffice, Unsold)
{
    private const string Unsold = "all four seats are sold";
    private const string Oversold = "a fifth seat is sold";
    private const string Idle = "both cities sell during a partition";

    private protected override Dictionary<string, Shop> Sound => new()
    {
        ["gossiped totals"] = Create(GossipTotals),
        ["an outbox with IDs"] = Create(till => UseOutbox(till)),
        ["uneven shares"] = Create(GossipTotals, seatsInParis: 3),
    };

    private protected override Dictionary<string, (string, Shop)> Tempting => new()
    {
        ["fixed shares"] = (Unsold, Create(_ => () => { })),
        ["all seats start in Paris"] = (Idle, Create(GossipTotals, seatsInParis: 4)),
        ["taking it back"] = (Oversold, Create(TakeBackAfterFailure)),
        ["deducting after the call"] = (Oversold, Create(DeductAfterCall)),
        ["retrying"] = (Oversold, Create(RetryAddition)),
        ["totals, retried in the handler"] = (Unsold, Create(RetryTotal)),
        ["totals, sent once"] = (Unsold, Create(SendTotalOnce)),
        ["remembering only the highest ID"] = (Unsold, Create(till => UseOutbox(till, keepsOnlyHighest: true))),
        ["giving up after 20 attempts"] = (Unsold, Create(till => UseOutbox(till, attempts: 20))),
        ["taking it back after 20 attempts"] =
            (Oversold, Create(till => UseOutbox(till, attempts: 20, takesBack: true))),
        ["selling to everyone"] = (Oversold, (office => office.Map((Buy _) => true), name => new Buy(name))),
        ["selling to nobody"] = (Unsold, (office => office.Map((Buy _) => false), name => new Buy(name))),
    };

    private protected override Dictionary<string, string[]> Harms => new()
    {
        [StartingBug] = ["3 of the 4 seats.*Mei and .* in Paris", "Send Paris: Mei gets no ticket"],
        ["fixed shares"] = ["2 of the 4 seats", "Send Paris: Mei gets no ticket"],
        ["all seats start in Paris"] = ["No customer in Tokyo", "Send Tokyo: Tom gets no ticket"],
        ["taking it back"] = ["Five customers", "Send Paris: Tom gets the fifth ticket"],
    };

    /// <param name="addTransfers">Maps the receiving side of a transfer, and returns what gives a seat away.</param>
    /// <param name="seatsInParis">How many of the four seats start in Paris.</param>
    private static Shop Create(Func<Till, Action> addTransfers, int seatsInParis = 2)
    {
        return (StartOffice, name => new Buy(name));

        void StartOffice(Service office)
        {
            var till = new Till(office, office.Name == "Paris" ? seatsInParis : 4 - seatsInParis);
            var giveSeat = addTransfers(till);
            office.Map((Buy buy) => till.TrySell(buy.Customer));
            office.Map("need a seat", () =>
            {
                if (till.HasSpareSeat)
                    giveSeat();
            });
        }
    }

    private static Action SendTotalOnce(Till till)
    {
        till.Office.Map((int total) => till.Received = Math.Max(till.Received, total));
        return () => till.Office.Send(till.Peer, ++till.Given);
    }

    private static Action GossipTotals(Till till)
    {
        till.Office.Every(2.Seconds, () => till.Office.Send(till.Peer, till.Given));
        return SendTotalOnce(till);
    }

    private static Action RetryTotal(Till till)
    {
        till.Office.Map((int total) => till.Received = Math.Max(till.Received, total));
        return () => _ = till.RetryAsync(++till.Given);
    }

    private static Action RetryAddition(Till till)
    {
        till.Office.Map("add one", () => till.Received++);
        return () =>
        {
            till.Given++;
            _ = till.RetryAsync("add one");
        };
    }

    private static Action TakeBackAfterFailure(Till till)
    {
        till.Office.Map("add one", () => till.Received++);
        return () => _ = GiveAsync();

        async Task GiveAsync()
        {
            till.Given++;
            var hasArrived = await till.TryCallAsync("add one");
            if (!hasArrived)
                till.Given--;
        }
    }

    private static Action DeductAfterCall(Till till)
    {
        till.Office.Map("add one", () => till.Received++);
        return () => _ = GiveAsync();

        async Task GiveAsync()
        {
            var hasArrived = await till.TryCallAsync("add one");
            if (hasArrived)
                till.Given++;
        }
    }

    private static Action UseOutbox(
        Till till, bool keepsOnlyHighest = false, int attempts = int.MaxValue, bool takesBack = false)
    {
        var attemptsLeft = new SortedDictionary<int, int>();
        var inbox = new HashSet<int>();
        var lastId = 0;
        till.Office.Map((Transfer transfer) =>
        {
            var isKnown = keepsOnlyHighest ? inbox.Any(id => id >= transfer.Id) : inbox.Contains(transfer.Id);
            if (!isKnown)
                till.Received++;
            inbox.Add(transfer.Id);
            till.Office.Send(till.Peer, new Ack(transfer.Id));
        });
        till.Office.Map((Ack ack) => attemptsLeft.Remove(ack.Id));
        till.Office.Every(1.Seconds, () => attemptsLeft.Keys.ToList().ForEach(SendOrGiveUp));
        return () =>
        {
            till.Given++;
            attemptsLeft[++lastId] = attempts;
        };

        void SendOrGiveUp(int id)
        {
            if (attemptsLeft[id] == 0)
            {
                attemptsLeft.Remove(id);
                till.Given -= takesBack ? 1 : 0;
                return;
            }

            attemptsLeft[id]--;
            till.Office.Send(till.Peer, new Transfer(id));
        }
    }

    /// <summary>The part that the designs have in common: one city's sales, and its calls to the other city.</summary>
    private sealed class Till(Service office, int share)
    {
        private readonly HashSet<string> _buyers = [];
        private bool _isCustomerWaiting;

        public Service Office => office;

        public string Peer => office.Name == "Paris" ? "Tokyo" : "Paris";

        public int Given { get; set; }

        public int Received { get; set; }

        public bool HasSpareSeat => SeatsLeft > 0 && !_isCustomerWaiting;

        private int SeatsLeft => share + Received - Given - _buyers.Count;

        public bool TrySell(string customer)
        {
            if (_buyers.Contains(customer))
                return true;
            _isCustomerWaiting = SeatsLeft <= 0;
            if (_isCustomerWaiting)
                office.Send(Peer, "need a seat");
            else
                _buyers.Add(customer);
            return !_isCustomerWaiting;
        }

        public async Task<bool> TryCallAsync(object request)
        {
            try
            {
                await office.Call(Peer, request);
                return true;
            }
            catch (Exception error) when (error.IsFailedCall())
            {
                return false;
            }
        }

        public async Task RetryAsync(object request)
        {
            while (!await TryCallAsync(request))
                await office.Delay(500.Milliseconds);
        }
    }

    private sealed record Buy(string Customer);

    private sealed record Transfer(int Id);

    private sealed record Ack(int Id);
}
