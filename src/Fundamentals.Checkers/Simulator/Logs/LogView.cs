namespace Fundamentals.Simulator;

/// <summary>A log as it's shown: a short excerpt, and as much of the whole run as a page can take.</summary>
internal sealed class LogView
{
    private const int OpenRows = 10;
    private const int SpareRows = 3;
    private const int MaxRows = 200;
    private const int MaxFacts = 12;

    private readonly List<LogRow> _rows;
    private readonly bool _hasSeveralCells;

    /// <param name="recorded">The rows, which stay unchanged.</param>
    /// <param name="marks">The trace events that show the damage. The last is the harm.</param>
    /// <param name="endsAtHarm">Whether the log ends because a rule broke.</param>
    public LogView(List<LogRow> recorded, IReadOnlyList<LogMark> marks, bool endsAtHarm)
    {
        var rows = recorded.ConvertAll(row => row with { Facts = [.. row.Facts] });
        foreach (var mark in marks)
            RowFor(mark, rows)?.Add(mark == marks[^1] ? FactKind.Harm : FactKind.Contrast, mark.Text);
        rows = rows.FindAll(IsWorthShowing);
        if (endsAtHarm && marks.Count == 0)
            InsertAfter(rows.Count - 1, rows)?.Add(FactKind.Harm, "Now the rule is broken.");
        _rows = Repeats.Collapse(rows);
        _hasSeveralCells = _rows.Select(row => row.Line?.File).OfType<string>().Distinct().Skip(1).Any();
        var ranking = LogFocus.Rank(_rows);
        Open = Select(ChooseOpen(ranking));
        Whole = Select(ranking.Take(MaxRows));
    }

    public string Title => _rows.Exists(row => row.HasCode) ? "What your code did" : "What happened";

    public List<ShownRow> Open { get; }

    public List<ShownRow> Whole { get; }

    /// <summary>Gets the heading of <see cref="Whole"/>, or null if that has no more than the excerpt.</summary>
    public string? WholeTitle => _rows.Count switch
    {
        <= OpenRows + SpareRows => null,
        _ when Whole.Exists(line => line.Skipped > 0) => $"More of the run, in {Math.Min(_rows.Count, MaxRows)} rows",
        var count => $"The whole run, in {count} rows",
    };

    private static LogRow? RowFor(LogMark mark, List<LogRow> rows)
    {
        if (rows.Find(row => row.Events.Contains(mark.Event)) is not { } marked)
            return null;
        if (mark.IsResult)
            return InsertAfter(rows.FindLastIndex(IsInStep), rows);
        return rows.Find(row => row.Number >= marked.Number && IsInStep(row) && IsWorthShowing(row)) ?? marked;

        bool IsInStep(LogRow row) => row.Step == marked.Step && row.Flow == marked.Flow;
    }

    // An outcome gets a row without code, so that it doesn't blame the line that happened to run last.
    private static LogRow? InsertAfter(int index, List<LogRow> rows)
    {
        var above = rows.ElementAtOrDefault(index);
        if (above is not { HasCode: true })
            return above;
        rows.Insert(index + 1, new LogRow(above.Number, above.At, above.Step, above.Flow));
        return rows[index + 1];
    }

    // A gap of one row takes nearly as much room as the row.
    private static IEnumerable<int> ChooseOpen(List<int> ranking)
    {
        if (ranking.Count <= OpenRows + SpareRows)
            return ranking;
        var best = ranking[..OpenRows];
        var between = ranking.Skip(OpenRows).Where(row => best.Contains(row - 1) && best.Contains(row + 1));
        return best.Concat(between.Take(SpareRows));
    }

    private static bool IsWorthShowing(LogRow row) =>
        row.Facts.Count > 0 || row.DroppedBefore > 0 || (row.HasCode && !row.IsContinued);

    // "dirty = true;" needs no value beside it.
    private static List<LogFact> FactsOf(LogRow row)
    {
        var facts = row.Facts.Where(fact => fact.Variable is null || !IsInCode(fact)).ToList();
        var trailing = facts.FindAll(fact =>
            fact.Kind is FactKind.Meanwhile or FactKind.Harm or FactKind.Contrast or FactKind.Remark);
        facts.RemoveAll(trailing.Contains);
        if (facts.Count > MaxFacts)
            facts = [.. facts[..(MaxFacts - 1)], new(FactKind.Remark, $"{facts.Count - MaxFacts} more"), facts[^1]];
        return [.. facts, .. trailing];

        bool IsInCode(LogFact fact) => row.Line?.Code.EndsWith($"{fact.Text};", StringComparison.Ordinal) == true;
    }

    private List<ShownRow> Select(IEnumerable<int> chosen)
    {
        List<ShownRow> lines = [];
        var next = 0;
        LogRow? above = null;
        string? function = null;
        foreach (var index in chosen.Order())
        {
            var row = _rows[index];
            AddGap(index - next + _rows[next..(index + 1)].Sum(each => each.DroppedBefore));
            var isNewFlow = row.Flow != above?.Flow || index > next;
            var time = LogText.Time(row.At);
            var isNewFunction = row.HasCode && row.Line!.Function != function;
            lines.Add(new ShownRow
            {
                Time = above is not null && time == LogText.Time(above.At) ? "" : time,
                Flow = isNewFlow ? row.Flow : null,
                Number = row.HasCode ? $"{row.Line!.Number}" : "",
                Code = row.HasCode ? (row.IsContinued ? "↳ " : "") + ValueText.Shorten(row.Line!.Code) : "",
                Function = _hasSeveralCells && isNewFunction ? row.Line!.Function : null,
                Facts = FactsOf(row),
            });
            function = row.HasCode ? row.Line!.Function : function;
            above = row;
            next = index + 1;
        }

        AddGap(_rows[next..].Sum(each => 1 + each.DroppedBefore));
        return lines;

        void AddGap(int skipped)
        {
            if (skipped > 0)
                lines.Add(new ShownRow { Skipped = skipped });
        }
    }
}

/// <summary>A sentence about a trace event.</summary>
/// <param name="Event">The event's ID.</param>
/// <param name="Text">The sentence.</param>
/// <param name="IsResult">Whether it says what a user made of the event, which is known only after that step.</param>
internal sealed record LogMark(long Event, string Text, bool IsResult);

/// <summary>A row that is ready to be written, or a gap. It leaves out what it shares with the row above.</summary>
internal sealed record ShownRow
{
    /// <summary>Gets how many rows a gap stands for, or 0 for a row.</summary>
    public int Skipped { get; init; }

    public string Time { get; init; } = "";

    public Flow? Flow { get; init; }

    public string Number { get; init; } = "";

    public string Code { get; init; } = "";

    public string? Function { get; init; }

    public IReadOnlyList<LogFact> Facts { get; init; } = [];
}
