using Microsoft.CodeAnalysis;

namespace Fundamentals.Analyzers;

/// <summary>The kinds of warning. Each message about determinism takes an API and its replacement.</summary>
internal static class Rules
{
    private const string Category = "Determinism";

    public static readonly DiagnosticDescriptor WallClock = new(
        "SIM001",
        "Simulated code uses the wall clock",
        "{0} runs on the wall clock, not on virtual time, so the results may be wrong. In a simulation, use {1}.",
        Category, DiagnosticSeverity.Warning, isEnabledByDefault: true);

    public static readonly DiagnosticDescriptor Unseeded = new(
        "SIM002",
        "Simulated code uses randomness that the seed doesn't control",
        "{0} ignores the simulation's seed, so the run cannot be replayed. In a simulation, use {1}.",
        Category, DiagnosticSeverity.Warning, isEnabledByDefault: true);

    public static readonly DiagnosticDescriptor OtherThread = new(
        "SIM003",
        "Simulated code leaves or blocks the simulation's thread",
        "{0} can leave or block the simulation's only thread. In a simulation, use {1}.",
        Category, DiagnosticSeverity.Warning, isEnabledByDefault: true);

    public static readonly DiagnosticDescriptor DiscardedCopy = new(
        "SIM004",
        "A cell discards the changed copy of an immutable value",
        "{0} returns a new value and leaves the original unchanged, so this call has no effect. Assign its result.",
        "Usage", DiagnosticSeverity.Warning, isEnabledByDefault: true);

    public static readonly DiagnosticDescriptor UnionMatch = new(
        "SIM005",
        "A message or timer is tested for a union",
        "A union travels as its case, so this is never a {0}. Match its cases, or use message.Is(out {0} body).",
        "Usage", DiagnosticSeverity.Warning, isEnabledByDefault: true);
}
