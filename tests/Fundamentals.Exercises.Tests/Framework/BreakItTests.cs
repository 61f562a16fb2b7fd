using Fundamentals.Networking;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises.Tests;

public sealed class BreakItTests
{
    [Fact]
    public void Check_DrawsTheRun_WhateverItsStatus()
    {
        CheckResult[] results = [Check(_ => throw new NotSolvedException()), Check(_ => { }), Check(IsolateParis)];

        Assert.Equal([CheckStatus.NotSolved, CheckStatus.Wrong, CheckStatus.Solved], results.Select(one => one.Status));
        Assert.Equal([false, false, true], results.Select(one => $"{one}".Contains("Invariant broken")));
        Assert.All(results, result => Assert.Contains("<img", ExerciseHtml.Of(result)));
    }

    [Fact]
    public void Check_FaultsThatRunTheSimulationThemselves_Count() => Assert.Equal(CheckStatus.Solved, Check(sim =>
    {
        IsolateParis(sim);
        sim.RunFor(5.Seconds);
    }).Status);

    [Fact]
    public void Check_AnotherClient_IsNotAFault() => Assert.Contains("changes the design", Check(sim =>
    {
        IsolateParis(sim);
        sim.AddClient("Eve", _ => Task.CompletedTask);
    }).Message);

    [Fact]
    public void Check_AForgedResponse_IsNotAFault() => Assert.Contains("forging", Check(sim =>
        sim.Network.Install(message => message.To == "Bob" ? DeliveryDecision.Replace(true) : null)).Message);

    private static void IsolateParis(Simulation sim) => sim.At(400.Milliseconds, () => sim.Faults.Isolate("Paris"));

    private static CheckResult Check(Action<Simulation> addFaults)
    {
        using var folder = new Folder();
        return Chapter02.BreakHeartbeatStore.Check(addFaults, folder.Options);
    }
}
