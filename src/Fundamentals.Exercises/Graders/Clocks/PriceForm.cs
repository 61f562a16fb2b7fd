using Fundamentals.Exercises.Repairs;
using Fundamentals.Faults;
using Fundamentals.Simulator;
using Design = (
    System.Func<Fundamentals.Simulator.Client, System.Collections.Generic.Dictionary<string, object>,
        System.Threading.Tasks.Task<int[]>> Load,
    System.Func<Fundamentals.Simulator.Client, int, System.Collections.Generic.Dictionary<string, object>,
        System.Threading.Tasks.Task<bool>> Save,
    System.Action<Fundamentals.Simulator.Service> Server);

namespace Fundamentals.Exercises;

/// <summary>Exercise 5.4: a price that admins edit in two cities, where the latest wall-clock stamp wins.</summary>
internal static class PriceForm
{
    public const string Frankfurt = "Frankfurt", Tokyo = "Tokyo";
    public const int OpeningPrice = 600;

    // The other seeds' failures are shorter to explain, so this story comes late.
    private const int FormLeftOpenSeed = 20;

    public static readonly string[] Cities = [Frankfurt, Tokyo];

    private static Design Original => (LoadForm, SaveForm, CityServer);

    private static FaultSchedule Partition =>
        new(new ScheduledFault(Fault.Isolate(Tokyo), TimeSpan.Zero, Shoppers.Outage));

    public static Exercise<Func<Design>> Repair() => new RepairIt<Design>(
        "5.4",
        "Repair the price form",
        "When a save arrives, how could the server tell which prices that admin had in front of her?",
        "The form has to carry a stamp of what it showed, so that the server can refuse a save that is out of "
            + "date. Two cities can't check that for each other, so either one city takes every save, or each keeps "
            + "the other's concurrent price as a sibling.",
        "Number the saves, put that version in hiddenFields, and send every load and save to Frankfurt, which returns "
            + "false if its version has changed. For the second goal, stay in the admin's city and make the version a "
            + "VectorClock: the Merge of all the siblings' stamps.")
    {
        Original = Original,
        Scenario = RunEdits,
        Measure = ComparePartitions,
        Promise = "both cities end up showing every saved price that no admin has seen, and none that was replaced",
        WhenSolved = "In a partition, either one city's admins wait, or someone has to choose between prices later.",
        SecondGoal = new("admins in both cities can save during a partition", FindWaitingAdmin),
    };

    private static async Task<int[]> LoadForm(Client browser, Dictionary<string, object> hiddenFields)
    {
        var price = await browser.Call<CityPrice>(browser.Home, "load");
        return [price.Euros];
    }

    private static Task<bool> SaveForm(Client browser, int euros, Dictionary<string, object> hiddenFields) =>
        browser.Call<bool>(browser.Home, new Save(euros));

    private static void CityServer(Service db)
    {
        var otherCity = db.Name == Frankfurt ? Tokyo : Frankfurt;
        var held = new CityPrice(OpeningPrice, Stamp: 0);
        db.Map("load", () => held);
        db.Map((Save save) =>
        {
            Keep(new CityPrice(save.Euros, Stamp: db.Now.ToUnixTimeMilliseconds()));
            return true;
        });
        db.Map((CityPrice price) => Keep(price));
        db.Every(5.Seconds, () => db.Send(otherCity, held));
        db.Show(() => $"{held.Euros} €");

        void Keep(CityPrice price)
        {
            if ((price.Stamp, price.Euros).CompareTo((held.Stamp, held.Euros)) > 0)
                held = price;
        }
    }

    private static void RunEdits(Shoppers shoppers, Design design)
    {
        var admins = new PriceAdmins(shoppers, design);
        if (shoppers.IsStory)
        {
            // In the long run, Bob hasn't heard of Ann's price, so that a design has siblings to keep for an hour.
            var bobStartsMs = shoppers.IsLong ? 300 : 6000;
            admins.Add("Ann", Frankfurt, startMs: 0, euros: 500, looksAgain: true);

            // He goes back to the opening price, so a price can't serve as its own version.
            admins.Add("Bob", Tokyo, bobStartsMs, OpeningPrice, looksAgain: true);
        }
        else if (shoppers.Simulation.Seed == FormLeftOpenSeed)
        {
            // While Mei's form is open, Ann saves from the same version, and Bob replaces Ann's price.
            admins.Add("Mei", Frankfurt, startMs: 0, euros: 550, looksAgain: false, firstFormOpenFor: 14.Seconds);
            admins.Add("Ann", Frankfurt, startMs: 1000, euros: 500, looksAgain: true);
            admins.Add("Bob", Tokyo, startMs: 7000, euros: 450, looksAgain: true);
        }
        else
        {
            // Mei shares a city with another admin. The story leaves her out, to keep the search quick.
            var random = shoppers.Random;
            var spreadMs = random.Pick([50, 500, 12_000]);
            admins.Add("Ann", Frankfurt, random.Next(spreadMs), euros: 500, looksAgain: true);
            admins.Add("Bob", Tokyo, random.Next(spreadMs), euros: 450, looksAgain: true);
            admins.Add("Mei", random.Pick(Cities), random.Next(spreadMs), euros: 550, looksAgain: false);
        }

        admins.Run();
    }

    private static string? FindWaitingAdmin(Func<FaultSchedule, Shoppers> runStory) =>
        runStory(Partition).Waits.Find(wait => wait.End is null || wait.End >= Shoppers.Outage) is { } blocked
            ? $"{blocked.Client.Name} in {blocked.Client.Home} has to wait until it heals."
            : null;

    private static Measurement ComparePartitions(Design design, Action<Simulation> watch)
    {
        var when = $"After a partition, in which Bob sets {OpeningPrice} € again";
        return new() { Costs = [[when, DescribeEnding(design), DescribeEnding(Original)]] };

        string DescribeEnding(Design compared)
        {
            var sim = new Simulation(seed: 1);
            var shoppers = new Shoppers(sim) { Faults = Partition };
            watch(sim);
            sim.At(TimeSpan.Zero, () => Partition.Install(sim));
            RunEdits(shoppers, compared);
            return shoppers.Outcome();
        }
    }

    private sealed record CityPrice(int Euros, long Stamp);

    private sealed record Save(int Euros);
}
