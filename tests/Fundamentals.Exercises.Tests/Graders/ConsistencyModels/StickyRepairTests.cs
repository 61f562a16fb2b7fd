using Fundamentals.Exercises.Tests.Repairs;
using Fundamentals.Histories;
using Fundamentals.Simulator;
using Parts = (
    System.Func<Fundamentals.Simulator.Client, string, System.Collections.Generic.Dictionary<string, int>,
        System.Threading.Tasks.Task> Save,
    System.Func<Fundamentals.Simulator.Client, System.Collections.Generic.Dictionary<string, int>,
        System.Threading.Tasks.Task<string>> Load,
    System.Action<Fundamentals.Simulator.Service> Database);

namespace Fundamentals.Exercises.Tests.ConsistencyModels;

public sealed class StickyRepairTests() : RepairTests<Parts>(Chapter04.RepairStickySession, Vanishes)
{
    private const string Vanishes = "edit vanishes", A = "Replica A", B = "Replica B";
    private const string Later = "edit vanishes. One save and one reload are safe";

    private protected override Dictionary<string, Parts> Sound => new()
    {
        ["a token"] = (SaveAsync, LoadWithToken, Database(_ => Task.CompletedTask)),
        ["the newest of two answers"] = (SaveAsync, LoadFromBothReplicas, Database(copies => copies[0])),
        ["polling until the replica catches up"] = (SaveAsync, PollUntilCurrent, DatabaseThatResends),
        ["no fallback"] = (SaveAsync, LoadFrom(200, A), Database(copies => copies[0])),
        ["waiting for both"] = (SaveAsync, LoadFrom(200, A, B), Database(Task.WhenAll)),
        ["only the primary"] = (SaveAsync, LoadFrom(200, "Primary"), Database(_ => Task.CompletedTask)),
    };

    private protected override Dictionary<string, (string, Parts)> Tempting => new()
    {
        ["a longer timeout"] = (Vanishes, (SaveAsync, LoadFrom(30_000, A, B), Database(copies => copies[0]))),
        ["more retries"] = (Vanishes, (SaveAsync, LoadFrom(1000, A, A, A, A, A, A, B), Database(copies => copies[0]))),
        ["waiting for either"] = (Vanishes,
            (SaveAsync, LoadFrom(200, A, B), Database(copies => Task.WhenAny(copies).Unwrap()))),
        ["waiting a while for B"] = (Vanishes,
            (SaveAsync, LoadFrom(200, A, B), Database(copies => Task.WhenAll(copies[0], Task.WhenAny(copies[1]))))),
        ["a replica as the last resort"] = (Vanishes,
            (SaveAsync, LoadFrom(200, A, "Primary", B), Database(copies => copies[0]))),
        ["the primary for one reload"] = (Later, PrimaryWhile((_, cookies) => cookies["reloads"] < 1)),
        ["the primary for 100 reloads"] = (Later, PrimaryWhile((_, cookies) => cookies["reloads"] < 100)),
        ["the primary for a day"] = (Later, PrimaryFor(24.Hours)),
        ["the primary for five minutes, with resending"] = (Later,
            PrimaryFor(5.Minutes) with { Database = DatabaseThatResends }),
        ["only the first save's token"] = (Later, (SaveFirstToken, LoadWithToken, Database(_ => Task.CompletedTask))),
        ["dropping a token that a replica has reached"] = (Later,
            (SaveAsync, LoadAndDropToken, Database(_ => Task.CompletedTask))),
        ["counting her own saves"] = (Later, (SaveAndCount, LoadWithToken, Database(_ => Task.CompletedTask))),
        ["a fallback without the token after an error"] = (Vanishes,
            (SaveAsync, LoadAnyAfterAnError, Database(_ => Task.CompletedTask))),
        ["refusing a second save"] = ("isn't served", (SaveOnce, LoadWithToken, Database(_ => Task.CompletedTask))),
        ["a constant"] = (Vanishes, Original with { Load = (_, _) => Task.FromResult("Oak St") }),
        ["refusing to load"] = ("served",
            Original with { Load = (_, _) => Task.FromException<string>(new TimeoutException()) }),
    };

    private protected override Dictionary<string, string[]> Harms => new()
    {
        [StartingBug] = ["saved “Oak St”.* showed “Elm St”", "Send Primary", "Send Replica B"],
        ["waiting for either"] = ["showed “Elm St”", "Send Primary", "Send Replica A"],
        ["refusing to load"] = ["Ann was still waiting for her reload"],
    };

    [Theory]
    [InlineData("a token", "Second goal met")]
    [InlineData("only the primary", "Her reload reaches the primary even when nothing fails")]
    [InlineData("no fallback", "While Replica A is down, Ann's save waits for it")]
    [InlineData("polling until the replica catches up", "While Replica A is down, her reload waits for it")]
    [Trait("Runs", "InCi")]
    public void Check_ASoundDesign_JudgesTheSecondGoal(string design, string verdict) =>
        Assert.Contains(verdict, Check(Sound[design]).Message);

    [Fact]
    [Trait("Runs", "InCi")]
    public void Check_AReplicaThatPassesReadsOn_MissesTheSecondGoal()
    {
        var result = Check((SaveAsync, (app, _) => app.Call<string>(A, "forward"), Forwarder));

        Assert.Contains("Her reload reaches the primary", result.Message);

        static void Forwarder(Service db)
        {
            Database(_ => Task.CompletedTask)(db);
            db.Map("forward", async () => (await db.Call<Copy>("Primary", "load")).Address);
        }
    }

    [Fact]
    [Trait("Runs", "InCi")]
    public void Check_AFailureThatNeedsAPartitionAndACrash_ListsBothInWords()
    {
        var waitsForA = PrimaryFor(5.Minutes) with { Database = Database(copies => copies[0]) };

        var result = Check(waitsForA with { Load = LoadFromPrimaryAndLaterFromAnyReplica });

        Assert.Matches("(?s)partition separates Primary and Replica A from Replica B.*Replica A crashes", result.Tried);

        static Task<string> LoadFromPrimaryAndLaterFromAnyReplica(Client app, Dictionary<string, int> cookies)
        {
            var isRecent = app.Now < cookies["savedAtSeconds"].Seconds + 5.Minutes;
            return (isRecent ? LoadFrom(200, "Primary") : LoadFrom(200, A, B))(app, cookies);
        }
    }

    [Fact]
    public void Check_TheOriginal_StripesTheStaleReplica() =>
        Assert.Matches("Replica B holds: Elm St v41 .*out of date", Check(Original).Diagram!.AltText);

    private static Parts PrimaryFor(TimeSpan period) =>
        PrimaryWhile((app, cookies) => app.Now < cookies["savedAtSeconds"].Seconds + period);

    private static Parts PrimaryWhile(Func<Client, Dictionary<string, int>, bool> isRecent)
    {
        return (Save, Load, Database(_ => Task.CompletedTask));

        static async Task Save(Client app, string address, Dictionary<string, int> cookies)
        {
            await app.Call("Primary", address);
            cookies["savedAtSeconds"] = (int)app.Now.TotalSeconds;
            cookies["reloads"] = 0;
        }

        async Task<string> Load(Client app, Dictionary<string, int> cookies)
        {
            var copy = await app.Call<Copy>(isRecent(app, cookies) ? "Primary" : A, "load");
            cookies["reloads"]++;
            return copy.Address;
        }
    }

    private static async Task SaveFirstToken(Client app, string address, Dictionary<string, int> cookies) =>
        cookies.TryAdd("token", (await app.Call<Copy>("Primary", address)).Position);

    private static async Task SaveAndCount(Client app, string address, Dictionary<string, int> cookies)
    {
        var saved = await app.Call<Copy>("Primary", address);
        cookies["token"] = cookies.TryGetValue("token", out var token) ? token + 1 : saved.Position;
    }

    private static async Task<string> LoadAnyAfterAnError(Client app, Dictionary<string, int> cookies)
    {
        try
        {
            return await LoadFrom(200, "Primary")(app, cookies);
        }
        catch (UnavailableException)
        {
            return await LoadFrom(200, B)(app, cookies);
        }
    }

    private static Task SaveOnce(Client app, string address, Dictionary<string, int> cookies) =>
        cookies.Count == 0 ? SaveAsync(app, address, cookies) : Task.FromException(new TimeoutException());

    private static async Task<string> LoadAndDropToken(Client app, Dictionary<string, int> cookies)
    {
        if (!cookies.TryGetValue("token", out var token))
            return await LoadFrom(200, A, B)(app, cookies);
        var copy = await app.Call<Copy>(A, "load");
        if (copy.Position < token)
            return await LoadFrom(200, "Primary")(app, cookies);
        cookies.Remove("token");
        return copy.Address;
    }

    private static async Task<string> LoadFromBothReplicas(Client app, Dictionary<string, int> cookies)
    {
        var copies = await Task.WhenAll(app.Call<Copy>(A, "load"), app.Call<Copy>(B, "load"));
        return copies.MaxBy(copy => copy.Position)!.Address;
    }

    private static async Task<string> PollUntilCurrent(Client app, Dictionary<string, int> cookies)
    {
        while (true)
        {
            var copy = await app.Call<Copy>(A, "load");
            if (copy.Position >= cookies["token"])
                return copy.Address;
            await app.Delay(500.Milliseconds);
        }
    }

    private static void DatabaseThatResends(Service db)
    {
        var held = new Copy("Elm St", 41);
        db.Map("load", () => held);
        db.Map((Copy copy) => held = copy.Position > held.Position ? copy : held);
        db.Map((string address) => held = new Copy(address, held.Position + 1));
        if (db.Name == "Primary")
            db.Every(1.Seconds, () => db.Send(A, held));
    }

    private static async Task SaveAsync(Client app, string address, Dictionary<string, int> cookies) =>
        cookies["token"] = (await app.Call<Copy>("Primary", address)).Position;

    private static async Task<string> LoadWithToken(Client app, Dictionary<string, int> cookies)
    {
        var copy = await app.Call<Copy>(app.Random.Pick([A, B]), "load");
        return (copy.Position < cookies["token"] ? await app.Call<Copy>("Primary", "load") : copy).Address;
    }

    private static Func<Client, Dictionary<string, int>, Task<string>> LoadFrom(int timeoutMs, params string[] servers) =>
        async (app, cookies) =>
        {
            try
            {
                return (await app.Call<Copy>(servers[0], "load", timeout: timeoutMs.Milliseconds)).Address;
            }
            catch (TimeoutException) when (servers.Length > 1)
            {
                return await LoadFrom(timeoutMs, servers[1..])(app, cookies);
            }
        };

    private static Action<Service> Database(Func<Task[], Task> awaitCopies) => db =>
    {
        var held = new Copy("Elm St", 41);
        db.Map("load", () => held);
        db.Map((Copy copy) => held = copy.Position > held.Position ? copy : held);
        db.Map(async (string address) =>
        {
            var saved = held = new Copy(address, held.Position + 1);
            await awaitCopies([db.Call(A, saved, 300.Milliseconds), db.Call(B, saved, 300.Milliseconds)]);
            return saved;
        });
    };

    private sealed record Copy(string Address, int Position);
}
