using Fundamentals.Charts.Diagrams;
using Fundamentals.Faults;
using Fundamentals.Simulator;

namespace Fundamentals.Charts;

/// <summary>A space-time diagram in which each node's line shows what the node holds.</summary>
/// <remarks>
/// Call <see cref="Simulation.RecordState"/> before the run to see the state of nodes that implement
/// <see cref="IHasState"/>. Messages that change a state are bold, and routine ones are faint. The numbered sentences
/// come from the run, so they stay true when you change it. Of a long run, it shows the part around the first
/// stale response or fault, and says so.
/// </remarks>
public static class Lifelines
{
    private const int MaxMessages = 40;

    private static readonly LifelineOptions Defaults = new();

    /// <summary>Draws a scenario, with its <see cref="Simulation.Outcome"/> as the title, or else its faults.</summary>
    /// <remarks>A run that breaks a rule, and that no story matches, is drawn like a search's failure.</remarks>
    /// <param name="simulation">The simulation, after it has run.</param>
    /// <param name="options">The stories to tell, what to mark, and how to space time.</param>
    /// <exception cref="ArgumentException">The trace is off, or an option is invalid.</exception>
    public static Diagram Of(Simulation simulation, LifelineOptions? options = null)
    {
        ArgumentNullException.ThrowIfNull(simulation);
        var title = simulation.Outcome is [_, ..] outcome ? outcome : simulation.Faults.Schedule.Faults switch
        {
            [] => "A run of " + Words.Time(simulation.Now),
            [var only] => Words.Sentence(only.Fault).TrimEnd('.'),
            var faults => $"A run with {faults.Count} faults",
        };
        options ??= Defaults;
        var trace = simulation.Trace;
        var narration = Narration.Of(trace, title, options.Stories);
        var hasStory = options.Stories.Count > 0 && narration.Mismatch is null;

        // With any other option, the author has arranged the picture, and it gets only the failure's sentences.
        var isUnarranged = options with { Stories = Defaults.Stories } == Defaults;
        return trace.IsOn && !hasStory && isUnarranged && simulation.Violation is { } violation
            ? narration.Mark(FailureStory.Draw(trace, violation, simulation.Faults.Schedule))
            : Of(trace, title, options);
    }

    /// <summary>
    /// Draws the failure that a search found. After a pass, it draws a run with a fault that the design survived, or
    /// the run without faults if the search has a doubt. The search's caveats stand under the title.
    /// </summary>
    /// <param name="search">The finished search. After a pass, its scenario runs a few dozen more times.</param>
    public static Diagram Of(FaultSearch search)
    {
        ArgumentNullException.ThrowIfNull(search);
        if (search.Failure is { } failure)
            return FailureStory.Draw(search.Trace, failure, search.Schedule, caveats: search.Caveats);
        if (search.Doubts is [var doubt, ..])
        {
            var caveats = search.Doubts.Skip(1).Concat(search.Caveats);
            return Of(search.Trace, "The search has a doubt", new() { Verdict = doubt, Caveats = [.. caveats] });
        }

        var title = $"No failure in {Numbers.Of(search.RunCount, "run")}";
        var options = new LifelineOptions { Verdict = "This is the run without faults.", Caveats = search.Caveats };
        if (search.ReplaySurvivedFault() is not { Trace: var survived })
            return Of(search.Trace, title, options);
        var verdict = "In this one, the design survives a fault.";
        return Of(survived, title, options with { Verdict = verdict, Explain = ExplainLateRequest(survived) });
    }

    /// <summary>Draws a run.</summary>
    /// <param name="trace">The run's trace, or a part of it such as <c>trace.Between(from, to)</c>.</param>
    /// <param name="title">What the diagram shows, and the outcome that a <see cref="Story"/> must have.</param>
    /// <param name="options">What to emphasize and mark, and how to space time.</param>
    /// <exception cref="ArgumentException">The title is empty, the trace is off, or an option is invalid.</exception>
    public static Diagram Of(Trace trace, string title, LifelineOptions? options = null)
    {
        ArgumentNullException.ThrowIfNull(trace);
        ArgumentException.ThrowIfNullOrWhiteSpace(title);
        if (!trace.IsOn)
            throw new ArgumentException("The trace is off. Set SimulationOptions.Trace to true.", nameof(trace));
        options ??= Defaults;
        if (options.MaxSentences < 0)
            throw new ArgumentException($"MaxSentences is {options.MaxSentences}. Use 0 or more.", nameof(options));
        if (options.Periods.FirstOrDefault(period => period.To < period.From) is { } backward)
            throw new ArgumentException($"The period '{backward.Label}' ends before it begins.", nameof(options));
        if (options.Periods.FirstOrDefault(period => !trace.Names.Contains(period.Line)) is { } stray)
        {
            throw new ArgumentException(
                $"The period '{stray.Label}' is on '{stray.Line}', but no node or client of that name is in the trace.",
                nameof(options));
        }

        if (options.Places.FirstOrDefault(place => !double.IsFinite(place.Column + place.Row)) is { } nowhere)
            throw new ArgumentException($"The place of '{nowhere.Name}' isn't a finite number.", nameof(options));

        var narration = Narration.Of(trace, title, options.Stories);
        var whole = new Narrator(trace, options, narration).Tell();
        var (scene, axis) = options.ShowsWholeRun ? Summarize(whole) : Shorten(whole);
        var told = Callouts.Of(scene);
        var verdict = Callouts.Verdict(scene);
        var timeline = new Drawing(scene, Spacing.Choose(scene, told, axis)).Draw(narration.Title, verdict);
        var mapVerdict = options.MapKey is { } key ? new Explanation(key, IsHarm: false) : verdict;
        var map = MapDrawing.Draw(scene, told, narration.Title, mapVerdict);
        return narration.Mark(map is null ? timeline : Tabs.Join(timeline, map, options.OpensOnMap));
    }

    private static (Scene Scene, TimeAxis Axis) Summarize(Scene whole)
    {
        var scene = new Overview(whole).Build();
        return (scene, scene.Options.ToScale ? TimeAxis.ToScale(scene) : TimeAxis.ByEvents(scene, []));
    }

    private static (Scene Scene, TimeAxis Axis) Shorten(Scene whole)
    {
        for (var limit = MaxMessages; ; limit = limit * 3 / 4)
        {
            var scene = whole.Shortened(limit);
            var axis = scene.Options.ToScale || limit == 1 ? TimeAxis.ToScale(scene) : TimeAxis.ByEvents(scene, []);
            if (axis.Fits)
                return (scene, axis);
        }
    }

    // A late request that changes nothing is how the design survived, but it leaves no mark of its own.
    private static Func<TraceEvent, string?>? ExplainLateRequest(Trace trace)
    {
        var traffic = new Traffic(trace);
        var late = trace.Strikes.Where(strike => strike.Fault.Kind is FaultKind.Delay)
            .Select(strike => traffic.FlightOf(strike.Sent))
            .FirstOrDefault();
        if (late is not { Arrived: true } || traffic.IsResponse(late) || traffic.ChangesReceiver(late))
            return null;
        if (new Holdings(trace, colorOf: null).At(late.Message.To, late.Arrival.At) is not { Text: not null } held)
            return null;
        return happened => happened.Id == late.Arrival.Id ? $"{late.Receiver} still holds “{held.Label}”." : null;
    }
}
