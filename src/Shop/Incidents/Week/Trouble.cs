namespace Incidents.Week;

/// <summary>What can happen to one of the shop's steps.</summary>
internal enum Harm
{
    Crash,
    Pause,
    ClosedTab,

    /// <summary>The replica catches up to this step, which may be the middle of a checkout, and stays there.</summary>
    ReplicaStall,

    /// <summary>The database has run a write, but the shop gets an error.</summary>
    LostCommitResponse,
    Database,
    Queue,
    Payments,
    Warehouse,
    Recommendations,
}

/// <summary>A move that harms some of the later steps.</summary>
internal closed record Trouble(Harm Harm) : Move
{
    /// <summary>How a call fails, if the harm is to an outside service.</summary>
    public Fault Fault { get; init; } = Fault.Fails(503);

    /// <summary>How long an outage or a pause lasts, unless that would exceed the <see cref="Bounds"/>.</summary>
    public TimeSpan Duration { get; init; }

    public bool SparesReads { get; init; }

    public bool SparesRequests { get; init; }

    /// <summary>Tells whether this kind of harm applies to a step.</summary>
    public bool Reaches(Step step)
    {
        var isQuery = step.Kind == StepKind.Write || (step.IsRead && !SparesReads);

        // An idle worker never stops reading, so its reads would use up all the strikes.
        var isEventful = step.IsByWorker ? step.IsChange || step.Kind == StepKind.AfterWrite : !SparesRequests;
        return Harm switch
        {
            Harm.Crash or Harm.Pause => isEventful,
            Harm.ClosedTab => Planner.Shoppers.Contains(step.Actor),
            Harm.ReplicaStall => step.IsChange,
            Harm.LostCommitResponse => isEventful && step.Kind == StepKind.AfterWrite,
            Harm.Database => isQuery && (step.IsByWorker || !SparesRequests),
            Harm.Queue => isQuery && step.UsesQueue,
            _ => step.Action == $"call {Harm}",
        };
    }
}

/// <summary>Harms every step that it reaches, for its duration.</summary>
internal sealed record Outage(Harm Harm) : Trouble(Harm);

/// <summary>Harms a few steps at random. Without a limit, repeats would pile up and look like a loop.</summary>
internal sealed record Flakiness(Harm Harm, int Seed, double Chance, int MaxStrikes) : Trouble(Harm)
{
    /// <summary>Whether it strikes only an actor that is dealing with another failure.</summary>
    public bool AwaitsRecovery { get; init; }
}

/// <summary>Harms one step of one actor.</summary>
/// <param name="Action">The step's <see cref="Step.Action"/>, or null for any.</param>
/// <param name="Skip">How many such steps it lets pass first.</param>
internal sealed record Strike(Harm Harm, string Actor, string? Action, int Skip) : Trouble(Harm);
