using Fundamentals.Transactions;

namespace Fundamentals.Charts.Diagrams;

/// <summary>Draws a column for each transaction, then one for each row, and one for the rule.</summary>
/// <param name="run">The run.</param>
internal sealed class TransactionDrawing(TransactionRun run)
{
    private const double StepHeight = 26;
    private const double HeaderHeight = 44;
    private const double Left = Canvas.Margin + 26;
    private const double Gap = 8;
    private const double ArrowRoom = 12;
    private const double MaxLaneWidth = 160;
    private const double SentenceGap = 14;
    private const double MinSentenceWidth = 200;

    private readonly double _rowWidth = (2 * Gap) + run.Keys
        .SelectMany(key => Enumerable.Range(-1, run.Steps.Count + 1)
            .Select(step => TransactionStory.Number(run.Committed(key, step).Value)).Append(Words.Name(key)))
        .Select(text => Math.Clamp(Font.Value.WidthOf(text), 40, 88)).DefaultIfEmpty().Max();

    private double _top;

    /// <summary>Gets a value indicating whether the sentences fit beside the columns, which saves height.</summary>
    public bool HasRoomForSentences => SentenceWidth >= MinSentenceWidth;

    private double Right => RowLeft(run.Keys.Count) + RuleWidth;

    private double SentenceWidth => Canvas.UsualWidth - Canvas.Margin - Right - SentenceGap;

    private double RuleWidth => run.Rule is null ? 0 : Math.Clamp(Font.Value.WidthOf(run.Rule.Name) + Gap, 72, 116);

    private double RoomForLanes =>
        Canvas.UsualWidth - Left - Canvas.Margin - ArrowRoom - RuleWidth - (run.Keys.Count * _rowWidth);

    private double LaneWidth => Math.Min(MaxLaneWidth, Math.Floor(RoomForLanes / run.Transactions.Count));

    /// <summary>Draws the columns, numbers the given steps, and returns the y below them.</summary>
    public double Draw(Canvas canvas, double top, IEnumerable<int> numberedSteps)
    {
        _top = top + HeaderHeight;
        foreach (var transaction in run.Transactions)
            DrawLane(canvas, transaction);
        foreach (var (column, key) in run.Keys.Index())
        {
            var area = new Box(RowLeft(column), top, _rowWidth - Gap, 0);
            DrawColumn(canvas, area, "row", key, step => run.Committed(key, step), version =>
                (TransactionStory.Number(version.Value), HueOf(version.Writer)));
        }

        if (run.Rule is { } rule)
        {
            var area = new Box(RowLeft(run.Keys.Count), top, RuleWidth, 0);
            DrawColumn(canvas, area, "rule", rule.Name, run.BreaksRule, isBroken =>
                isBroken ? ("broken", Hue.Fault) : ("holds", Hue.Empty));
        }

        for (var step = 0; step < run.Steps.Count; step++)
            DrawStep(canvas, step);
        foreach (var (index, step) in numberedSteps.Index())
            canvas.Badge(new(Canvas.Margin + 10, Y(step + 0.5)), index + 1);
        return Y(run.Steps.Count + 1);
    }

    /// <summary>Draws each sentence level with its step, or as near as it can, and returns the y below them.</summary>
    public double DrawBeside(Canvas canvas, List<(int Step, NumberedSentence Sentence)> sentences)
    {
        var bottom = Y(run.Steps.Count + 1);
        var y = _top - HeaderHeight;
        canvas.Panel(new(Canvas.Margin - 4, y, Right + 8 - Canvas.Margin, bottom - y));
        var heights = sentences.ConvertAll(each => Canvas.HeightOf(each.Sentence, SentenceWidth) + Gap);
        foreach (var (index, (step, sentence)) in sentences.Index())
        {
            var lowestTop = bottom + Gap - heights.Skip(index).Sum();
            var top = Math.Max(y, Math.Min(Y(step) + 4, lowestTop));
            y = canvas.Sentence(new(Right + SentenceGap, top), SentenceWidth, sentence) + Gap;
            canvas.Markers.AddStep(new(sentence.Text, canvas.BadgeOf(sentence.Number), sentence.Number));
        }

        return Math.Max(bottom, y - Gap);
    }

    private double Y(double step) => _top + (step * StepHeight);

    private double LaneLeft(StoreTransaction transaction) =>
        Left + (run.Transactions.IndexOf(transaction) * LaneWidth);

    private double RowLeft(int column) =>
        Left + (run.Transactions.Count * LaneWidth) + ArrowRoom + (column * _rowWidth);

    // Purple comes before green, because the second transaction usually does the harm, which mustn't look like success.
    private Hue HueOf(StoreTransaction? writer) =>
        Hue.OfVersion((writer is null ? 0 : run.Transactions.IndexOf(writer) + 1) switch { 2 => 3, 3 => 2, var n => n });

    private void DrawHeader(Canvas canvas, Box area, string kind, string name, Ink ink)
    {
        var x = area.Left + (area.Width / 2);
        canvas.CenteredText(new(x, _top - 32), kind, Font.Small, Ink.Quiet);
        var names = run.Transactions.Select(transaction => transaction.Name).Concat(run.Keys);
        canvas.CenteredText(new(x, _top - 14), Font.Value.FitName(name, area.Width, names), Font.Value, ink);
    }

    private void DrawLane(Canvas canvas, StoreTransaction transaction)
    {
        var (begin, end) = (Y(run.BeginOf(transaction)), Y(run.EndOf(transaction) + 1));
        var lane = new Box(LaneLeft(transaction), begin, LaneWidth - Gap, end - begin);
        DrawHeader(canvas, lane, "transaction", transaction.Name, HueOf(transaction).Line);
        canvas.Rectangle(lane, Hue.Empty.Fill, radius: 6);
    }

    /// <summary>Draws a bar for each stretch of steps during which something keeps its value.</summary>
    private void DrawColumn<T>(
        Canvas canvas, Box area, string kind, string name, Func<int, T> valueAt, Func<T, (string Text, Hue Hue)> show)
    {
        DrawHeader(canvas, area, kind, name, Ink.Text);
        var values = Enumerable.Range(0, run.Steps.Count).Select(valueAt).ToList();
        var starts = Enumerable.Range(0, values.Count)
            .Where(step => step == 0 || !Equals(values[step], values[step - 1])).ToList();
        foreach (var (start, end) in starts.Zip(starts.Skip(1).Append(values.Count + 1)))
        {
            var (text, hue) = show(values[start]);
            canvas.Rectangle(area with { Top = Y(start) + 2, Height = Y(end) - Y(start) - 4 }, hue.Fill, hue.Line);
            var ink = hue == Hue.Fault ? hue.Line : Ink.Text;
            canvas.CenteredText(new(area.Left + (area.Width / 2), Y(start + 0.5)), text, Font.Value, ink);
        }
    }

    private void DrawStep(Canvas canvas, int index)
    {
        var step = run.Steps[index];
        var cell = new Box(LaneLeft(step.Transaction) + 4, Y(index) + 3, LaneWidth - Gap - 8, StepHeight - 6);
        var (font, ink) = (Font.Value with { IsBold = false }, Ink.Text);
        if (step.Version is { } version)
        {
            var (hue, isCommitted) = (HueOf(version.Writer), run.IsCommitted(version, index));
            canvas.Rectangle(cell, isCommitted ? hue.Fill : Ink.Paper, hue.Line, isDashed: !isCommitted);
            if (step.Kind == StatementKind.Read && run.IsStaleBefore(version, run.EndOf(step.Transaction)))
                canvas.Stripes(cell.Grow(-1.5), hue.Stripe);
        }
        else if (step.Kind != StatementKind.Begin)
        {
            (font, ink) = (Font.Value, Ink.Paper);
            DrawEnd(canvas, step, cell);
        }

        // The row's name is shortened first, so that the value stays visible.
        var room = Math.Max(font.Size, cell.Width - 6 - font.WidthOf(TransactionStory.Statement(step, "")));
        var text = TransactionStory.Statement(step, font.Fit(step.Version?.Key ?? "", room));
        canvas.CenteredText(cell.Middle(), font.Fit(text, cell.Width - 4), font, ink);
    }

    private void DrawEnd(Canvas canvas, StoreStep step, Box cell)
    {
        var (commits, y) = (step.Kind == StatementKind.Commit, cell.Middle().Y);

        // An abort prevents harm, so it isn't red.
        var ink = commits ? HueOf(step.Transaction).Line : Ink.Quiet;
        canvas.Rectangle(cell, ink, radius: 11);
        var written = run.VersionsOf(step.Transaction, StatementKind.Write).Select(version => version.Key);
        if (commits && run.Keys.FindIndex(written.Contains) is >= 0 and var column)
            canvas.Arrow(new(cell.Right, y), new(RowLeft(column) - 1, y), ink, 2);
    }
}
