using Fundamentals.Clocks;
using Fundamentals.Exercises.Tests.Repairs;
using Fundamentals.Simulator;
using Parts = (
    System.Func<Fundamentals.Simulator.Client, System.Collections.Generic.Dictionary<string, object>,
        System.Threading.Tasks.Task<int[]>> Load,
    System.Func<Fundamentals.Simulator.Client, int, System.Collections.Generic.Dictionary<string, object>,
        System.Threading.Tasks.Task<bool>> Save,
    System.Action<Fundamentals.Simulator.Service> Server);

namespace Fundamentals.Exercises.Tests.Clocks;

public sealed class PriceFormRepairTests() : RepairTests<Parts>(Chapter05.RepairPriceForm, Vanishes)
{
    private const string Vanishes = "no saved price vanishes unseen";
    private const string Lingers = "a replaced price is gone";
    private const string Disagree = "both cities show the same prices";
    private const string Owner = "Frankfurt";

    private static Parts OneOwner => Browse(db => Number(db, HasCurrentVersion), loadFrom: Owner, saveTo: Owner);

    private static Parts VectorInTheForm => Browse(db => KeepSiblings(db, IsUpToDate));

    private protected override Dictionary<string, Parts> Sound => new()
    {
        ["one owner"] = OneOwner,
        ["one owner, and forms from a replica"] = Browse(db => Number(db, HasCurrentVersion), saveTo: Owner),
        ["a vector in the form"] = VectorInTheForm,
        ["siblings with an idempotency key"] = Browse(KeepSiblingsOncePerForm),
    };

    private protected override Dictionary<string, (string, Parts)> Tempting => new()
    {
        ["a Lamport clock"] = (Vanishes, Browse(db => Number(db, (_, _) => true))),
        ["a version in each city"] = (Vanishes, Browse(db => Number(db, HasCurrentVersion))),
        ["one owner without a version"] = (Vanishes, Browse(db => Number(db, (_, _) => true), Owner, Owner)),
        ["reading the version at the save"] = (Vanishes, OneOwner with { Save = SaveAfterReloading }),
        ["the price as its own version"] =
            (Vanishes, Browse(db => Number(db, (save, held) => save.Form.Prices[0] == held.Euros), Owner, Owner)),
        ["a vector on the server"] = (Vanishes, Browse(KeepSiblingsByTheServersVector)),
        ["stamping a save with the form's vector"] = (Vanishes, Browse(StampWithTheFormsVector)),
        ["siblings without an idempotency key"] = (Lingers, Browse(db => KeepSiblings(db, (_, _) => true))),
        ["siblings that expire"] = (Vanishes, Browse(DropSiblingsAfterHalfAnHour)),
        ["never forgetting a replaced price"] = (Vanishes, Browse(db => KeepSets(db, removesReplaced: true))),
        ["keeping every price"] = (Lingers, Browse(db => KeepSets(db, removesReplaced: false))),
        ["no replication"] = (Disagree, Browse(KeepToItself)),
        ["refusing every save"] = ("every customer is served", Browse(db => Number(db, (_, _) => false))),
        ["ignoring every save"] = (Vanishes, OneOwner with { Save = (_, _, _) => Task.FromResult(true) }),
    };

    private protected override Dictionary<string, string[]> Harms => new()
    {
        [StartingBug] = ["Bob saved 450 €.*both cities show 500 €", "Deliver Bob: .*450 €", "Deliver Bob: .*500 €"],
        ["keeping every price"] = ["Bob saw 500 €.*show 500 € and 600 €", "Deliver Bob: .*saved", "Deliver Bob"],
        ["no replication"] = ["Frankfurt shows 500 €, and Tokyo shows 600 €", "Deliver Bob", "Deliver Ann"],
    };

    [Fact]
    [Trait("Runs", "InCi")]
    public void Check_OneOwner_SaysWhoWaitsInAPartition()
    {
        var verdict = $"{Check(OneOwner)}";

        Assert.Contains("Second goal, not met yet", verdict);
        Assert.Contains("Bob's edit in Tokyo waits out the minute", verdict);
        Assert.Contains("again: both cities show 600 €", verdict);
    }

    [Fact]
    [Trait("Runs", "InCi")]
    public void Check_AVectorInTheForm_SaysThatAPartitionLeavesTwoPrices()
    {
        var verdict = $"{Check(VectorInTheForm)}";

        Assert.Contains("Second goal met", verdict);
        Assert.Contains("again: both cities show 500 € and 600 €", verdict);
    }

    [Fact]
    public void Check_AListThatKeepsDoubling_StopsAtItsFirstHugeBurst()
    {
        var result = Check(Browse(DoubleThePrices));

        Assert.Equal(CheckStatus.Wrong, result.Status);
        Assert.Contains("messages in one step", result.Message);
    }

    private static Parts Browse(Action<Service> server, string? loadFrom = null, string? saveTo = null)
    {
        return (Load, Submit, server);

        async Task<int[]> Load(Client browser, Dictionary<string, object> hiddenFields)
        {
            var form = await browser.Call<Form>(loadFrom ?? browser.Home, "load");
            hiddenFields["form"] = form;
            return form.Prices;
        }

        Task<bool> Submit(Client browser, int euros, Dictionary<string, object> hiddenFields) => browser.Call<bool>(
            saveTo ?? browser.Home, new Save(euros, (Form)hiddenFields["form"], Key: browser.Random.NextDouble()));
    }

    private static async Task<bool> SaveAfterReloading(Client browser, int euros, Dictionary<string, object> fields)
    {
        await OneOwner.Load(browser, fields);
        return await OneOwner.Save(browser, euros, fields);
    }

    private static void Gossip(Service db, Func<object> read) =>
        db.Every(5.Seconds, () => db.Send(db.Name == Owner ? "Tokyo" : Owner, read()));

    private static bool HasCurrentVersion(Save save, Numbered held) => Equals(save.Form.Version, held.Version);

    private static bool IsUpToDate(Save save, Siblings<int> held) => Equals(save.Form.Version, held.Context);

    private static void Number(Service db, Func<Save, Numbered, bool> accepts)
    {
        var held = new Numbered(600, Version: 0);
        db.Map("load", () => new Form([held.Euros], held.Version));
        db.Map((Save save) =>
        {
            if (!accepts(save, held))
                return false;
            held = new Numbered(save.Euros, held.Version + 1);
            return true;
        });
        db.Map((Numbered price) =>
        {
            if ((price.Version, price.Euros).CompareTo((held.Version, held.Euros)) > 0)
                held = price;
        });
        Gossip(db, () => held);
    }

    private static void KeepSiblings(
        Service db, Func<Save, Siblings<int>, bool> accepts, bool trustsForm = true, TimeSpan? expiry = null)
    {
        var held = new Siblings<int>().Write(VersionVector.Zero, "launch", 600);
        db.Map("load", () => new Form([.. held.Values], held.Context));
        db.Map((Save save) =>
        {
            if (!accepts(save, held))
                return false;
            held = held.Write(trustsForm ? (VersionVector)save.Form.Version : held.Context, db.Name, save.Euros);
            return true;
        });
        db.Map((Siblings<int> theirs) => { held = held.Sync(theirs); });
        Gossip(db, () => held);
        if (expiry is { } period)
            db.Every(period, () => { held = held.Write(held.Context, db.Name, held.Values.Min()); });
    }

    private static void StampWithTheFormsVector(Service db)
    {
        Stamped[] held = [new(600, VectorClock.Zero)];
        db.Map("load", () => new Form(
            [.. held.Select(price => price.Euros)],
            held.Aggregate(VectorClock.Zero, (seen, price) => seen.Merge(price.Stamp))));
        db.Map((Save save) =>
        {
            Keep([new(save.Euros, ((VectorClock)save.Form.Version).Increment(db.Name))]);
            return true;
        });
        db.Map((Stamped[] theirs) => Keep(theirs));
        Gossip(db, () => held);

        void Keep(Stamped[] prices)
        {
            var all = held.Union(prices).ToList();
            held = [.. all.Where(price => !all.Exists(other => price.Stamp.HappenedBefore(other.Stamp)))];
        }
    }

    private static void DoubleThePrices(Service db)
    {
        var copies = 1;
        KeepToItself(db);
        db.Map("copy", () => { copies++; });
        db.Every(5.Seconds, () =>
        {
            for (var copy = 0; copy < copies; copy++)
                db.Send(db.Name == Owner ? "Tokyo" : Owner, "copy");
        });
    }

    private static void KeepSiblingsOncePerForm(Service db)
    {
        var keys = new HashSet<double>();
        KeepSiblings(db, (save, _) => keys.Add(save.Key));
    }

    private static void KeepSiblingsByTheServersVector(Service db) =>
        KeepSiblings(db, (_, _) => true, trustsForm: false);

    private static void DropSiblingsAfterHalfAnHour(Service db) => KeepSiblings(db, IsUpToDate, expiry: 30.Minutes);

    private static void KeepSets(Service db, bool removesReplaced)
    {
        var held = new Sets(Saved: [600], Replaced: []);
        db.Map("load", () => new Form([.. held.Saved.Except(held.Replaced)], Version: 0));
        db.Map((Save save) =>
        {
            Merge(new Sets([save.Euros], removesReplaced ? save.Form.Prices : []));
            return true;
        });
        db.Map((Sets theirs) => Merge(theirs));
        Gossip(db, () => held);

        void Merge(Sets other) =>
            held = new([.. held.Saved.Union(other.Saved)], [.. held.Replaced.Union(other.Replaced)]);
    }

    private static void KeepToItself(Service db)
    {
        var euros = 600;
        db.Map("load", () => new Form([euros], Version: 0));
        db.Map((Save save) =>
        {
            euros = save.Euros;
            return true;
        });
    }

    private sealed record Form(int[] Prices, object Version);

    private sealed record Save(int Euros, Form Form, double Key);

    private sealed record Stamped(int Euros, VectorClock Stamp);

    private sealed record Numbered(int Euros, int Version);

    private sealed record Sets(int[] Saved, int[] Replaced);
}
