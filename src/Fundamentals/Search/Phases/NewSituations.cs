namespace Fundamentals.Faults;

/// <summary>
/// Extends each run with a new <see cref="Behavior"/> by one <see cref="Move"/>: a fault that begins at one of the
/// run's steps, or a long holdup that ends at one. The move that has been tried least in its situation goes first.
/// </summary>
internal sealed class NewSituations(AimedSearch search) : Phase(search)
{
    // A move that showed nothing new waits this many rounds instead of one.
    private const int RoundsAfterRepeat = 4;

    // In a large model, nearly every run is new, and keeping all of their routes would take hundreds of megabytes.
    private const int ManyRoutes = 50_000;
    private const int FewRoutesPerSituation = 8;

    // These runs are a search's longest, so a quick search limits their events. A busy design still gets some runs.
    private const int EventLimit = 20_000;
    private const int FewestRunsDespiteLimit = 150;

    private readonly Behavior _latest = new(search.Menu);
    private readonly MoveMenu _menu = new(search);
    private readonly HashSet<(long Hash, bool EndsWithHoldup)> _behaviors = [];
    private readonly HashSet<HashSet<ScheduledFault>> _schedules = new(HashSet<ScheduledFault>.CreateSetComparer());
    private readonly Dictionary<Situation, List<Route>> _routes = [];
    private readonly PriorityQueue<Move, double> _movesByRound = new();
    private long _routesSeen;
    private long _eventCount;

    public override string Name => "other combinations";

    protected override int Budget => 700;

    // It finds the pairs that no other phase aims at.
    protected override int Shares => 3;

    private bool HasSpentEvents => Search.Options.LimitsSituationEvents
        && RunCount >= FewestRunsDespiteLimit && _eventCount >= EventLimit * Search.Effort;

    /// <summary>Learns the situations in a run of any phase, unless an earlier run behaved in the same way.</summary>
    public void Observe(Simulation sim, ScheduledFault[] faults)
    {
        if (!_schedules.Add([.. faults]))
            return;
        _latest.Read(sim.Trace);

        // A long delay can behave like a loss, but only the delay can be cut short.
        var endsWithHoldup = faults is [.., var last] && RouteFinder.IsHoldup(last, Scale);
        if (!_behaviors.Add((_latest.Hash, endsWithHoldup)))
            return;
        foreach (var route in new RouteFinder(Search, sim, faults, _latest).Find())
            Add(route);
    }

    protected override IEnumerable<Trial> Trials()
    {
        IsSample = true;
        while (!HasSpentEvents && _movesByRound.TryDequeue(out var move, out var round))
        {
            if (move.TakeRoute(Search.Random) is not { } route)
                continue;
            var faults = _menu.For(route).ElementAtOrDefault(move.Index);
            if (faults is not null && !_schedules.Contains([.. faults]))
            {
                var knownBehaviors = _behaviors.Count;
                var trial = Search.Try(faults);
                _eventCount += trial.Simulation.EventCount;
                yield return trial;
                round += _behaviors.Count > knownBehaviors ? 1 : RoundsAfterRepeat;
            }

            _movesByRound.Enqueue(move, round);
        }
    }

    private void Add(Route route)
    {
        _routesSeen++;
        if (_routes.TryGetValue(route.Situation, out var routes))
        {
            if (_routesSeen <= ManyRoutes * Search.Effort || routes.Count < FewRoutesPerSituation)
                routes.Add(route);
            return;
        }

        routes = [route];
        _routes.Add(route.Situation, routes);

        // A move with more faults starts in a later round, and the moves of one round come in a random order.
        var moveCount = _menu.For(route).Count();
        for (var index = 0; index < moveCount; index++)
            _movesByRound.Enqueue(new Move(routes, index), route.FaultCount + Search.Random.NextDouble());
    }
}
