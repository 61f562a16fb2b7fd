using Fundamentals.Faults;
using Fundamentals.Simulator;

namespace Fundamentals.Charts.Tests.Diagrams;

/// <summary>Pictures tell a fault's error from a loss, and from the callee's own decision.</summary>
public sealed class InjectedErrorTests
{
    private static readonly Dictionary<string, Fault> FaultBySentence = new()
    {
        ["is refused with an injected error, and has no effect"] = Fault.RefuseRequest("shop", "bank"),
        ["is replaced by an injected 502, after bank has handled"] = Fault.FailResponse("bank", "shop", status: 502),
        ["Calls to bank are refused with an injected 503"] = Fault.Refuse("bank", status: 503),
    };

    public static MatrixTheoryData<string, bool> Cases => new(FaultBySentence.Keys, [true, false]);

    [Theory]
    [MemberData(nameof(Cases))]
    public void Pictures_NameTheFaultAndLoseNothing(string sentence, bool breaksRule)
    {
        var sim = Run(breaksRule, FaultBySentence[sentence]);

        var lifelines = Lifelines.Of(sim);

        Assert.Contains(sentence, lifelines.AltText);
        Assert.Matches("bank → shop: [^;]*injected", lifelines.AltText);
        Assert.DoesNotMatch("lost|never reaches|bank refuses|duplicate", lifelines.Svg);
        Assert.Contains(sentence, Storyboard.Of(sim.Trace, "A charge").AltText);
        new SvgLayout(lifelines).AssertLegible(sentence);
    }

    [Fact]
    public void Failure_AfterAReplacedResponse_ShowsTheEffectAndTheRetry()
    {
        var text = Lifelines.Of(Run(breaksRule: true, Fault.FailResponse("bank", "shop"))).AltText;

        Assert.Contains("receipt 1 (replaced)", text);
        Assert.Matches("bank → shop: [^;]*injected error;.*shop → bank: charge", text);
    }

    [Fact]
    public void Failure_WhenAPartitionDropsTheRequestFirst_ClaimsNoRefusal()
    {
        var sim = Run(breaksRule: true, Fault.RefuseRequest("shop", "bank"), Fault.Isolate("bank"));

        Assert.DoesNotContain("refused", Lifelines.Of(sim).AltText);
    }

    private static Simulation Run(bool breaksRule, params Fault[] faults)
    {
        var sim = new Simulation(seed: 1);
        var charges = 0;
        sim.AddService("shop", shop => shop.Map("buy", async () =>
        {
            try
            {
                await shop.Call("bank", "charge");
            }
            catch (Exception error) when (error.IsFailedCall())
            {
                await shop.Call("bank", "charge");
            }
        }));
        sim.AddDurableService("bank", bank =>
        {
            bank.Map("charge", () => $"receipt {++charges}");
            bank.Show(() => charges);
        });
        sim.AddUser("Ann", ann => ann.Call("shop", "buy"));
        sim.Eventually("the order ships", () => !breaksRule);
        foreach (var fault in faults)
            sim.Faults.Begin(fault);
        sim.RunFor(5.Seconds);
        return sim;
    }
}
