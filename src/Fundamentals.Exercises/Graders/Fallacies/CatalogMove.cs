using Fundamentals.Simulator;

namespace Fundamentals.Exercises.Fallacies;

/// <summary>How the catalog's server is replaced in one run of the cart page.</summary>
/// <param name="OldServer">The first address. Each run has its own, so that a design has to look them up.</param>
/// <param name="NewServer">The address after the move.</param>
/// <param name="IsSilent">Whether the old server stops responding, instead of refusing connections.</param>
/// <param name="Latest">When the catalog moves, unless a lookup after <see cref="Earliest"/> has set it off.</param>
internal sealed record CatalogMove(string OldServer, string NewServer, bool IsSilent, TimeSpan Latest)
{
    /// <summary>Gets the soonest move. Most customers come later, so the median shows whether a page recovers.</summary>
    public static TimeSpan Earliest { get; } = 2.Seconds;

    /// <summary>Gets the moves, which are far enough apart that a long TTL can't expire just after both.</summary>
    public static IReadOnlyList<CatalogMove> All { get; } =
    [
        new("catalog-17", "catalog-42", IsSilent: false, Latest: 3.2.Seconds),
        new("catalog-58", "catalog-23", IsSilent: true, Latest: 5.2.Seconds),
    ];

    public string Symptom => IsSilent ? "goes silent" : "refuses connections";
}
