using Fundamentals.Charts;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises.Checking;

/// <summary>An exercise in which the learner writes the faults that disprove a claim about a design.</summary>
internal sealed class BreakIt
{
    /// <summary>Gets what the design's author says can't happen, such as "the seat is sold twice".</summary>
    public required string Harm { get; init; }

    /// <summary>Gets what sets up the nodes and clients, with a test for the harm that is called after the run.</summary>
    public required Func<(Simulation Simulation, Func<bool> IsHarmed)> Build { get; init; }

    public required TimeSpan Duration { get; init; }

    public required string WhenSolved { get; init; }

    /// <summary>Gets what says why a finished run did no harm, or returns null if it didn't observe the reason.</summary>
    public Func<Simulation, string?> WhyNot { get; init; } = _ => null;

    public Func<Simulation, Diagram> Draw { get; init; } = simulation => Lifelines.Of(simulation);

    public Exercise<Action<Simulation>> Make(string id, string title, string nudge, string idea, string nearly) =>
        new Exercise<Action<Simulation>, string, Finding>(id, title, nudge, idea, nearly)
        {
            Cases = [$"your faults, in a run of {Results.Write(Duration)}"],
            Ask = (addFaults, _, _) => Run(addFaults),
            Right = _ => new Finding(Harm),
            WhenSolved = WhenSolved,
            DrawUnsolved = () => Run(_ => { }).Draw!(),
        };

    private Finding Run(Action<Simulation> addFaults)
    {
        var (simulation, isHarmed) = Build();
        var names = simulation.Network.Names.Count;
        addFaults(simulation);
        simulation.RunUntil(simulation.Now > Duration ? simulation.Now : Duration);
        simulation.Never(Harm, isHarmed);
        var mistake = simulation switch
        {
            _ when simulation.Network.Names.Count > names =>
                "Your code adds a node or client, which changes the design. Use only faults.",
            _ when simulation.Trace.Events.Any(happened => happened.Kind == TraceKind.Corrupt) =>
                "Your code changes what a message says. Break the design without forging messages.",
            _ when isHarmed() => null,
            _ => $"The claim survives this run. {WhyNot(simulation) ?? "The picture shows what happened."}",
        };
        var seen = simulation.Outcome is [_, ..] outcome ? outcome : "the run in the picture";
        return new Finding(seen, mistake) { Draw = () => Draw(simulation) };
    }
}
