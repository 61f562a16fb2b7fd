namespace Fundamentals.Simulator;

/// <summary>Stops a runaway model in a search, long before it fills the memory.</summary>
/// <param name="simulation">The run.</param>
/// <param name="maxEvents">The most events in the whole run.</param>
internal sealed class RunLimit(Simulation simulation, long maxEvents = RunLimit.UsualMaxEvents)
{
    /// <summary>A search makes thousands of runs, so it would take many minutes with longer ones.</summary>
    public const long UsualMaxEvents = 250_000;

    // A list that doubles makes every step slower, so its run would take minutes to reach the limit on events.
    private const int EventsPerMessageOfBurst = 100;

    private long _messagesBeforeStep = simulation.Network.MessageCount;

    public long MaxEvents => maxEvents;

    /// <summary>Gets how the run has exceeded its limit with the latest step, or null if it hasn't.</summary>
    public string? Excess
    {
        get
        {
            var burst = simulation.Network.MessageCount - _messagesBeforeStep;
            if (burst > Math.Max(maxEvents, UsualMaxEvents) / EventsPerMessageOfBurst)
                return Invariant($"sent {burst:N0} messages in one step");
            return simulation.EventCount > maxEvents ? Invariant($"took more than {maxEvents:N0} events") : null;
        }
    }

    /// <summary>Call this after every step.</summary>
    public void Check()
    {
        if (Excess is { } excess)
            throw simulation.Guard.Diagnosis.OfRunaway(excess);
        _messagesBeforeStep = simulation.Network.MessageCount;
    }
}
