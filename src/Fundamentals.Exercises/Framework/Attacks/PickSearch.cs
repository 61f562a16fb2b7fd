namespace Fundamentals.Exercises.Attacks;

/// <summary>
/// Finds the fewest clicks that break a design, so that the reader could have made its answer too. Its budgets count
/// events, so every machine gives the same answer, and a design that polls takes no longer than another.
/// </summary>
/// <param name="play">Runs the design with some picks.</param>
/// <param name="options">What the menu offers.</param>
/// <param name="budget">The events to spend on pairs of faults.</param>
internal sealed class PickSearch(Func<List<Pick>, RunCache, PickedRun> play, AttackOptions options, long budget)
{
    /// <summary>The events that the search after an edit spends on pairs of faults.</summary>
    public const long QuickBudget = 6_000;

    /// <summary>The same for "Show me".</summary>
    public const long ThoroughBudget = 60_000;

    // Single faults matter most, so even a quick search spends this much on them.
    private const long SingleFaultBudget = 80_000;

    // Where every run is expensive, a fixed budget would leave no pair to try.
    private const int SingleFaultEventsPerPairEvent = 4;

    private readonly RunCache _cache = new();
    private readonly HashSet<string> _triedPairs = new(StringComparer.Ordinal);
    private readonly List<PickedRun> _survivors = [];
    private int _singleCount;

    /// <summary>Gets what a search that found nothing has covered.</summary>
    public string Coverage => _survivors.Count < _singleCount
        ? $"a sample of {_survivors.Count} of the {_singleCount} faults on the menu"
        : "every fault on the menu";

    /// <summary>Returns the picks that break the design, or null. Call it once.</summary>
    public List<Pick>? Find() => FindSingle() ?? FindSecondClick();

    private static string KeyOf(List<Pick> picks) =>
        string.Join('\n', picks.Select(pick => pick.Token).Order(StringComparer.Ordinal));

    // A design survives a fault because the same news also travels another way: as a retry, to another replica or
    // through another node. So the pairs that are tried first do the same thing to messages that are alike.
    private static (int Differences, TimeSpan Apart) Distance(Pick first, NamedMessage one, Pick second, NamedMessage other)
    {
        ReadOnlySpan<bool> differences =
        [
            first.Kind != second.Kind,
            one.To != other.To,
            one.Aim.Text != other.Aim.Text,
            first.Length is PickLength.Short,
            second.Length is PickLength.Short,
        ];
        return (differences.Count(true), (one.SentAt - other.SentAt).Duration());
    }

    private List<Pick>? FindSingle()
    {
        var calm = play([], _cache);
        var singles = MenuSample.Order(MenuOf(calm), calm.FindNews());
        _singleCount = singles.Count;
        foreach (var (pick, _) in singles.Where(single => single.IsFirstOfKind || _cache.Cost < SingleFaultBudget))
        {
            var run = play([pick], _cache);
            if (run.IsBroken)
                return run.Picks;
            _survivors.Add(run);
        }

        return null;
    }

    private List<Pick>? FindSecondClick()
    {
        var limit = _cache.Cost + Math.Max(budget, _cache.Cost / SingleFaultEventsPerPairEvent);
        var pairs = _survivors.SelectMany(Extend).OrderBy(pair => pair.Distance).Select(pair => pair.Picks);
        var singles = _survivors.Select(run => run.Picks[0]).ToHashSet();

        // A second click may also replace the first, as "Delay it much longer" does.
        bool IsNew(List<Pick> picks) => picks is [var only] ? !singles.Contains(only) : !options.OneFaultAtATime;
        foreach (var picks in pairs.Where(IsNew))
        {
            if (_cache.Cost >= limit)
                return null;
            if (_triedPairs.Add(KeyOf(picks)) && play(picks, _cache).IsBroken)
                return picks;
        }

        return null;
    }

    private IEnumerable<(List<Pick> Picks, (int, TimeSpan) Distance)> Extend(PickedRun run)
    {
        var first = run.Picks[0];
        if (run.Find(first.Message) is not { } firstMessage)
            return [];
        return MenuOf(run).Select(second =>
            (second.AddTo(run.Picks), Distance(first, firstMessage, second, run.Find(second.Message)!)));
    }

    private IEnumerable<Pick> MenuOf(PickedRun run) => new PickMenu(run, options).All();
}
