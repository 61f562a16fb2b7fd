using Fundamentals.Simulator;

namespace Fundamentals.Tests.Simulator;

public sealed class UnreadViolationTests
{
    private readonly Simulation _sim = new(seed: 1);
    private bool _isPaid;

    public UnreadViolationTests() => _sim.AddUser("Ann", async ann =>
    {
        await ann.Delay(1.Seconds);
        _isPaid = true;
    });

    [Theory]
    [InlineData(nameof(Simulation.Run))]
    [InlineData(nameof(Simulation.RunFor))]
    [InlineData(nameof(Simulation.RunUntilIdle))]
    [InlineData(nameof(Simulation.RunWhile))]
    [InlineData(nameof(Simulation.Step))]
    public void BrokenRule_IsAWarningUntilItIsRead(string method)
    {
        _sim.Never("Ann pays", () => _isPaid);
        Action run = method switch
        {
            nameof(Simulation.Run) => _sim.Run,
            nameof(Simulation.RunFor) => () => _sim.RunFor(1.Seconds),
            nameof(Simulation.RunUntilIdle) => _sim.RunUntilIdle,
            nameof(Simulation.RunWhile) => () => _sim.RunWhile(() => !_isPaid),
            _ => () => _sim.Step(),
        };

        while (!_isPaid)
            run();

        AssertWarnsUntilRead("Ann pays");
    }

    [Fact]
    public void Rule_StatedAfterTheRun_AlsoWarns()
    {
        _sim.Run();

        _sim.Eventually("Ann is refunded", () => !_isPaid);
        AssertWarnsUntilRead("“Ann is refunded” is still false");

        _sim.Never("Ann pays", () => _isPaid);
        AssertWarnsUntilRead("Ann pays");
    }

    [Fact]
    public void FailedAssertion_InAService_AlsoWarns()
    {
        _sim.AddService("bank", bank => bank.OnStart(() => Assert.Fail("The books are off")));

        _sim.Run();

        AssertWarnsUntilRead("an assertion fails in bank");
    }

    [Fact]
    public void Goal_ThatALaterStageMeets_IsNoWarning()
    {
        _sim.Eventually("Ann has paid", () => _isPaid);

        _sim.RunFor(500.Milliseconds);
        _sim.RunFor(500.Milliseconds);

        Assert.Empty(_sim.Warnings);
    }

    [Fact]
    public void Rule_ReadWhileItStillHeld_WarnsOnceItBreaks()
    {
        _sim.Never("Ann pays", () => _isPaid);
        Assert.Null(_sim.Violation);

        _sim.Run();

        AssertWarnsUntilRead("Ann pays");
    }

    private void AssertWarnsUntilRead(string violation)
    {
        Assert.StartsWith($"Invariant broken: {violation}", Assert.Single(_sim.Warnings));
        Assert.StartsWith(violation, _sim.Violation);
        Assert.Empty(_sim.Warnings);
    }
}
