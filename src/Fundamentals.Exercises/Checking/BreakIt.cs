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

    /// <summary>Gets what sets up a release's version of the design, so that answers to it still pass.</summary>
    public Func<(Simulation Simulation, Func<bool> IsHarmed)>? BuildAsReleased { get; init; }

    public required TimeSpan Duration { get; init; }

    public required string WhenSolved { get; init; }

    /// <summary>Gets what says why a finished run did no harm, or returns null if it didn't observe the reason.</summary>
    public Func<Simulation, string?> WhyNot { get; init; } = _ => null;

    public Func<Simulation, Diagram> Draw { get; init; } = simulation => Lifelines.Of(simulation);

    public Exercise<Action<Simulation>> Make(string id, string title, string nudge, string idea, string nearly) =>
        new Exercise<Action<Simulation>, string, Finding>(id, title, nudge, idea, nearly)
        {
            Cases = [$"your faults, in a run of {Results.Write(Duration)}"],
            Ask = (addFaults, _, _) => Judge(addFaults),
            Right = _ => new Finding(Harm),
            WhenSolved = WhenSolved,
            DrawUnsolved = () => Run(Build, _ => { }).Draw!(),
        };

    private Finding Judge(Action<Simulation> addFaults)
    {
        var finding = Run(Build, addFaults);
        try
        {
            return finding.Mistake is not null && BuildAsReleased is { } build
                && Run(build, addFaults) is { Mistake: null } asReleased ? asReleased : finding;
        }
        catch (Exception error) when (error is ArgumentException or SimulationException)
        {
            return finding; // The answer names a node that the released design lacks.
        }
    }

    private Finding Run(Func<(Simulation, Func<bool>)> build, Action<Simulation> addFaults)
    {
        var (simulation, isHarmed) = build();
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
