namespace Fundamentals.Simulator;

/// <summary>A 128-bit hash of events. <see cref="Then(HistoryHash)"/> depends on order, and addition doesn't.</summary>
internal readonly record struct HistoryHash(ulong Low, ulong High)
{
    private const ulong LowSalt = 0x9E3779B97F4A7C15;
    private const ulong HighSalt = 0xC2B2AE3D27D4EB4F;

    public static HistoryHash operator +(HistoryHash a, HistoryHash b) => new(a.Low + b.Low, a.High + b.High);

    public static HistoryHash operator -(HistoryHash a, HistoryHash b) => new(a.Low - b.Low, a.High - b.High);

    /// <summary>Hashes an event that has no message or timer to identify it.</summary>
    public static HistoryHash Of(ExplorationStepKind kind) => new(~(ulong)kind, ~(ulong)kind);

    public HistoryHash Then(HistoryHash next) => new(
        SplitMix64.Mix(SplitMix64.Mix(Low + LowSalt) + next.Low),
        SplitMix64.Mix(SplitMix64.Mix(High + HighSalt) + next.High));

    public HistoryHash Then(long number) => Then(new HistoryHash((ulong)number, (ulong)number));

    public bool Equals(HistoryHash other) => Low == other.Low && High == other.High;

    public override int GetHashCode() => (int)Low;
}
