using Fundamentals.Charts.Diagrams;
using Fundamentals.Simulator;
using static Fundamentals.Exercises.Repairs.Evidence;

namespace Fundamentals.Exercises.Repairs;

/// <summary>Ends a check at the first run whose code keeps looping, because every such run is slow.</summary>
internal sealed class EndlessRunException : SimulationException
{
    /// <summary>Hundreds of times what a usual run takes.</summary>
    public const int MaxEvents = 50_000;

    private const int TurnsShown = 8;
    private const int EventsShown = 100;

    // A message that is rarer than this belongs to a job beside the loop.
    private const int MaxEventsPerTurn = 20;

    // The calls of one loop are about equally frequent.
    private const double SameLoopShare = 0.9;

    private readonly Simulation _sim;
    private readonly RunPosition _start;

    /// <param name="sentence">Why the run was stopped.</param>
    /// <param name="sim">The run.</param>
    /// <param name="start">Where to start looking for the loop.</param>
    public EndlessRunException(string sentence, Simulation sim, RunPosition start)
        : base(sentence)
    {
        _sim = sim;
        _start = start;
        IsMistake = true;
    }

    /// <summary>Gets or sets what repeats the run, after passing its new simulation to the argument.</summary>
    public Action<Action<Simulation>>? Repeat { get; set; }

    /// <summary>Gets or sets the run's faults or situation, in words.</summary>
    public string? Tried { get; set; }

    /// <summary>Makes a run throw when its clock stands still, or when it has spent its budget of events.</summary>
    public static void Guard(Simulation sim)
    {
        var start = RunPosition.Of(sim);
        var instant = start;
        sim.AfterEvent = () =>
        {
            if (sim.Now > instant.At)
                instant = RunPosition.Of(sim);
            if (sim.EventCount - instant.Events >= MaxEvents)
            {
                var sentence = $"At {Words.Time(sim.Now)}, your code loops without letting any time pass. "
                    + "Give the loop a way out, or a delay that's longer than zero.";
                throw new EndlessRunException(sentence, sim, instant);
            }

            if (sim.Limit?.Excess is { } excess)
            {
                var sentence = $"Your code {excess}, so the check stopped it at {Words.Time(sim.Now)}. "
                    + "Look for a list that keeps growing, or a loop that never ends or needs a longer delay.";
                throw new EndlessRunException(sentence, sim, start);
            }

            if (sim.EventCount - start.Events >= sim.Options.EventBudget)
                throw OfBusyRun(sim, start);
        };
    }

    public static EndlessRunException OfBusyRun(Simulation sim, RunPosition start) => new(
        $"Your code took {sim.EventCount - start.Events:N0} steps in {Words.Time(sim.Now - start.At)} without "
            + "finishing, so the check stopped it. Look for a loop that never ends, or one that needs a longer delay.",
        sim,
        start);

    /// <summary>Adds this failure to a verdict, with a log that ends after the loop's first turns.</summary>
    public CheckResult Explain(CheckResult verdict, Action<Simulation> watch)
    {
        var turns = FindTurns();
        var logged = new LoggedRun(watch, record =>
        {
            try
            {
                Repeat!(record + StopEarly);
            }
            catch (EndlessRunException)
            {
                // The replay has gone far enough.
            }

            return Describe(turns);
        });
        return logged.Explain(verdict with { Message = Message, Tried = Tried }, isCalm: false);

        void StopEarly(Simulation replay) => replay.AfterEvent = () =>
        {
            var hasShownEnough = turns is []
                ? replay.EventCount >= _start.Events + EventsShown
                : replay.Trace.Events.Count >= turns[TurnsShown].Id;
            if (hasShownEnough)
                throw this;
        };
    }

    private static Harm? Describe(List<TraceEvent> turns) => turns is [_, var repeat, ..]
        ? HarmOf(
            $"The same kind of message went from {repeat.Node} to {repeat.Message!.To} {turns.Count:N0} times.",
            repeat.Mark($"{repeat.Node} sends this again, and keeps doing so."))
        : null;

    // Returns the sends of the most frequent request, or none if the loop doesn't seem to send any.
    private List<TraceEvent> FindTurns()
    {
        // A response has its request's number, and a message that needs no response has none.
        var calls = new HashSet<long>();
        var requests = _sim.Trace.Events
            .Where(happened => happened.Kind is TraceKind.Send)
            .Where(sent => sent.Message!.Request == 0 || calls.Add(sent.Message.Request))
            .Where(sent => sent.At >= _start.At);
        var kinds = requests
            .GroupBy(sent => (sent.Node, sent.Message!.To, sent.Message.Body as string, sent.Message.Body.GetType()))
            .Select(group => group.ToList())
            .ToList();

        // If a turn makes several calls, the last one is what sends it around again.
        var most = kinds.Select(sends => sends.Count).DefaultIfEmpty().Max();
        var turns = kinds.FindLast(sends => sends.Count >= SameLoopShare * most) ?? [];
        var isLoop = turns.Count > TurnsShown && turns.Count * MaxEventsPerTurn >= _sim.EventCount - _start.Events;
        return isLoop ? turns : [];
    }
}

/// <summary>How far a run has come, in time and in events.</summary>
internal readonly record struct RunPosition(TimeSpan At, long Events)
{
    public static RunPosition Of(Simulation sim) => new(sim.Now, sim.EventCount);
}
