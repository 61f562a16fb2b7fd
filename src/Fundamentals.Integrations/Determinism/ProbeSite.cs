using System.Diagnostics;
using Fundamentals.Simulator;

namespace Fundamentals.Integrations;

/// <summary>The place in a cell or library where a probe runs, which decides what happens to a hazard there.</summary>
internal readonly struct ProbeSite(string place, Type? constructing, bool isLibrary = false)
{
    // What the notebook host calls a compiled cell.
    private const string CellPrefix = "Cells-";

    private const string Escaped =
        "This code has also left the simulation's thread, for example by awaiting a Channel or a SemaphoreSlim";

    /// <summary>
    /// Gets a value indicating whether to look for hazards. Outside a simulation they can taint a seed.
    /// </summary>
    public bool IsObserved => IsThreadObserved || NodeConstruction.IsNode(constructing);

    /// <summary>Gets a value indicating the same for a probe that isn't in a constructor.</summary>
    public static bool IsThreadObserved =>
        Simulation.Current is not null || Seeds.IsWatching || LoopThread.HasEscaped || NodeConstruction.MayBeRunning();

    public bool IsLibrary => isLibrary;

    /// <summary>Gets the same place, for a probe that runs after any constructor has returned.</summary>
    public ProbeSite Later => new(place, constructing: null, isLibrary);

    private string Location => isLibrary ? CallingCell() : place;

    /// <param name="method">The library's method, as "Namespace:Type.Method".</param>
    /// <param name="constructing">The object whose constructor that method is, if any.</param>
    public static ProbeSite InLibrary(string method, object? constructing) =>
        new(method, (constructing as IStateMachine)?.GetType(), isLibrary: true);

    /// <summary>Checks a member's result or receiver, and returns it or a copy that has probes.</summary>
    public T Check<T>(T value, string member)
    {
        value = Tracking.Observe(value, member, this);

        // An initializer or a library may keep these as a default. If one is used, the probe on that use says so.
        var isDefault = (isLibrary || constructing is not null)
            && member is "TimeProvider.System" or "Random.Shared" or "new Random";
        if (IsObserved && !isDefault && value is not null)
            Report(Hazards.Of(member, value));
        return value;
    }

    public void CheckArgument<T>(T value, string member, bool isTainted)
    {
        if (!Seeds.TryOffer(member, value, isTainted) && (IsObserved || Tracking.IsEmit(member)))
            Report(Hazards.OfArgument(member, value, this));
    }

    public void Report(Hazard? found)
    {
        if (found is null || Attribute(found) is not { } hazard)
            return;
        Seeds.Taint();
        if (Simulation.Current is { WarningLog: var log })
        {
            if (!log.Has(hazard) && (isLibrary ? LibraryQuota.Limit(hazard, place, log) : hazard) is { } shown)
                log.Add(shown, Location);
        }
        else if (NodeConstruction.IsNode(constructing) || NodeConstruction.IsRunning())
        {
            // A state machine is constructed before the run, but its initial state is part of the simulation.
            Publish(hazard with { Replacement = $"{hazard.Replacement}, and move this from the constructor to Start" });
        }
        else if (LoopThread.HasEscaped)
        {
            Publish(hazard with { Replacement = $"{hazard.Replacement}. {Escaped}" });
        }
    }

    /// <summary>Warns at once, even outside a simulation, about code that no probe will see later.</summary>
    public void Announce(Hazard? hazard)
    {
        if (hazard is not null && Attribute(hazard) is { } attributed)
            Publish(attributed);
    }

    private void Publish(Hazard hazard) => WarningLog.Publish(hazard.Describe(Location));

    private Hazard? Attribute(Hazard hazard) => !isLibrary ? hazard
        : RxRules.Review(hazard, place) is { } reviewed
            ? reviewed with { Api = $"{reviewed.Api} in {place[(place.IndexOf(':') + 1)..]}" }
            : null;

    private static string CallingCell() => new StackTrace(fNeedFileInfo: true).GetFrames()
        .Where(frame => frame.GetFileLineNumber() > 0 && IsCell(frame.GetMethod()?.DeclaringType))
        .Select(frame => $"{Path.GetFileName(frame.GetFileName())}, line {frame.GetFileLineNumber()}")
        .FirstOrDefault("A library");

    private static bool IsCell(Type? type) =>
        type?.Assembly.FullName?.StartsWith(CellPrefix, StringComparison.Ordinal) == true;
}
