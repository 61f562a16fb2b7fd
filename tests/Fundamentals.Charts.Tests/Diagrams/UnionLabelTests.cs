using Fundamentals.Simulator;

namespace Fundamentals.Charts.Tests.Diagrams;

public sealed class UnionLabelTests
{
    [Fact]
    public void Lifelines_OfUnions_AreThoseOfTheirCases()
    {
        var approved = new Approved("r1");

        Assert.Equal(Draw(approved), Draw((Payment)approved));
    }

    [Fact]
    public void Lifelines_OfUnionsInsideAMessage_NameTheirCases()
    {
        var text = Draw(new Statement([new Approved("r1")], new Declined()));

        Assert.Contains("Approved", text);
        Assert.DoesNotContain(nameof(Payment), text);
    }

    private static string Draw(object body)
    {
        var sim = new Simulation(seed: 1);
        sim.AddService("bank", bank => bank.Map((object request) => request));
        sim.AddClient("Ann", ann => ann.Call("bank", body));
        sim.Run();
        return Lifelines.Of(sim).AltText;
    }

    private union Payment(Approved, Declined);

    private sealed record Approved(string Id);

    private sealed record Declined;

    private sealed record Statement(Payment[] Earlier, Payment Last);
}
