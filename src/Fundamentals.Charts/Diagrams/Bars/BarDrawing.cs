using static Fundamentals.Charts.Diagrams.BarLayout;

namespace Fundamentals.Charts.Diagrams;

/// <summary>Draws duration bars from top to bottom: each group's heading, deadlines and rows, then the axis.</summary>
internal sealed class BarDrawing(BarLayout layout)
{
    // Rows get thinner to stay within this height, so that the picture fits on a screen with its controls.
    private const double TargetHeight = 330;
    private const double HeadingHeight = 26;
    private const double DeadlineHeight = 18;
    private const double PointLength = 10;

    private readonly Canvas _canvas = new(Canvas.UsualWidth);
    private double _rowHeight;

    public Diagram Draw(string title, IEnumerable<string> sentences)
    {
        var groups = GroupRows();
        var room = TargetHeight - (groups.Count * HeadingHeight) - (layout.Deadlines.Count * DeadlineHeight);
        _rowHeight = Math.Clamp(Math.Floor(room / layout.Rows.Count), 17, 28);
        var y = _canvas.Heading(title, "");
        foreach (var (index, rows) in groups.Index())
            y = DrawGroup(rows, y, isFirst: index == 0);

        _canvas.Line(new(layout.Left, y + 2), new(Right, y + 2), Ink.Faint);
        foreach (var (x, text) in layout.Ticks())
        {
            _canvas.Line(new(x, y), new(x, y + 6), Ink.Faint);
            _canvas.CenteredText(new(x, y + 15), text, Font.Small, Ink.Quiet);
        }

        return _canvas.ToDiagram(y + 12, sentences);
    }

    private List<List<DurationBar>> GroupRows()
    {
        List<List<DurationBar>> groups = [];
        foreach (var row in layout.Rows)
        {
            if (groups is [] || groups[^1][0].Group != row.Group)
                groups.Add([]);
            groups[^1].Add(row);
        }

        return groups;
    }

    private double DrawGroup(List<DurationBar> rows, double y, bool isFirst)
    {
        var heading = Font.Clean(rows[0].Group, 100);
        y = _canvas.Paragraph(new(Canvas.Margin, y + 7), Right - Canvas.Margin, heading, Font.Name);
        var deadlines = layout.Deadlines.FindAll(deadline => Crosses(deadline, rows[0]));
        var labeled = deadlines.FindAll(deadline => isFirst || deadline.Group is not "");
        var top = y + (labeled.Count * DeadlineHeight);
        var bottom = top + (rows.Count * _rowHeight);

        foreach (var x in deadlines.Where(deadline => deadline.IsFault).Select(deadline => layout.X(deadline.To)))
            _canvas.Rectangle(new(x, top, Right - x, bottom - top), Hue.Fault.Fill, radius: 0);
        foreach (var (x, _) in layout.Ticks())
            _canvas.Line(new(x, top), new(x, bottom), Ink.Period);
        foreach (var (index, row) in rows.Index())
        {
            var middle = top + ((index + 0.5) * _rowHeight);
            DrawRow(row, middle);
            if (rows.FindLastIndex(index, other => other.Depth < row.Depth) is >= 0 and var caller)
                DrawBranch(rows[caller], row, middle - ((index - caller) * _rowHeight), middle);
        }

        foreach (var deadline in deadlines)
        {
            var (x, index) = (layout.X(deadline.To), labeled.IndexOf(deadline));
            _canvas.Line(new(x, index < 0 ? top : y + (index * DeadlineHeight) + 2), new(x, bottom + 2), Ink.Text, 2);
        }

        foreach (var (index, deadline) in labeled.Index())
            DrawDeadlineLabel(deadline, y + ((index + 0.5) * DeadlineHeight));
        return bottom;
    }

    private void DrawDeadlineLabel(DurationBar deadline, double y)
    {
        var (x, text) = (layout.X(deadline.To), LabelOf(deadline));
        var width = Font.Value.WidthOf(text);
        DrawOnPaper(new(x + Padding + width <= Right ? x + Padding : x - Padding - width, y), text, Font.Value);
    }

    private void DrawBranch(DurationBar caller, DurationBar row, double callerY, double y)
    {
        var (x, end) = (NameLeftOf(caller) + 4, NameLeftOf(row) - 3);
        if (x < end)
            _canvas.Path(FormattableString.Invariant($"M{x} {callerY + 8}V{y}H{end}"), Ink.Quiet, 1);
    }

    private void DrawRow(DurationBar row, double y)
    {
        _canvas.Text(new(NameLeftOf(row), y), layout.NameOfRow(row), Font.Body);
        DrawBar(row, y);
        var labelLeft = layout.FindLabelLeft(row);

        // A segmented bar that fills its row leaves no free room, so its label covers its end.
        var coveredFrom = labelLeft is null ? Right - PointLength - Padding - LabelFont.WidthOf(LabelOf(row)) : Right;

        // Thousands of batches would be thousands of shapes on the same few pixels.
        foreach (var segment in row.Segments.Where(part => layout.X(part.From) < Right)
            .DistinctBy(part => ((int)layout.X(part.From) / 3, (int)layout.X(part.To) / 3, part.IsFault)))
        {
            DrawBar(segment, y);
            var (name, end) = (NameOf(segment), Math.Min(layout.X(segment.To), coveredFrom));
            if (name is not "" && layout.FindRoom(row, layout.X(segment.From), end, LabelFont.WidthOf(name)) is { } x)
                DrawText(segment, new(x, y), name);
        }

        // A deadline has pushed the label away from its bar.
        if (labelLeft > layout.X(row.To) + (3 * Padding))
            _canvas.Line(new(layout.X(row.To) + 4, y), new(labelLeft.Value - 2, y), Ink.Faint, isDashed: true);
        if (labelLeft is { } left)
            DrawText(row, new(left, y), LabelOf(row));
        else
            DrawOnPaper(new(coveredFrom, y), LabelOf(row), LabelFont);
    }

    private void DrawBar(DurationBar bar, double y)
    {
        var (left, height) = (layout.X(bar.From), Math.Clamp(_rowHeight - 5, 15, 20));
        var box = new Box(left, y - (height / 2), Math.Max(1.5, layout.X(bar.To) - left), height);
        var line = bar.IsFault ? Hue.Fault.Line : Ink.Quiet;
        var fill = bar.IsIdle ? Ink.Paper : bar.IsFault ? line : Ink.Period;
        if (!layout.IsCutOff(bar))
        {
            // A solid outline underneath would show through the dashes of an idle segment.
            if (bar.IsIdle)
                _canvas.Rectangle(box, fill, fill, radius: 2);
            _canvas.Rectangle(box, fill, line, radius: 2, isDashed: bar.IsIdle);
            return;
        }

        var pointed = FormattableString.Invariant(
            $"M{left:0.#} {box.Top}H{Right}L{Right + PointLength} {y}L{Right} {box.Bottom}H{left:0.#}z");
        _canvas.Path(pointed, fill);
        _canvas.Path(pointed, line, 1.2);
    }

    private void DrawText(DurationBar bar, Spot left, string text)
    {
        var isOnFill = !bar.IsIdle && left.X > layout.X(bar.From) && left.X < layout.X(bar.To);
        _canvas.Text(left, text, LabelFont, !bar.IsFault ? Ink.Text : isOnFill ? Ink.Paper : Hue.Fault.Line);
    }

    private void DrawOnPaper(Spot left, string text, Font font)
    {
        _canvas.Rectangle(new(left.X - 3, left.Y - 7, font.WidthOf(text) + 6, 14), Ink.Paper, radius: 2);
        _canvas.Text(left, text, font);
    }
}
