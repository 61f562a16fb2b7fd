namespace Fundamentals.Simulator;

/// <summary>A clock that runs at the simulation's speed, but is wrong by a fixed amount.</summary>
internal sealed class ShiftedClock(Simulation simulation, TimeSpan error) : TimeProvider
{
    public override long TimestampFrequency => simulation.TimestampFrequency;

    public override TimeZoneInfo LocalTimeZone => simulation.LocalTimeZone;

    public override DateTimeOffset GetUtcNow() => simulation.GetUtcNow() + error;

    public override long GetTimestamp() => simulation.GetTimestamp() + error.Ticks;

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period) =>
        simulation.CreateTimer(callback, state, dueTime, period);
}
