using Fundamentals.Exercises.Repairs;
using Fundamentals.Histories;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises.Tests.Repairs;

/// <summary>A slip in the C# is reported as what it is, instead of as a flaw of the design.</summary>
public sealed class VerdictTests
{
    [Fact]
    public void Check_ASetThatIsAlreadyFull_NamesItAndLeavesItAlone()
    {
        var processedKeys = Enumerable.Range(0, 1000).Select(number => $"order {number}").ToHashSet();

        var result = Check(Pay, (db, charges) => db.Map((Order order) =>
        {
            if (processedKeys.Add(order.Key))
                charges.Add(order.Key);
        }));

        Assert.StartsWith("Move “processedKeys”", result.Message);
        Assert.Equal(1000, processedKeys.Count);
    }

    [Fact]
    public void Check_AListThatIsOnlyRead_IsNotBlamed()
    {
        List<string> servers = ["ledger"];

        var result = Check((shop, key) => shop.Call(servers[0], new Order(key)), ChargeEveryTime);

        Assert.Contains("Invariant broken: an order is charged twice", result.Message);
    }

    [Fact]
    public void Check_AVariableThatChangesOnlyAfterAFault_NamesIt()
    {
        var timeouts = 0;

        var result = Check(PayAndCount, ChargeEveryTime);

        Assert.StartsWith("Move “timeouts”", result.Message);

        async Task PayAndCount(Client shop, string key)
        {
            try
            {
                await Pay(shop, key);
            }
            catch (TimeoutException)
            {
                timeouts++;
                throw;
            }
        }
    }

    [Fact]
    public void Check_AHandlerThatThrows_NamesWhatItsCallerGets()
    {
        var result = Check(Pay, (db, charges) => db.Map((Order order) =>
        {
            if (charges.Contains(order.Key))
                throw new System.Data.DuplicateNameException("Duplicate key");
            charges.Add(order.Key);
        }));

        Assert.Matches(
            "ledger throws DuplicateNameException .*line .*Duplicate key.* as an UnavailableException",
            result.Message);
    }

    [Theory]
    [InlineData("in a service")]
    [InlineData("in a request")]
    [InlineData("after a timeout")]
    public void Check_ARealDelay_SaysWhatToUse(string place)
    {
        var result = place switch
        {
            "in a service" => Check(Pay, (db, _) => db.Map(async (Order _) => await WaitForReal())),
            "in a request" => Check((_, _) => WaitForReal(), ChargeEveryTime),
            _ => Check(PayOrWait, ChargeEveryTime),
        };

        Assert.Contains(".Delay", result.Message);
        Assert.Equal(CheckStatus.CannotSimulate, result.Status);

        static async Task WaitForReal() => await Task.Delay(1.Hours, CancellationToken.None);

        static async Task PayOrWait(Client shop, string key)
        {
            try
            {
                await Pay(shop, key);
            }
            catch (TimeoutException)
            {
                await WaitForReal();
            }
        }
    }

    [Fact]
    [Trait("Runs", "InCi")]
    public void Check_ARealDelayOnlyAfterAnError_IsNotTakenForAPass()
    {
        var result = Check(PayOrWait, (db, charges) => db.Map((Order order) =>
        {
            if (!charges.Contains(order.Key))
                charges.Add(order.Key);
        }));

        Assert.Equal(CheckStatus.CannotSimulate, result.Status);

        static async Task PayOrWait(Client shop, string key)
        {
            try
            {
                await Pay(shop, key);
            }
            catch (UnavailableException)
            {
                await Task.Delay(1.Hours, CancellationToken.None);
            }
        }
    }

    [Fact]
    public void Check_ADesignThatBreaksOnlyWhenItsUsersSwap_Fails()
    {
        var exercise = new RepairIt<Action<Service>>("0.9", "Any order", "nudge", "idea", "nearly")
        {
            Original = app => app.Map("buy", () => "OK"),
            Scenario = (shoppers, design) =>
            {
                var sim = shoppers.Simulation;
                sim.AddService("shop", design);
                var ann = sim.AddUser("Ann", user => user.Call("shop", "buy"));
                var bob = sim.AddUser("Bob", after: 5.Seconds, user => user.Call("shop", "buy"));
                sim.Never("Bob comes first", () => bob.IsFinished && !ann.IsFinished);
                shoppers.Run();
            },
            Promise = "either may come first",
            WhenSolved = "",
        };

        var result = FailedRepair.Of(exercise, exercise.Original).Result;

        Assert.Contains("Bob comes first", result.Message);
        Assert.Matches("^Ann starts .* later$", result.Tried);
    }

    private static async Task Pay(Client shop, string key) => await shop.Call("ledger", new Order(key));

    private static void ChargeEveryTime(Service db, List<string> charges) =>
        db.Map((Order order) => charges.Add(order.Key));

    private static CheckResult Check(Func<Client, string, Task> pay, Action<Service, List<string>> ledger)
    {
        using var folder = new Folder();
        return Chapter01.RepairPayments.Check(() => (pay, _ => { }, ledger), folder.Options);
    }

    private sealed record Order(string Key);
}
