using Fundamentals.Serving;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises.Tests.FailureModes;

public sealed class BacklogDrainTimeTests() : AnswerTests<Func<double, double, double, double>>(Chapter08.BacklogDrainTime, cases: 67)
{
    protected override Answers RightAnswers =>
    [
        Right,
        (outage, load, capacity) => load >= capacity ? double.PositiveInfinity : outage / ((capacity / load) - 1),
    ];

    protected override Replies WrongAnswers =>
    [
        ("ignores the requests that keep arriving", (outage, load, capacity) => outage * load / capacity),
        ("return double.PositiveInfinity", (outage, load, capacity) => outage * load / (capacity - load)),
        ("return double.PositiveInfinity", (outage, load, capacity) => capacity > load ? outage * load / (capacity - load) : -1),
        ("includes the outage itself", (outage, load, capacity) => outage + Right(outage, load, capacity)),
        ("the size of the backlog", (outage, load, _) => outage * load),
        ("returns a negative time", (outage, load, capacity) => outage * load / (load - capacity)),
        ("returns the length of the outage", (outage, _, _) => outage),
        ("the same number in every case", (_, _, _) => 140),
        ("the same number in every case", (_, _, _) => 0),
        ("Your function returns the wrong drain time.\n  tried:    outage = 10, load = 280, capacity = 300\n  expected: 140\n  got:      0.5", (outage, _, capacity) => outage / (capacity - 280)),
    ];

    [Fact]
    public void Solution_AgreesWithAServer()
    {
        var simulation = new Simulation(seed: 1, new SimulationOptions { Trace = false });
        var server = new Server(10.Milliseconds);
        simulation.AddNode("server", server);
        simulation.AddNode("users", new Users("server", perSecond: 80));
        simulation.At(10.Seconds, () => simulation.Faults.Pause("server"));
        simulation.At(20.Seconds, () => simulation.Faults.Resume("server"));
        simulation.RunUntil(21.Seconds);

        simulation.RunWhile(() => server.QueueLength > 1);

        Assert.Equal(Right(outage: 10, load: 80, capacity: 100), simulation.Now.TotalSeconds - 20, 8.0);
    }

    private static double Right(double outage, double load, double capacity) => capacity > load ? outage * load / (capacity - load) : double.PositiveInfinity;
}
