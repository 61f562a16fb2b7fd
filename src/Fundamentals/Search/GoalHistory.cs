namespace Fundamentals.Faults;

/// <summary>Records whether each goal was true after each early event, so that two runs can be compared.</summary>
internal sealed class GoalHistory : IGoalObserver
{
    // A goal can be expensive, such as a check of a whole history.
    private const int MaxValues = 500;

    private readonly List<Func<bool>> _goals = [];

    public List<bool> Values { get; } = [];

    public void OnGoalAdded(string goal, Func<bool> isTrueYet) => _goals.Add(isTrueYet);

    public void OnEventEnded()
    {
        if (Values.Count < MaxValues)
            Values.AddRange(_goals.Select(static isTrueYet => isTrueYet()));
    }
}
