namespace Fundamentals.Simulator;

/// <summary>
/// Orders a log's rows by their distance from the damage and the faults, along requests and messages. That chooses
/// what to show first, and blames nothing.
/// </summary>
internal sealed class LogFocus
{
    // The distance between two rows, by what connects them.
    private const int SameStep = 1;
    private const int SameFlow = 3;
    private const int Message = 3;
    private const int Neighbor = 7;

    // How far behind the damage the rows around a fault begin.
    private const int FaultHandicap = 4;

    // How much further away a row counts if it changes and decides nothing.
    private const int RoutineHandicap = 3;

    private const int MaxFaults = 4;
    private const int MaxOutputs = 2;

    private readonly List<LogRow> _rows;
    private readonly List<(int Row, int Distance)>[] _links;

    private LogFocus(List<LogRow> rows)
    {
        _rows = rows;
        _links = [.. rows.Select(_ => new List<(int, int)>())];
        var indexes = rows.Index().ToDictionary(each => each.Item.Number, each => each.Index);
        Dictionary<Flow, int> latest = [];
        foreach (var (index, row) in rows.Index())
        {
            if (index > 0)
                Link(index - 1, index, Neighbor);
            if (latest.TryGetValue(row.Flow, out var previous))
                Link(previous, index, rows[previous].Step == row.Step ? SameStep : SameFlow);
            foreach (var related in row.Related.Where(indexes.ContainsKey))
                Link(indexes[related], index, Message);
            latest[row.Flow] = index;
        }
    }

    /// <summary>Returns the indexes of all rows, the most relevant first.</summary>
    public static List<int> Rank(List<LogRow> rows) => rows.Count == 0 ? [] : new LogFocus(rows).Rank();

    private static bool IsTelling(LogRow row) =>
        row.Facts.Exists(fact => fact.Kind is FactKind.Branch or FactKind.Value or FactKind.Change or FactKind.Meanwhile)
        || (row.HasCode && !row.IsContinued);

    private List<int> Rank()
    {
        List<int> damage = [.. Find(row => row.IsMarked), .. Find(row => row.Has(FactKind.Exception)).Take(1)];
        if (damage.Count == 0)
            damage.AddRange(FindEnd());
        var faults = Find(row => row.IsFault).Take(MaxFaults).ToList();
        var distances = Measure([.. damage.Select(row => (row, 0)), .. faults.Select(row => (row, FaultHandicap))]);
        var nearest = Enumerable.Range(0, _rows.Count)
            .OrderBy(row => distances[row] + (IsTelling(_rows[row]) ? 0 : RoutineHandicap))
            .ThenByDescending(row => row).ToList();
        var outputs = nearest.Where(row => _rows[row].Has(FactKind.Output)).Take(MaxOutputs);
        return [.. damage.Concat(faults).Concat(outputs).Concat(nearest).Distinct()];
    }

    // A run that waits for a goal ends with idle jobs, long after its last change.
    private IEnumerable<int> FindEnd() => Find(row => row.Has(FactKind.Change)).TakeLast(1).Append(_rows.Count - 1);

    private IEnumerable<int> Find(Func<LogRow, bool> matches) =>
        Enumerable.Range(0, _rows.Count).Where(index => matches(_rows[index]));

    private void Link(int one, int other, int distance)
    {
        _links[one].Add((other, distance));
        _links[other].Add((one, distance));
    }

    // Dijkstra's algorithm.
    private int[] Measure(List<(int Row, int Distance)> starts)
    {
        var distances = Enumerable.Repeat(int.MaxValue, _rows.Count).ToArray();
        var queue = new PriorityQueue<int, int>(starts);
        while (queue.TryDequeue(out var row, out var distance))
        {
            if (distances[row] <= distance)
                continue;
            distances[row] = distance;
            foreach (var link in _links[row])
                queue.Enqueue(link.Row, distance + link.Distance);
        }

        return distances;
    }
}
