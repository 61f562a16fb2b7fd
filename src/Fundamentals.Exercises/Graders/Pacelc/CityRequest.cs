namespace Fundamentals.Exercises;

/// <summary>What happened to one request of a <see cref="ThreeCityRun"/>. A failed one has no response.</summary>
internal sealed record CityRequest(
    ThreeCityRun Run, ShopOperation Operation, string City, double WaitMs, object? Response)
{
    /// <summary>Gets whether it's a read that missed a completed write.</summary>
    public bool IsStale { get; init; }

    public bool HasFailed => Response is null;

    public bool IsInPartition => Run.CutOffCity is not null;

    public bool IsCutOff => City == Run.CutOffCity;

    public bool IsHarmful => IsStale && Run.Data.StaleHarm is not null;

    /// <summary>Gets whether it failed in a place where the shop needs it to work.</summary>
    public bool IsOutage => HasFailed && (IsCutOff ? Operation.MustWorkCutOff : Operation.MustWorkInMajority);
}
