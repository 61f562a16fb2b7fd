namespace Fundamentals.Simulator;

/// <summary>Collapses retries and idle polling to their first turn.</summary>
internal static class Repeats
{
    // Doing something twice is often the bug.
    private const int MinTurns = 3;
    private const int MaxTurnLength = 60;

    /// <summary>Returns the rows without the later turns, and adds a remark to each first turn.</summary>
    public static List<LogRow> Collapse(List<LogRow> rows)
    {
        // Each user and job is folded alone, with the requests that it causes, because others run between its turns.
        var kept = rows.GroupBy(row => row.Flow.Series).SelectMany(series => CollapseSeries([.. series]));
        return [.. kept.OrderBy(row => row.Number)];
    }

    private static List<LogRow> CollapseSeries(List<LogRow> rows)
    {
        var keys = rows.ConvertAll(KeyOf);
        List<LogRow> kept = [];
        for (var start = 0; start < rows.Count;)
        {
            var (length, turns) = FindRepeat(rows, keys, start);
            var first = rows[start];
            kept.AddRange(rows.GetRange(start, length));
            start += length * turns;
            if (turns == 1)
                continue;
            var last = rows[start - 1];
            var what = first.Flow.Root == last.Flow.Root ? "a loop takes the same steps from here" : "it runs the same way";
            first.Add(FactKind.Remark, $"{what} {turns} times, until {LogText.Time(last.At)}");
        }

        return kept;
    }

    private static (int Length, int Turns) FindRepeat(List<LogRow> rows, List<string> keys, int start)
    {
        var root = rows[start].Flow.Root;
        var beginsRun = start == 0 || rows[start - 1].Flow.Root != root;
        for (var length = 1; length <= MaxTurnLength && start + (length * MinTurns) <= rows.Count; length++)
        {
            var splitsRuns = !beginsRun && rows[start + length].Flow.Root != root;
            if (splitsRuns)
                break;
            var end = start + length;
            while (end < keys.Count && keys[end] == keys[end - length])
                end++;
            var turns = (end - start) / length;
            if (turns >= MinTurns)
                return (length, turns);
        }

        return (1, 1);
    }

    // A turn's own variables, such as its attempt's number or the time, don't make it new.
    private static string KeyOf(LogRow row)
    {
        if (row.IsFault || row.IsMarked || row.DroppedBefore > 0)
            return $"{row.Number}";
        var facts = row.Facts.Where(fact => fact.Kind is not FactKind.Value).Select(fact => fact.Text);
        return $"{row.Flow.Node} {row.Line} {row.Line?.Code} {string.Join('\n', facts)}";
    }
}
