using Fundamentals.Faults;

namespace Fundamentals.Charts.Diagrams;

/// <summary>What the box of a node or user shows at one beat.</summary>
internal sealed record ActorState
{
    public Holding? Value { get; private init; }

    public bool IsStale { get; private init; }

    public Holding? Variable { get; private init; }

    /// <summary>Gets a user's latest note, which in the end is its result.</summary>
    public string? Note { get; private init; }

    /// <summary>Gets the fault that it suffers from, or that it last suffered from.</summary>
    public string? Trouble { get; private init; }

    public bool IsStopped { get; private init; }

    /// <summary>Gets the small line at its bottom.</summary>
    public string? Footer { get; private init; }

    public static ActorState Of(Film film, string actor, int beat)
    {
        var scene = film.Scene;
        var at = film.Beats[beat].At;
        var value = scene.Holdings.At(actor, at) is { } held && held.To > at ? held : null;
        var isStale = value is not null && value.Stale.Exists(period => period.From <= at && at < period.To);
        var faults = scene.Faults.Where(span => span.Begin <= at && Strikes(span.Fault, actor)).ToList();
        var active = faults.FindLast(span => film.IsActive(span, beat));
        var trouble = active is null ? null : DescribeActive(active.Fault, actor, scene);
        trouble ??= isStale || faults is [] ? null : DescribePast(faults[^1].Fault);
        return new()
        {
            Value = value,
            IsStale = isStale,
            Variable = scene.Holdings.VariablesOf(actor).LastOrDefault(one => one.From <= at && at < one.To),
            Note = film.IsUser(actor) ? LatestNote(scene, actor, at) : null,
            Trouble = trouble,
            IsStopped = active is { Fault.StopsNode: true },
            Footer = trouble
                ?? (isStale ? SceneText.OutOfDate : null)
                ?? film.Waits.Describe(actor, at, film.IsUser(actor))
                ?? scene.Periods.FindLast(period => period.Line == actor && period.From <= at && at < period.To)?.Label,
        };
    }

    /// <summary>Lists the nodes that a fault strikes: of a partition, those on its smaller side.</summary>
    public static IReadOnlyList<string> VictimsOf(Fault fault) =>
        fault.Others.Count > 0 && fault.Others.Count <= fault.Nodes.Count ? fault.Others : fault.Nodes;

    /// <summary>Says it in words, for the text alternative.</summary>
    public override string ToString()
    {
        var value = Value is null ? null : $"holds {Value.Label}";
        return string.Join(", ", new[] { value, Variable?.Label, Note, Footer }.OfType<string>());
    }

    private static bool Strikes(Fault fault, string actor) =>
        fault.IsBetweenGroups ? VictimsOf(fault).Contains(actor) : fault.Nodes[0] == actor;

    private static string? LatestNote(Scene scene, string user, TimeSpan at) =>
        scene.Remarks.FindLast(remark => remark.Line == user && remark.At <= at && !remark.IsBare)?.Text;

    private static string DescribeActive(Fault fault, string actor, Scene scene)
    {
        if (fault.Kind is not (FaultKind.Partition or FaultKind.Isolate))
            return Words.Label(fault);
        var others = fault.Nodes.Contains(actor) ? fault.Others : fault.Nodes;
        return Barriers.IsPartial(fault, scene.Trace.Nodes)
            ? $"cut off from {Words.List([.. others.Select(Words.Name)])}"
            : "cut off";
    }

    private static string? DescribePast(Fault fault) => fault switch
    {
        { Kind: FaultKind.Crash } => "restarted",
        { Kind: FaultKind.Pause } => "was paused",
        { IsPartition: true } => "was cut off",
        _ => null,
    };
}
