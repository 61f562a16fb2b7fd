using Fundamentals.Charts.Diagrams;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises.Repairs;

/// <summary>One run of a design with its log, its prints and any exception that ended it.</summary>
internal sealed class LoggedRun
{
    private readonly RunLog _log;

    /// <summary>Runs a new simulation with the given action.</summary>
    public LoggedRun(Simulation sim, Action run)
    {
        sim.RecordState();
        _log = RunLog.Record(sim);
        var printed = new PrintedText();
        try
        {
            using (ConsoleTap.Divert(printed.Add))
                run();
        }
        catch (SimulationException error) when (IsFromDesign(error))
        {
            HasEndedEarly = true;
            Error = $"{new ThrownError(_log.LastNode, error.InnerException!)}";
        }

        Error ??= sim.Trace.FirstError?.ToString();
        Printed = printed.Summarize();
    }

    /// <summary>Gets whether an exception in a startup or in a customer's code has ended the run.</summary>
    public bool HasEndedEarly { get; }

    /// <summary>Gets a sentence about that exception, or else about a service's first one, or null.</summary>
    public string? Error { get; }

    public string? Printed { get; }

    /// <summary>Says whether the design threw, instead of being a stub or doing what the simulator can't run.</summary>
    public static bool IsFromDesign(SimulationException error) =>
        error.InnerException is not (null or SimulationException or NotSolvedException or NotImplementedException);

    public LogView View(Harm? harm) => _log.View([.. (harm?.Marks ?? []).Select(mark => (mark.EventId, mark.Text))]);
}
