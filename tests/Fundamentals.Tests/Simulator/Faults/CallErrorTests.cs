using Fundamentals.Faults;
using Fundamentals.Histories;
using Fundamentals.Simulator;

namespace Fundamentals.Tests.Faults;

public sealed class CallErrorTests
{
    private readonly Simulation _sim = new(seed: 1);
    private readonly List<string> _outcomes = [];
    private int _charges;

    public CallErrorTests()
    {
        _sim.AddDurableService("bank", bank => bank.Map("charge", () => ++_charges));
        _sim.AddService("shop", shop => shop.OnStart(() => ChargeThreeTimes(shop)));
    }

    [Fact]
    public void RefuseRequest_HasNoEffectAndFailsAfterARoundTrip()
    {
        Run(Fault.RefuseRequest("shop", "bank"));

        Assert.Equal(["refused after 2 ms", "1", "2"], _outcomes);
    }

    [Fact]
    public void FailResponse_TakesEffectAndFailsAfterARoundTrip()
    {
        Run(Fault.FailResponse("bank", "shop", number: 2));

        Assert.Equal(["1", "error after 2 ms", "3"], _outcomes);
    }

    [Fact]
    public void Refuse_LastsUntilItEndsAndReplaysFromItsSchedule()
    {
        _sim.At(3.Milliseconds, _sim.Faults.Refuse("bank").Dispose);
        Run();
        var replay = new CallErrorTests();
        _sim.Faults.Schedule.Install(replay._sim);
        replay.Run();

        Assert.Equal(["refused after 2 ms", "refused after 2 ms", "1"], _outcomes);
        Assert.Equal(_sim.Trace.Fingerprint(), replay._sim.Trace.Fingerprint());
    }

    [Theory]
    [InlineData(false, "timeout after 1000 ms")]
    [InlineData(true, "refused after 2 ms")]
    public void Crash_IsSilentUnlessTheNodeAlsoRefuses(bool refuses, string outcome)
    {
        Run(refuses ? [Fault.Crash("bank"), Fault.Refuse("bank")] : [Fault.Crash("bank")]);

        Assert.Equal([outcome, outcome, outcome], _outcomes);
    }

    [Fact]
    public void Refuse_ACopyThatArrivesAfterThePeriod_StillHasNoEffect()
    {
        _sim.At(10.Milliseconds, _sim.Faults.Refuse("bank").Dispose);

        Run(Fault.DuplicateMessage("shop", "bank", 1.Seconds));

        Assert.Equal(0, _charges);
    }

    [Fact]
    public void Refuse_LeavesTheResponsesToTheNodesOwnCalls()
    {
        Run(Fault.Refuse("shop"));

        Assert.Equal(["1", "2", "3"], _outcomes);
    }

    [Fact]
    public void AnUncaughtError_BecomesAUsersResult()
    {
        _sim.AddUser("Ann", ann => ann.Call("bank", "charge"));
        _sim.AddUser("Bob", bob => bob.Call("bank", "charge"));

        Run(Fault.RefuseRequest("Ann", "bank"), Fault.FailResponse("bank", "Bob"));

        Assert.Equal("Ann is refused, and Bob gets an error", _sim.Outcome);
    }

    [Fact]
    public void Begin_InTheWrongDirectionOrWithAGoodStatus_Throws()
    {
        _sim.AddUser("Ann", ann => ann.Call("bank", "charge"));

        Assert.Throws<ArgumentException>(() => _sim.Faults.Begin(Fault.FailResponse("Ann", "bank")));
        Assert.Throws<ArgumentException>(() => _sim.Faults.Refuse("Ann"));
        Assert.Throws<ArgumentOutOfRangeException>(() => Fault.Refuse("bank", status: 200));
    }

    [Fact]
    public void ToCode_NamesTheMethodAndTheStatus()
    {
        Assert.Equal("""Fault.Refuse("b", status: 503)""", Fault.Refuse("b", 503).ToCode());
        Assert.Equal("""Fault.RefuseRequest("a", "b", "x", number: 2)""", Fault.RefuseRequest("a", "b", "x", 2).ToCode());
        Assert.Equal(
            """Fault.FailResponse("b", "a", null, number: 1, status: 502)""",
            Fault.FailResponse("b", "a", status: 502).ToCode());
    }

    [Fact]
    public void IsFailedCall_CoversSubclassesButNotBugs()
    {
        Assert.True(new ApiException().IsFailedCall());
        Assert.False(new InvalidOperationException().IsFailedCall());
    }

    private void Run(params Fault[] faults)
    {
        foreach (var fault in faults)
            _sim.Faults.Begin(fault);
        _sim.RunFor(10.Seconds);
    }

    private async Task ChargeThreeTimes(Service shop)
    {
        for (var attempt = 0; attempt < 3; attempt++)
        {
            var start = _sim.Now;
            try
            {
                _outcomes.Add($"{await shop.Call<int>("bank", "charge")}");
            }
            catch (Exception error) when (error.IsFailedCall())
            {
                var kind = error switch
                {
                    UnavailableException { HadNoEffect: true } => "refused",
                    UnavailableException => "error",
                    _ => "timeout",
                };
                _outcomes.Add($"{kind} after {(_sim.Now - start).TotalMilliseconds} ms");
            }
        }
    }

    private sealed class ApiException : HttpRequestException;
}
