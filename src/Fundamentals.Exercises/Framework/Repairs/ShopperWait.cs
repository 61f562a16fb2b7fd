using Fundamentals.Simulator;

namespace Fundamentals.Exercises.Repairs;

/// <summary>One thing that a customer waited for, such as "Ann's save".</summary>
internal sealed class ShopperWait(Client client, string what, TimeSpan start)
{
    public Client Client => client;

    public string What => what;

    public TimeSpan Start => start;

    /// <summary>Gets or sets when the customer was served, or null if that never happened.</summary>
    public TimeSpan? End { get; set; }

    public object? Result { get; set; }

    /// <summary>Gets the length of the trace when the wait began.</summary>
    public int EventsAtStart { get; init; }

    /// <summary>Gets the length of the trace when an attempt last succeeded or failed.</summary>
    public int EventsAtLastResult { get; private set; }

    public TimeSpan LastResultAt { get; private set; }

    public Exception? LastError { get; private set; }

    public string Duration => (End - start) switch
    {
        null => "forever",
        { TotalSeconds: < 1 } time => $"{time.TotalMilliseconds:0} ms",
        { } time => $"{time.TotalSeconds:0.#} s",
    };

    public void EndAttempt(Simulation sim, Exception? error)
    {
        EventsAtLastResult = sim.Trace.Events.Count;
        LastResultAt = sim.Now;
        LastError = error;
    }
}
