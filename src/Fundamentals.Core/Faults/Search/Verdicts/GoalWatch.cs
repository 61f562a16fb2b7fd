namespace Fundamentals.Faults;

/// <summary>Looks at each goal after every event of a search's runs, until it has seen that goal false.</summary>
internal sealed class GoalWatch
{
    // A goal can be expensive, such as a check of a whole history.
    private const int MaxLooksPerGoal = 20_000;

    private readonly Dictionary<string, int> _looks = [];
    private readonly HashSet<string> _seenFalse = [];

    /// <summary>Gets the goals that were true at every look.</summary>
    public IEnumerable<string> NeverFalse => _looks.Keys.Except(_seenFalse);

    public bool IsWatching(string goal) =>
        !_seenFalse.Contains(goal) && _looks.GetValueOrDefault(goal) < MaxLooksPerGoal;

    public void Add(string goal, bool isTrue)
    {
        _looks[goal] = _looks.GetValueOrDefault(goal) + 1;
        if (!isTrue)
            _seenFalse.Add(goal);
    }
}
