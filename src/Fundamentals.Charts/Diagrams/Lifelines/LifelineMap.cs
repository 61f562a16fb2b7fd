using Fundamentals.Tracing;

namespace Fundamentals.Charts.Diagrams;

/// <summary>Where a message is drawn.</summary>
internal sealed record DrawnArrow(Leg Path, bool IsFaint);

/// <summary>Says where things are in a finished lifelines diagram, for a caller that makes it clickable.</summary>
internal sealed class LifelineMap(Scene scene, Rows rows, IReadOnlyList<Box> texts)
{
    private const double CrossSize = 12;

    private Dictionary<long, Hop>? _drawn;

    /// <summary>Gets the nodes and clients, from top to bottom.</summary>
    public IReadOnlyList<string> Lines => scene.Lines;

    public bool HasEveryLine => scene.OmittedLines is [];

    /// <summary>Gets what nothing may cover: the labels, the sentences and the crosses of lost messages.</summary>
    public IReadOnlyList<Box> Marks => field ??=
    [
        .. texts,
        .. scene.Hops.Where(hop => hop.IsLost && !hop.IsRoutine)
            .Select(hop => Geometry.Around(rows.PathOf(hop).To, CrossSize, CrossSize)),
    ];

    /// <summary>Gets each line with its bars, or with the room that a period or an outage would take.</summary>
    public IReadOnlyList<Box> Lanes => field ??=
    [
        .. scene.Lines.Select(rows.BoxOf).Select(line => line.Height > 0
            ? line
            : line with { Top = line.Top - (Rows.PeriodHeight / 2), Height = Rows.PeriodHeight }),
    ];

    /// <summary>Finds a message's arrow, or returns null if the picture leaves it out.</summary>
    public DrawnArrow? ArrowOf(Flight flight)
    {
        _drawn ??= scene.Hops.Where(hop => !hop.IsRoutine).Concat(rows.Routine).ToDictionary(hop => hop.Flight.Sent.Id);
        return _drawn.TryGetValue(flight.Sent.Id, out var drawn) ? new(rows.PathOf(drawn), drawn.IsRoutine) : null;
    }

    /// <summary>Gets the part of a line between two times.</summary>
    public Leg PartOf(string line, TimeSpan from, TimeSpan to) =>
        new(new(rows.Axis.X(from), rows.Y(line)), new(rows.Axis.X(to), rows.Y(line)));
}
