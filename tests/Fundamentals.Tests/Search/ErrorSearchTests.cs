using Fundamentals.Faults;
using Fundamentals.Histories;
using Fundamentals.Simulator;

namespace Fundamentals.Tests.Faults.Search;

public sealed class ErrorSearchTests
{
    [Fact]
    public void Run_AnErrorThatIsTakenForNoEffect_IsFoundUnlessErrorsAreLeftOut()
    {
        static void Scenario(Simulation sim) => Pay(sim, attempts: 1, isDeclined: error => error is UnavailableException);

        var fault = Assert.Single(Searches.Run(Scenario).Schedule.Faults).Fault;

        Assert.Equal(Fault.FailResponse("bank", "Ann", "response to charge"), fault);
        Assert.Null(Searches.Run(Scenario, FaultKind.Error).Failure);
    }

    [Theory]
    [InlineData(1, 0)]
    [InlineData(2, 2)]
    public void Run_ARefusal_ProvesNothingAboutAnEarlierAttempt(int attempts, int faultsNeeded)
    {
        var search = Searches.Run(
            sim => Pay(sim, attempts, isDeclined: error => error is UnavailableException { HadNoEffect: true }));

        Assert.Equal(faultsNeeded, search.Schedule.Faults.Count);
    }

    [Fact]
    public void Run_RetriesThatAbsorbOneError_AreOutlastedByAPeriodOfErrors()
    {
        var search = Searches.Run(sim =>
        {
            var ann = Pay(sim, attempts: 5, isDeclined: error => error is UnavailableException);
            sim.Never("Ann is declined", () => ann.Result == "is declined");
        });

        Assert.Equal(Fault.Refuse("bank", maxRequests: 200), Assert.Single(search.Schedule.Faults).Fault);
    }

    [Fact]
    public void Run_EndlessRetriesWithoutDelayOrLatency_Pass() => Searches.Run(sim =>
    {
        sim.Network.Options = new() { Latency = TimeSpan.Zero };
        Pay(sim, attempts: int.MaxValue, isDeclined: _ => true);
    }).AssertPassed();

    [Theory]
    [InlineData("health")]
    [InlineData("buy")]
    public void Run_APlainClient_DoesNotHideABugThatTakesAnError(string request)
    {
        var search = Searches.RunWithOnly(Scenario, FaultKind.Error);

        Assert.Equal("Invariant broken: a charge is repeated.", search.Failure);

        void Scenario(Simulation sim)
        {
            var orders = 0;
            var charges = 0;
            sim.AddDurableService("bank", bank => bank.Map("charge", () => ++charges));
            sim.AddService("shop", shop =>
            {
                shop.Map("health", () => { });
                shop.Map("buy", async () =>
                {
                    orders++;
                    var attempt = await Task.WhenAny(shop.Call("bank", "charge"));
                    if (attempt.IsFaulted)
                        await shop.Call("bank", "charge");

                    // Passes the first error on, after the harm is done.
                    await attempt;
                });
            });
            sim.AddClient("monitor", monitor => monitor.Call("shop", request));
            sim.AddUser("Ann", after: 1.Seconds, ann => ann.Call("shop", "buy"));
            sim.Never("a charge is repeated", () => charges > orders);
            sim.RunFor(5.Seconds);
        }
    }

    [Fact]
    public void Run_APlainClientsOwnExceptionAfterAnError_IsAFailure()
    {
        var search = Searches.RunWithOnly(Scenario, FaultKind.Error);

        Assert.Contains("charged but declined", search.Failure);

        static void Scenario(Simulation sim)
        {
            var isCharged = false;
            sim.AddDurableService("bank", bank => bank.Map("charge", () => isCharged = true));
            sim.AddClient("client", async client =>
            {
                var call = await Task.WhenAny(client.Call("bank", "charge"));
                Assert.False(call.IsFaulted && isCharged, "charged but declined");
            });
            sim.RunFor(5.Seconds);
        }
    }

    [Fact]
    public void Run_APlainClientThatCatchesOnlyTimeouts_Passes() =>
        Searches.Run(sim => BuyAsPlainClient(sim, refundsTwice: false)).AssertPassed();

    [Fact]
    public void Run_HarmAfterAPlainClientsUncaughtError_FailsAndNamesTheClient()
    {
        var search = Searches.RunWithOnly(sim => BuyAsPlainClient(sim, refundsTwice: true), FaultKind.Error);

        Assert.Contains("refunded twice", search.Failure);
        Assert.Contains("add client with AddUser", $"{search}");
        Assert.NotNull(search.Replay(sim => BuyAsPlainClient(sim, refundsTwice: true)).Violation);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Run_ARealBackoffAfterAnError_IsADoubtThatNamesItsSource(bool isUser)
    {
        var search = Searches.Run(sim =>
        {
            var isDone = false;
            sim.AddService("bank", bank => bank.Map("charge", () => { }));
            if (isUser)
                sim.AddUser("Ann", async ann => isDone = await ChargeOrSleep(ann));
            else
                sim.AddService("shop", shop => shop.OnStart(async () => isDone = await ChargeOrSleep(shop)));
            sim.Eventually("the attempt ends", () => isDone);
            sim.RunFor(10.Seconds);
        });

        Assert.Matches($"{nameof(ErrorSearchTests)} started a real timer", Assert.Single(search.Doubts));
    }

    private static async Task<bool> ChargeOrSleep(Caller caller)
    {
        var call = await Task.WhenAny(caller.Call("bank", "charge"));
        if (call.Exception?.InnerException is UnavailableException)
            await Task.Delay(1.Hours);
        return true;
    }

    private static Client Pay(Simulation sim, int attempts, Func<Exception, bool> isDeclined)
    {
        var isCharged = false;
        sim.AddDurableService("bank", bank => bank.Map("charge", () => isCharged = true));
        var ann = sim.AddUser("Ann", async user =>
        {
            for (var attempt = 1; ; attempt++)
            {
                try
                {
                    await user.Call("bank", "charge");
                    return "pays";
                }
                catch (Exception error) when (error.IsFailedCall())
                {
                    if (attempt == attempts)
                        return isDeclined(error) ? "is declined" : "doesn't know";
                }
            }
        });
        sim.Never("Ann is charged but declined", () => isCharged && ann.Result == "is declined");
        sim.RunFor(10.Seconds);
        return ann;
    }

    // The refund comes a second after the error has reached the client.
    private static void BuyAsPlainClient(Simulation sim, bool refundsTwice)
    {
        var isRefundDue = false;
        var refunds = 0;
        sim.AddDurableService("db", db => db.Map("save", () => { }));
        sim.AddDurableService("api", api =>
        {
            api.Map("buy", async () =>
            {
                isRefundDue = true;
                await api.Call("db", "save");
                isRefundDue = false;
            });
            api.Every(1.Seconds, () => refunds += isRefundDue && (refundsTwice || refunds == 0) ? 1 : 0);
        });
        sim.AddClient("client", async client =>
        {
            try
            {
                await client.Call("api", "buy");
            }
            catch (TimeoutException)
            {
                client.Note("gives up");
            }
        });
        sim.Never("the order is refunded twice", () => refunds > 1);
        sim.RunFor(5.Seconds);
    }
}
