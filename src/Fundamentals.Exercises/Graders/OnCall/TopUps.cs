using Fundamentals.Exercises.Repairs;
using Fundamentals.Faults;
using Fundamentals.Histories;
using Fundamentals.Simulator;
using Design = (
    System.Action<Fundamentals.Simulator.Service> Billing,
    System.Action<Fundamentals.Simulator.Service, System.Collections.Generic.List<int>> Primary,
    System.Action<Fundamentals.Simulator.Service> Replica);

namespace Fundamentals.Exercises;

/// <summary>The third incident: an idempotency key that changes while its top-up is in progress.</summary>
internal static class TopUps
{
    private const int ThresholdEuros = 5, TopUpEuros = 20, SpentBefore = 16;

    public static Design Original => (Billing, WalletPrimary, WalletReplica);

    public static string Evidence => Logs.Of(
        start: new(21, 14, 2, 870),
        shoppers => RunWallet(shoppers, Original),
        new ScheduledFault(Fault.LoseMessage("billing", "primary"), TimeSpan.Zero));

    public static Exercise<Func<Design>> Repair() => new RepairIt<Design>(
        "18.6",
        "Repair the top-ups",
        "The bank ignores a repeated key. When can two runs of the job want the same top-up, but have different keys?",
        "A key must stay the same until its top-up is in the wallet, whatever else happens, and then it must change. "
            + "Which fact about the wallet behaves like that?",
        "Let the primary count its credited keys, and make the key from that number instead of the version.")
    {
        Original = Original,
        Scenario = RunWallet,
        Promise = "a low wallet is topped up once, and holds in the end what Ann has paid and not spent",
        WhenSolved = "Here is how long Ann waits for her top-ups.",
    };

    private static bool IsOvercharged(int chargedEuros, int spentEuros) =>
        chargedEuros - spentEuros >= ThresholdEuros + TopUpEuros;

    private static void Billing(Service app)
    {
        app.Every(1.Seconds, async () =>
        {
            var wallet = await app.Call<Wallet>("replica", "load");
            if (wallet.Euros >= ThresholdEuros)
                return;
            var key = $"Ann's top-up {wallet.Version}";
            await CallUntilDone("bank", new Charge(key, "Ann", Cents: 2000));
            await CallUntilDone("primary", new Credit(key, TopUpEuros));
        });

        async Task CallUntilDone(string service, object request)
        {
            try
            {
                await app.Call(service, request);
            }
            catch (Exception error) when (error.IsFailedCall())
            {
                await app.Delay(100.Milliseconds);
                await CallUntilDone(service, request);
            }
        }
    }

    private static void WalletPrimary(Service db, List<int> entries)
    {
        var creditedKeys = new HashSet<string>();
        db.Map("load", () => new Wallet(entries.Sum(), Version: entries.Count));
        db.Map((Credit credit) =>
        {
            if (creditedKeys.Add(credit.Key))
                entries.Add(credit.Euros);
        });
    }

    private static void WalletReplica(Service db)
    {
        Wallet? wallet = null;
        db.Every(700.Milliseconds, async () => wallet = await db.Call<Wallet>("primary", "load"));
        db.Map("load", () => wallet ?? throw new UnavailableException("Still starting"));
    }

    private static void RunWallet(Shoppers shoppers, Design design)
    {
        var sim = shoppers.Simulation;
        var books = new Books(shoppers.Changes);
        var harm = new TopUpHarm(shoppers, books);
        shoppers.SetLatency(10.Milliseconds);
        sim.AddDurableService("bank", books.Bank);
        sim.AddService("billing", design.Billing);
        sim.AddDurableService("replica", design.Replica);
        sim.AddDurableService("primary", db =>
        {
            books.Till(db);
            design.Primary(db, books.Entries);
        });
        sim.AddUser("Ann", async ann =>
        {
            await Task.WhenAll(BuyDuringTheTopUp(), shoppers.Until(ann, () => books.IsToppedUp, "Ann's first top-up"));
            await ann.Delay((1600 + (shoppers.IsStory ? 0 : shoppers.Random.Next(2000))).Milliseconds);
            await Buy(2, books.Balance - 3);
            await shoppers.Until(ann, () => books.IsToppedUp, "her second");

            // Whatever period the design has, Ann buys at the worst moment.
            async Task BuyDuringTheTopUp()
            {
                await shoppers.Until(ann, () => books.ChargedEuros > TopUpEuros || books.IsToppedUp);
                await Buy(1, euros: 1);
            }

            Task Buy(int number, int euros) =>
                shoppers.Retry(ann, () => ann.Call("primary", new Purchase(number, euros)));
        });
        shoppers.Never(
            "Ann pays for a top-up that isn't due",
            () => IsOvercharged(books.ChargedEuros, books.SpentEuros),
            harm.FindOvercharge);
        shoppers.Eventually("the wallet holds what Ann has paid for", () => books.AreBalanced, harm.FindImbalance);
        shoppers.FindUnserved = harm.FindMissingTopUp;
        shoppers.Outcome = () => $"Ann has {TopUpEuros - SpentBefore} euros left, "
            + $"pays {books.ChargedEuros - TopUpEuros}, spends {books.SpentEuros - SpentBefore} "
            + $"and then has {books.Balance}";
        shoppers.Run(aftermath: 2.Seconds, isSettled: () => books.AreBalanced);
    }

    /// <summary>The parts that the learner can't change: the bank, and the purchases from the wallet.</summary>
    internal sealed class Books(Changes changes)
    {
        private readonly HashSet<string> _keys = [];
        private readonly HashSet<int> _purchases = [];

        public List<int> Entries { get; } = [TopUpEuros, -SpentBefore];

        public int ChargedEuros { get; private set; } = TopUpEuros;

        public int SpentEuros { get; private set; } = SpentBefore;

        public int UnspentEuros => ChargedEuros - SpentEuros;

        // This is read after every event, and in a browser, Sum would take much of the check's time.
        public int Balance
        {
            get
            {
                var sum = 0;
                for (var i = 0; i < Entries.Count; i++)
                    sum += Entries[i];
                return sum;
            }
        }

        public bool IsToppedUp => Balance >= ThresholdEuros;

        public bool AreBalanced => Balance == UnspentEuros;

        public void Bank(Service bank)
        {
            changes.Show(bank, () => $"top-ups charged: {_keys.Count}");
            bank.Map((Charge charge) =>
            {
                if (!_keys.Add(charge.Key))
                    return;
                ChargedEuros += charge.Cents / 100;
                bank.Note($"charges {charge.Cents / 100} euros");
            });
        }

        public void Till(Service db)
        {
            changes.Show(db, () => NodeState.Replica($"{Balance} euros"));
            db.Map((Purchase purchase) =>
            {
                if (!_purchases.Add(purchase.Number))
                    return;
                Entries.Add(-purchase.Euros);
                SpentEuros += purchase.Euros;
                db.Note($"Ann spends {purchase.Euros}, has {Balance}");
            });
        }
    }

    private sealed record Wallet(int Euros, int Version);

    private sealed record Credit(string Key, int Euros);

    private sealed record Purchase(int Number, int Euros)
    {
        public override string ToString() => $"spend {Euros}";
    }
}
