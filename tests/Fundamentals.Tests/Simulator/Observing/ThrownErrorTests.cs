using Fundamentals.Faults;
using Fundamentals.Simulator;

namespace Fundamentals.Tests.Simulator.Observing;

public sealed class ThrownErrorTests
{
    private const string Thrown = @"api throws FormatException in ThrownErrorTests\.cs, line \d+: Bad total\.";

    [Fact]
    public void Search_AnExceptionWithoutAFault_GivesItBeforeTheRule() =>
        Assert.Matches($"^{Thrown}\n.*Invariant broken", $"{FaultSearch.Run(sim => Run(sim, throwsAt: 1))}");

    [Fact]
    public void Search_AnExceptionAfterAFault_GivesItAfterTheFault() =>
        Assert.Matches($"(?s)Invariant broken.*arrives again.*{Thrown}", $"{FaultSearch.Run(sim => Run(sim, throwsAt: 2))}");

    private static void Run(Simulation sim, int throwsAt)
    {
        var requests = 0;
        sim.AddService("api", api => api.Map("add", () =>
        {
            requests++;
            if (requests == throwsAt)
                throw new FormatException("Bad total");
        }));
        sim.AddUser("Ann", ann => ann.Call("api", "add"));
        sim.Never("the total is wrong", () => requests >= throwsAt);
        sim.RunFor(1.Seconds);
    }
}
