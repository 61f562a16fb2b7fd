using Fundamentals.Exercises.Checking;

namespace Fundamentals.Exercises;

/// <summary>One step of a <see cref="MergeScenario{TState}"/>, at the replica with the given index.</summary>
internal abstract record ScenarioStep(int Replica)
{
    public static IReadOnlyList<string> Replicas { get; } = ["paris", "tokyo", "oslo"];

    public sealed record Update(int Replica, string Key, bool IsRemoval) : ScenarioStep(Replica);

    public sealed record Merge(int Replica, int Source) : ScenarioStep(Replica);
}

/// <summary>Three replicas after a sequence of updates and merges. Taking a step returns a new scenario.</summary>
/// <typeparam name="TState">The state of one replica.</typeparam>
internal sealed class MergeScenario<TState>
    where TState : class
{
    private readonly IMergeSpecification<TState> _type;
    private readonly Func<TState, TState, TState?> _merge;
    private readonly Replica[] _replicas;
    private readonly (MergeScenario<TState> Scenario, ScenarioStep Step)? _previous;

    public MergeScenario(IMergeSpecification<TState> type, Func<TState, TState, TState?> merge)
    {
        (_type, _merge) = (type, merge);
        _replicas = [.. ScenarioStep.Replicas.Select(_ => new Replica(type.Empty, []))];
    }

    private MergeScenario(MergeScenario<TState> previous, ScenarioStep step)
    {
        (_type, _merge, _previous) = (previous._type, previous._merge, (previous, step));
        _replicas = [.. previous._replicas];
        if (step is ScenarioStep.Update update)
            Apply(update);
        else
            Failure = TryMerge((ScenarioStep.Merge)step);
    }

    /// <summary>Gets what went wrong in the last step, or null.</summary>
    public MergeFailure? Failure { get; }

    /// <summary>Gets a value indicating whether the last step merged two empty states, which changes nothing.</summary>
    public bool EndsInEmptyMerge => _previous is var (_, step) && _replicas[step.Replica].History.Count == 0;

    public IReadOnlyList<ScenarioStep> Steps => _previous is var (scenario, step) ? [.. scenario.Steps, step] : [];

    public MergeScenario<TState> Take(ScenarioStep step) => new(this, step);

    /// <summary>Returns false for the removal of a key that the replica has never heard of.</summary>
    public bool Allows(ScenarioStep step) => step is not ScenarioStep.Update { IsRemoval: true } removal
        || _replicas[step.Replica].History.Any(update => update.Key == removal.Key);

    /// <summary>Lists the steps, with the arguments of the merge that failed.</summary>
    public override string ToString()
    {
        if (_previous is not var (previous, step))
            return "";
        var action = step is ScenarioStep.Merge merge
            ? $"merges {ScenarioStep.Replicas[merge.Source]}'s state"
            : _type.FormatUpdate(_replicas[step.Replica].History[^1]);
        var text = $"{previous} ({Steps.Count}) {ScenarioStep.Replicas[step.Replica]} {action}".TrimStart();
        return Failure is not null && step is ScenarioStep.Merge failed
            ? $"{text}, with mine = {_type.FormatState(previous._replicas[failed.Replica].State)} "
                + $"and theirs = {_type.FormatState(previous._replicas[failed.Source].State)}"
            : text;
    }

    private void Apply(ScenarioStep.Update step)
    {
        var (state, history) = _replicas[step.Replica];
        var update = new ReplicaUpdate(ScenarioStep.Replicas[step.Replica], step.Key, step.IsRemoval, history);
        _replicas[step.Replica] = new(_type.Apply(state, update), [.. history, update]);
    }

    private MergeFailure? TryMerge(ScenarioStep.Merge step)
    {
        // An exception is a failure like any other, so that it also gets a short counterexample.
        try
        {
            return Merge(step);
        }
        catch (Exception error) when (error is not (NotSolvedException or NotImplementedException or StoppedException
            or ThreadInterruptedException or OperationCanceledException or InsufficientExecutionStackException))
        {
            var name = error.GetType().Name;
            var message = $"Your function threw {name} instead of returning: {error.Message}";
            return new(message, "a merged state", $"{name}: {error.Message}");
        }
    }

    private MergeFailure? Merge(ScenarioStep.Merge step)
    {
        var (mine, theirs) = (_replicas[step.Replica], _replicas[step.Source]);
        if (_merge(mine.State, theirs.State) is not { } state)
            return new("Your function returned null.", "a merged state", "null");

        var merged = new Replica(_type.Freeze(state), [.. mine.History.Union(theirs.History)]);
        _replicas[step.Replica] = merged;
        var failure = _type.Judge(merged.State, merged.History);
        if (failure is not null || !_type.HasTies || mine.History.Count == 0 || theirs.History.Count == 0)
            return failure;

        var third = _replicas.Where((_, index) => index != step.Replica && index != step.Source).Single();
        return CheckCommutativity(mine, theirs, merged) ?? CheckAssociativity(mine, theirs, third, merged);
    }

    private MergeFailure? CheckCommutativity(Replica mine, Replica theirs, Replica merged) =>
        FindDifference(merged.State, _merge(theirs.State, mine.State), merged.History) is var (value, swapped)
            ? new(
                "Your merge isn't commutative, so two replicas that exchange these states still disagree. "
                    + "Break ties by comparing the two writes themselves, not by preferring mine or theirs.",
                "the same result with the arguments swapped",
                $"{value}, but {swapped} with the arguments swapped")
            : null;

    private MergeFailure? CheckAssociativity(Replica mine, Replica theirs, Replica third, Replica merged)
    {
        if (third.History.Count == 0 || _merge(theirs.State, third.State) is not { } others)
            return null;
        var (left, right) = (_merge(merged.State, third.State), _merge(mine.State, others));
        return FindDifference(left, right, [.. merged.History.Union(third.History)]) is var (leftValue, rightValue)
            ? new(
                "Your merge isn't associative, so the result depends on which replicas merge first. Your rule has to "
                    + "rank all writes in one consistent order.",
                $"the same result for either grouping with third = {_type.FormatState(third.State)}",
                $"{leftValue} for merge(merge(mine, theirs), third), "
                    + $"but {rightValue} for merge(mine, merge(theirs, third))")
            : null;
    }

    // A result that is wrong in itself is left to another scenario, which reports it with more specific feedback.
    private (string, string)? FindDifference(TState? left, TState? right, IReadOnlyList<ReplicaUpdate> history)
    {
        if (left is null || right is null)
            return null;
        var (leftValue, rightValue) = (_type.FormatValue(left), _type.FormatValue(right));
        var isTie = leftValue != rightValue
            && _type.Judge(left, history) is null
            && _type.Judge(right, history) is null;
        return isTie ? (leftValue, rightValue) : null;
    }

    private sealed record Replica(TState State, IReadOnlyList<ReplicaUpdate> History);
}
