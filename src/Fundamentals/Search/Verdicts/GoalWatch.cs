namespace Fundamentals.Faults;

/// <summary>Looks at each goal during a search's runs, until it has seen that goal false.</summary>
internal sealed class GoalWatch
{
    // A goal can be expensive, such as a check of a whole history, so later events are only sampled.
    private const int EventsInFull = 10_000;
    private const int EventsPerSample = 31;

    private readonly Dictionary<string, bool> _wasFalse = [];
    private long _events;

    /// <summary>Gets the goals that were true at every look.</summary>
    public IEnumerable<string> NeverFalse => _wasFalse.Keys.Where(IsWatching);

    private bool IsLookDue => _events <= EventsInFull || _events % EventsPerSample == 0;

    public void Watch(Simulation sim) => sim.GoalObserver = new WatchedGoals(this, sim);

    private bool IsWatching(string goal) => !_wasFalse.GetValueOrDefault(goal);

    private sealed class WatchedGoals(GoalWatch watch, Simulation sim) : IGoalObserver
    {
        private readonly List<(string Name, Func<bool> IsTrueYet)> _goals = [];

        public void OnGoalAdded(string goal, Func<bool> isTrueYet)
        {
            // A goal that is stated after the run may have been false before.
            if (!sim.StoppedOnTime && watch.IsWatching(goal))
                _goals.Add((goal, isTrueYet));
        }

        public void OnEventEnded()
        {
            if (_goals.Count == 0)
                return;
            watch._events++;

            // Any goal that reads a service counts as false until that service has started.
            if (!watch.IsLookDue || sim.Nodes.Exists(static node => node.Service is { App: null }))
                return;
            foreach (var (name, isTrueYet) in _goals)
                watch._wasFalse[name] = !isTrueYet() || !watch.IsWatching(name);
            _goals.RemoveAll(goal => !watch.IsWatching(goal.Name));
        }
    }
}
