using Fundamentals.Faults;

namespace Fundamentals.Charts.Diagrams;

/// <summary>One moment at which a map can stop.</summary>
/// <param name="At">The time.</param>
/// <param name="Text">What happens then.</param>
internal sealed record Beat(TimeSpan At, string Text);

/// <summary>A message on a map.</summary>
/// <param name="Hop">The message, and what it did.</param>
/// <param name="Leaves">The beat after which it's on its way.</param>
/// <param name="Lands">The beat at which it arrives or is lost, or null if that comes after the last one.</param>
internal sealed record Trip(Hop Hop, int Leaves, int? Lands)
{
    public string From => Hop.Message.From;

    public string To => Hop.Message.To;

    /// <summary>Gets its two ends, in the same order for both directions.</summary>
    public (string, string) Link => string.CompareOrdinal(From, To) < 0 ? (From, To) : (To, From);
}

/// <summary>A numbered sentence of a map, and the beat at which it appears.</summary>
internal sealed record Line(Callout Callout, int Beat);

/// <summary>What a map shows and when, before any of it has a position.</summary>
/// <remarks>
/// A film ends at the moment that the map shows at rest, so playing it never has to jump back, and the still picture
/// can't mix two moments.
/// </remarks>
internal sealed class Film
{
    private readonly Dictionary<object, int> _beatOf = new(ReferenceEqualityComparer.Instance);

    public Film(Scene scene, List<Callout> told)
    {
        Scene = scene;
        var steps = Callouts.All(scene).ToList();
        var end = scene.Options.MapTime ?? FindHarm(told) ?? TimeSpan.MaxValue;
        EndsEarly = steps.Exists(step => step.At > end);
        Beats = [new(scene.From, "")];
        AddBeats(steps.FindAll(step => step.At <= end), told);
        Trips = [.. scene.Hops.Where(hop => !hop.IsRoutine && hop.Sent <= End).Select(TripOf)];
        Lines = [.. told.Where(callout => callout.Number > 0).Select(LineOf).OfType<Line>().OrderBy(line => line.Beat)];
        Waits = new Waits(scene.Trace.Whole, End);
    }

    public Scene Scene { get; }

    public List<Beat> Beats { get; }

    public List<Trip> Trips { get; }

    /// <summary>Gets the sentences in the order of their numbers.</summary>
    public List<Line> Lines { get; }

    public Waits Waits { get; }

    /// <summary>Gets the moment that the map shows at rest.</summary>
    public TimeSpan End => Beats[^1].At;

    /// <summary>Gets a value indicating whether the timeline goes on after <see cref="End"/>.</summary>
    public bool EndsEarly { get; }

    /// <summary>
    /// Gets a value indicating whether a harmful response left a node that holds something else by the end. The still
    /// picture would then hide the cause. An author who chooses the time has seen to that.
    /// </summary>
    public bool HidesCause => Scene.Options.MapTime is null
        && Trips.Exists(trip => trip.Hop is { IsHarm: true, Carries: { } held } && held.To <= End);

    public bool IsUser(string actor) => !Scene.Trace.Nodes.Contains(actor);

    /// <summary>Lists the other end of each message that an actor sends or receives.</summary>
    public IEnumerable<string> PeersOf(string actor) =>
        from trip in Trips
        where trip.From == actor || trip.To == actor
        select trip.From == actor ? trip.To : trip.From;

    public bool IsActive(FaultSpan span, int beat) => span.Begin <= Beats[beat].At && !(span.End <= Beats[beat].At);

    // A user may need a few more messages before it acts on a harmful response.
    private TimeSpan? FindHarm(List<Callout> told)
    {
        var misled = Scene.Hops.Where(hop => hop.IsHarm).Select(hop => hop.Message.To).Where(IsUser).ToList();
        var results = Scene.Remarks.Where(remark => misled.Contains(remark.Line)).Select(remark => remark.At);
        var harms = told.Where(callout => callout.IsHarm).Select(callout => callout.At);
        return harms.Concat(results).Cast<TimeSpan?>().Append(Scene.Trace.Whole.Invariants?.Violation?.At).Max();
    }

    private void AddBeats(List<Callout> steps, List<Callout> told)
    {
        var last = steps is [] ? Scene.From : steps[^1].At;
        var recoveries = Scene.Faults.Where(span => span.End <= last).Select(DescribeRecovery);
        foreach (var step in recoveries.Concat(steps).OrderBy(step => step.At))
        {
            var text = told.Find(callout => ReferenceEquals(callout.Subject, step.Subject))?.Text ?? step.Text;

            // A message that takes no time still needs a beat to travel in.
            var isInstant = step.Subject is Hop hop && hop.Sent == hop.Ended;
            if (step.At > End || isInstant)
                Beats.Add(new(step.At, text));
            else
                Beats[^1] = new(End, $"{Beats[^1].Text} {text}".TrimStart());
            _beatOf[step.Subject] = Beats.Count - 1;
        }
    }

    private static Callout DescribeRecovery(FaultSpan span)
    {
        var text = span.Fault switch
        {
            { IsPartition: true } => "The partition heals.",
            { Kind: FaultKind.Hold } => "The held messages go on.",
            var fault => $"{Words.Name(fault.Nodes[0])} is back to normal.",
        };
        return new(span.Fault, span.End!.Value, Priority: 0, text);
    }

    private Trip TripOf(Hop hop)
    {
        var leaves = Math.Max(0, Beats.FindLastIndex(beat => beat.At <= hop.Sent));
        return _beatOf.TryGetValue(hop, out var lands)
            ? new(hop, Math.Min(leaves, lands - 1), lands)
            : new(hop, leaves, Lands: null);
    }

    // A delay is the cause of what happens while its message is still on its way.
    private Line? LineOf(Callout callout)
    {
        if (_beatOf.TryGetValue(callout.Subject, out var beat))
            return new(callout, beat);
        var delayed = Trips.Find(trip => ReferenceEquals(trip.Hop, callout.Subject));
        if (delayed?.Hop.Incident is not { } incident)
            return null;
        var told = callout with { Text = incident.Text, Brief = null, IsHarm = false };
        return new(told, Math.Min(delayed.Leaves + 1, Beats.Count - 1));
    }
}
