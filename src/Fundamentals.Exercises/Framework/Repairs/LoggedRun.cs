using Fundamentals.Charts.Diagrams;
using Fundamentals.Histories;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises.Repairs;

/// <summary>The replay of a failing run, with its log, its prints and its exception.</summary>
internal sealed class LoggedRun
{
    private PrintedText _printed = new();
    private Simulation _sim = null!;
    private RunLog _log = null!;

    /// <param name="watch">Tells the check about the simulation, so that a long replay doesn't count as stuck code.</param>
    /// <param name="replay">
    /// Passes a new simulation to its argument, runs it, and returns the damage if that is known.
    /// </param>
    public LoggedRun(Action<Simulation> watch, Func<Action<Simulation>, Harm?> replay)
    {
        try
        {
            using (ConsoleTap.Divert(text => _printed.Add(text)))
                Harm = replay(watch + Record);
            Error = _sim.Trace.FirstError is { } thrown ? $"{thrown}{DescribeResponseTo(thrown)}" : null;
        }
        catch (SimulationException error) when (IsFromDesign(error))
        {
            HasEndedEarly = true;
            Error = $"{new ThrownError(_log.LastNode, error.InnerException!)}";
        }
    }

    public Harm? Harm { get; }

    /// <summary>Gets whether an exception in a startup or in a customer's code has ended the run.</summary>
    public bool HasEndedEarly { get; }

    /// <summary>Gets what to say about that exception, or else about a service's first one, or null.</summary>
    public string? Error { get; }

    /// <summary>Says whether the design threw, instead of being a stub or doing what the simulator can't run.</summary>
    public static bool IsFromDesign(SimulationException error) =>
        error is { IsMistake: false } and not (LeftSimulationException or DeadlockException)
        && error.InnerException is not (null or SimulationException or NotSolvedException or NotImplementedException);

    /// <summary>Adds what this run shows to a verdict. Without a fault, an exception comes first.</summary>
    /// <param name="verdict">The verdict so far.</param>
    /// <param name="isCalm">Whether this run has no faults.</param>
    /// <param name="harmless">An exception from a run that passed, which therefore explains nothing here.</param>
    public CheckResult Explain(CheckResult verdict, bool isCalm, ThrownError? harmless = null)
    {
        var isHarmless = !HasEndedEarly && $"{_sim.Trace.FirstError}" == $"{harmless}";
        var error = isHarmless ? null : Error;
        string?[] sentences = isCalm
            ? [error, Harm?.Sentence, verdict.Message]
            : [Harm?.Sentence, verdict.Message, error];
        return verdict with
        {
            Message = string.Join(' ', sentences.Where(sentence => !string.IsNullOrEmpty(sentence))),
            Harm = Harm is { Sentence: not "" } ? Harm : null,
            BrokenRule = _sim.Violation is { } rule ? $"Invariant broken: {rule}." : null,
            Log = _log.View([.. (Harm?.Marks ?? []).Select(ToLogMark)]),
            Printed = _printed.Summarize(),
        };
    }

    private LogMark ToLogMark(HarmMark mark)
    {
        var marked = _sim.Trace.EventWith(mark.EventId);
        return new(mark.EventId, mark.Text, IsResult: marked.IsStep() && !_sim.Trace.Nodes.Contains(marked.Node));
    }

    private void Record(Simulation sim)
    {
        _sim = sim;
        _printed = new PrintedText();
        sim.RecordState();
        _log = RunLog.Record(sim);
    }

    // Readers try to catch the original type in the caller.
    private string DescribeResponseTo(ThrownError thrown)
    {
        var response = _sim.Trace.Events.Select(happened => happened.Message).FirstOrDefault(message =>
            message is { Body: Refusal refusal } && message.From == thrown.Node && refusal.Reason == thrown.Error.Message);
        return response is null ? "" : $" A caller sees that as an {nameof(UnavailableException)}.";
    }
}
