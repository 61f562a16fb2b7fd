namespace Fundamentals.Simulator;

/// <summary>Arithmetic in which <see cref="TimeSpan.MaxValue"/> means "never", instead of overflowing.</summary>
internal static class Forever
{
    public static TimeSpan Add(TimeSpan one, TimeSpan other) => new(Add(one.Ticks, other.Ticks));

    public static long Add(long ticks, long more) => long.CreateSaturating((Int128)ticks + more);
}
