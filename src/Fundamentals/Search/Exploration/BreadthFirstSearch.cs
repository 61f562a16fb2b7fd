namespace Fundamentals.Simulator;

/// <summary>
/// Visits prefixes in order of length, so the first failure is a shortest one. Equivalent prefixes have the same
/// length, so the number of schedules through a merged prefix is known by the time it's visited.
/// </summary>
internal sealed class BreadthFirstSearch(Replayer replayer)
{
    // Each replay runs on for a few steps and saves what it finds, which spares those prefixes a replay of their own.
    private const int LookaheadSteps = 8;

    private readonly ExplorationOptions _options = replayer.Options;
    private readonly ScheduleTally _tally = new(replayer);
    private readonly Dictionary<HistoryHash, Prefix> _merged = [];
    private readonly List<ExplorationStep> _enabled = [];
    private readonly Stack<Prefix> _path = new();
    private int _states = 1;

    public ExplorationResult Run()
    {
        var stoppedBy = ExplorationLimit.None;
        var queue = new Queue<Prefix>([new Prefix { Schedules = 1 }]);
        while (queue.TryDequeue(out var prefix))
        {
            if (prefix.Check is null && _states > _options.MaxStates)
                return _tally.ToResult(ExplorationLimit.MaxStates, _states);
            var check = prefix.Check ?? Evaluate(prefix);
            if (check.EndsSchedule && _tally.Add(check, prefix.Schedules, prefix.Length))
                _tally.Confirm(check, prefix.Steps());
            if (prefix.IsCutOff)
                stoppedBy = ExplorationLimit.MaxSteps;
            EnqueueSuccessors(prefix, queue);
            if (check.Violation is not null && _options.StopAtFirstFailure && queue.Count > 0)
                return _tally.ToResult(ExplorationLimit.StopAtFirstFailure, _states);
        }

        return _tally.ToResult(stoppedBy, _states);
    }

    private static void EnqueueSuccessors(Prefix prefix, Queue<Prefix> queue)
    {
        foreach (var successor in prefix.Successors)
        {
            if (successor.Schedules == 0)
                queue.Enqueue(successor);
            successor.Schedules = ScheduleTally.SaturatingSum(successor.Schedules, prefix.Schedules);
        }

        prefix.Successors = [];
    }

    private StateCheck Evaluate(Prefix prefix)
    {
        var execution = Replay(prefix);
        var check = Record(prefix, execution);

        // Half of the states are reserved for the shortest prefixes, in case the search doesn't finish.
        for (var steps = 0; steps < LookaheadSteps && _states < _options.MaxStates / 2; steps++)
        {
            var index = Array.FindIndex(prefix.Successors, static successor => successor.Check is null);
            if (index < 0)
                break;
            var next = prefix.Successors[index];
            (next.Parent, next.LastStep) = (prefix, _enabled[index]);
            execution.Take(next.LastStep);
            Record(prefix = next, execution);
        }

        return check;
    }

    private Execution Replay(Prefix target)
    {
        for (var prefix = target; prefix.Parent is not null; prefix = prefix.Parent)
            _path.Push(prefix);
        var execution = replayer.Start();
        while (_path.TryPop(out var prefix))
        {
            if (execution.Checksum != prefix.Parent!.Checksum)
            {
                throw Replayer.NotDeterministic(
                    $"by step {prefix.Parent.Length}, a replay had sent other messages or set other timers");
            }

            execution.Take(prefix.LastStep);
        }

        return execution;
    }

    private StateCheck Record(Prefix prefix, Execution execution)
    {
        prefix.Checksum = execution.Checksum;
        var check = prefix.Check = execution.Check();
        if (check.IsFinal)
            return check;
        EnabledSteps.List(execution, _enabled);
        prefix.IsCutOff = _enabled.Count > 0 && prefix.Length == _options.MaxSteps;
        if (_enabled.Count == 0 || prefix.IsCutOff)
            return check;
        prefix.Successors = new Prefix[_enabled.Count];
        for (var i = 0; i < _enabled.Count; i++)
            prefix.Successors[i] = Successor(prefix, execution, _enabled[i]);
        return check;
    }

    private Prefix Successor(Prefix parent, Execution execution, ExplorationStep step)
    {
        var merges = _options.MergeEquivalentPrefixes;
        var key = merges ? PrefixKey.After(parent.Key, execution, step) : default;
        if (merges && _merged.TryGetValue(key, out var equivalent))
            return equivalent;
        _states++;
        var successor = new Prefix { Parent = parent, LastStep = step, Length = parent.Length + 1, Key = key };
        if (merges)
            _merged.Add(key, successor);
        return successor;
    }

    /// <summary>The first steps of a schedule. With merging, it stands for all equivalent prefixes.</summary>
    private sealed class Prefix
    {
        public Prefix? Parent { get; set; }

        public ExplorationStep LastStep { get; set; }

        public int Length { get; init; }

        public HistoryHash Key { get; init; }

        /// <summary>Gets or sets how many orders of steps lead here. It's 0 until the prefix is queued.</summary>
        public long Schedules { get; set; }

        /// <summary>Gets or sets what the properties say here. It's null until an execution has come this far.</summary>
        public StateCheck? Check { get; set; }

        public long Checksum { get; set; }

        public bool IsCutOff { get; set; }

        public Prefix[] Successors { get; set; } = [];

        public ExplorationStep[] Steps()
        {
            var steps = new ExplorationStep[Length];
            for (var prefix = this; prefix.Parent is not null; prefix = prefix.Parent)
                steps[prefix.Length - 1] = prefix.LastStep;
            return steps;
        }
    }
}
