using Fundamentals.Charts.Diagrams;

namespace Fundamentals.Charts;

/// <summary>
/// One or two cases side by side, each a few boxes that show what nodes hold, such as a fork and its merge.
/// </summary>
public static class CaseDiagram
{
    private const double Gap = 16;
    private const double Padding = 10;
    private const double RowGap = 58;
    private const double ValueHeight = 26;
    private const double TextHeight = 18;
    private const double LoopLabelHeight = 34;
    private const int MaxSentenceLength = 300;

    /// <summary>Draws the cases. A row has the same height in both, so that they're easy to compare.</summary>
    /// <param name="title">What the diagram shows.</param>
    /// <param name="howToRead">A sentence to go below the title.</param>
    /// <param name="cases">One or two cases.</param>
    /// <exception cref="ArgumentException">The title or a case is empty, or an arrow's end isn't a box.</exception>
    public static Diagram Of(string title, string howToRead, params IReadOnlyList<DiagramCase> cases)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(title);
        ArgumentNullException.ThrowIfNull(howToRead);
        ArgumentNullException.ThrowIfNull(cases);
        if (cases.Count is 0 or > 2 || cases.Any(one => one.Boxes.Count == 0))
            throw new ArgumentException("Give one or two cases, each with at least one box.", nameof(cases));
        if (cases.SelectMany(UnknownNames).FirstOrDefault() is { } unknown)
            throw new ArgumentException($"An arrow needs exactly one box named '{unknown}'.", nameof(cases));

        var canvas = new Canvas(cases.Count == 1 ? 600 : Canvas.UsualWidth);
        var layout = new Layout(canvas, cases, top: canvas.Heading(title, Clean(howToRead)) + 12);
        foreach (var (column, one) in cases.Index())
            layout.Draw(one, column);
        return canvas.ToDiagram(layout.Bottom, cases.SelectMany(Describe).Prepend(howToRead).Select(Clean));
    }

    private static string Clean(string sentence) => Font.Clean(sentence, MaxSentenceLength);

    private static IEnumerable<string> UnknownNames(DiagramCase one) => one.Arrows
        .SelectMany(arrow => (string[])[arrow.From, arrow.To])
        .Where(name => one.Boxes.Where(box => box.Name == name).Take(2).Count() != 1);

    private static IEnumerable<string> Describe(DiagramCase one) =>
    [
        one.Heading.Length > 0 ? $"{one.Heading}:" : "",
        .. one.Boxes.Select(box => box.Name
            + (box.Note.Length > 0 ? $" ({box.Note})" : "")
            + (box.Groups.Count > 0 ? $" (in {string.Join(" and ", box.Groups)})" : "")
            + (box.Values.Count > 0 ? $" holds {string.Join(", ", box.Values)}" : "")
            + (box.Result.Length > 0 ? $": {box.Result}." : ".")),
        .. one.Arrows.Select(arrow => $"{arrow.From} → {arrow.To}{(arrow.Label is null ? "" : $": {arrow.Label}")}."),
        one.Caption,
    ];

    private static double HeightOf(CaseBox box) => 32 + (box.Values.Count * ValueHeight)
        + (box.Note.Length > 0 ? TextHeight : 0) + (box.Result.Length > 0 ? TextHeight + 2 : 0);

    private static double WidthOf(CaseBox box) => 18 + box.Values.Select(value => Font.Value.WidthOf(value.Text))
        .Concat([Font.Name.WidthOf(box.Name), Font.Small.WidthOf(box.Note), Font.Name.WidthOf(box.Result), 100]).Max();

    private sealed class Layout
    {
        private readonly Canvas _canvas;
        private readonly Dictionary<int, (double Top, double Height)> _rows = [];
        private readonly double _top;
        private readonly double _panelWidth;
        private readonly double _boxWidth;
        private readonly double _captionTop;
        private readonly double _inset;

        public Layout(Canvas canvas, IReadOnlyList<DiagramCase> cases, double top)
        {
            (_canvas, _top) = (canvas, top);
            _panelWidth = ((canvas.Width - (2 * Canvas.Margin) + Gap) / cases.Count) - Gap;
            var boxes = cases.SelectMany(one => one.Boxes).ToList();
            var loopRoom = boxes.Exists(box => box.Groups.Count > 0) ? LoopLabelHeight : 0;
            _inset = loopRoom > 0 ? 2 * Padding : Padding;
            var fullestRow = cases.SelectMany(one => one.Boxes.CountBy(box => box.Row)).Max(row => row.Value);
            _boxWidth = Math.Min(boxes.Max(WidthOf), ((InnerWidth + 8) / fullestRow) - 8);

            var y = top + loopRoom + (cases.Any(one => one.Heading.Length > 0) ? 38 : Padding);
            y += cases.Any(one => one.PartitionedRow == boxes.Min(box => box.Row)) ? TextHeight : 0; // For its label.
            foreach (var row in boxes.GroupBy(box => box.Row).OrderBy(row => row.Key))
            {
                _rows[row.Key] = (y, row.Max(HeightOf));
                y += _rows[row.Key].Height + RowGap;
            }

            _captionTop = y - RowGap + Padding + loopRoom;
            var captionLines = cases.Max(one => Font.Body.Wrap(Clean(one.Caption), InnerWidth).Count);
            Bottom = _captionTop + (captionLines == 0 ? 0 : (captionLines * Font.Body.LineHeight) + Padding);
        }

        public double Bottom { get; }

        private double InnerWidth => _panelWidth - (2 * _inset);

        public void Draw(DiagramCase one, int column)
        {
            var panel = new Box(Canvas.Margin + (column * (_panelWidth + Gap)), _top, _panelWidth, Bottom - _top);
            var left = panel.Left + _inset;
            _canvas.Panel(panel);
            _canvas.Rectangle(panel, Ink.Paper, one.IsFailure ? Hue.Fault.Line : Ink.Faint, radius: 8);
            Label(new(panel.Middle().X, _top + 19), one.Heading, Font.Name, InnerWidth);
            if (one.PartitionedRow is { } split && _rows.TryGetValue(split, out var row))
                DrawPartition(new(panel.Middle().X - 8, row.Top, 16, row.Height));

            Box PlaceOf(CaseBox box) => new(
                left + (box.X * (InnerWidth - _boxWidth)), _rows[box.Row].Top, _boxWidth, _rows[box.Row].Height);
            Box Find(string name) => PlaceOf(one.Boxes.First(box => box.Name == name));
            foreach (var (index, group) in one.Boxes.SelectMany(box => box.Groups).Distinct().Take(2).Index())
                DrawLoop(group, [.. one.Boxes.Where(box => box.Groups.Contains(group)).Select(PlaceOf)], index == 0);
            foreach (var box in one.Boxes)
                DrawBox(box, PlaceOf(box));
            foreach (var arrow in one.Arrows)
                DrawArrow(Find(arrow.From), Find(arrow.To), arrow.Label);
            var ink = one.IsFailure ? Hue.Fault.Line : Ink.Text;
            _canvas.Paragraph(new(left, _captionTop), InnerWidth, Clean(one.Caption), Font.Body, ink);
        }

        // One loop reaches up for its label and the other down, so that both outlines show where they overlap.
        private void DrawLoop(CaseValue group, List<Box> members, bool isAbove)
        {
            var (left, right) = (members.Min(box => box.Left) - Padding, members.Max(box => box.Right) + Padding);
            var top = members.Min(box => box.Top) - (isAbove ? LoopLabelHeight : Padding);
            var bottom = members.Max(box => box.Bottom) + (isAbove ? Padding : LoopLabelHeight);
            var (ink, loop) = (Hue.OfVersion(group.Color).Line, new Box(left, top, right - left, bottom - top));
            _canvas.Outline(loop, ink, radius: 16);
            Label(new(loop.Middle().X, isAbove ? top + 13 : bottom - 13), group.Text, Font.Name, loop.Width, ink);
        }

        private void DrawPartition(Box band)
        {
            var x = band.Middle().X;
            _canvas.Rectangle(band, Hue.Fault.Fill, radius: 2);
            _canvas.Line(new(x, band.Top), new(x, band.Bottom), Hue.Fault.Line, 1.5, isDashed: true);
            _canvas.CenteredText(new(x, band.Top - 9), "partition", Font.Small, Hue.Fault.Line);
        }

        private void DrawBox(CaseBox box, Box place)
        {
            var (hue, x, y) = (box.IsFaulty ? Hue.Fault : Hue.Neutral, place.Middle().X, place.Top + 26);
            _canvas.Rectangle(place, hue.Fill, hue.Line);
            Label(new(x, y - 10), box.Name, Font.Name, place.Width, hue.Line);
            Label(new(x, y + 7), box.Note, Font.Small, place.Width, box.IsFaulty ? hue.Line : Ink.Quiet);
            y += box.Note.Length > 0 ? TextHeight : 0;
            foreach (var value in box.Values)
            {
                DrawValue(value, new(place.Left + 6, y + 2, place.Width - 12, ValueHeight - 4));
                y += ValueHeight;
            }

            Label(new(x, y + 12), box.Result, Font.Name, place.Width, hue.Line);
        }

        // Sideways arrows are offset by their direction, so that a pair of them doesn't overlap.
        private void DrawArrow(Box from, Box to, CaseValue? label)
        {
            var (start, end) = (from.Middle(), to.Middle());
            var (lean, side) = ((end.X - start.X) * 0.2, Math.Sign(end.X - start.X));
            (start, end) = to.Top > from.Bottom
                ? (new Spot(start.X + lean, from.Bottom), new Spot(end.X - lean, to.Top - 1))
                : (new Spot(start.X + (side * _boxWidth / 2), start.Y - (side * 15)),
                    new Spot(end.X - (side * _boxWidth / 2), end.Y - (side * 15)));
            var isBold = label is { Color: not CaseValue.Gray };
            _canvas.Arrow(start, end, isBold ? Hue.OfVersion(label!.Color).Line : Ink.Quiet, isBold ? 2.5 : 1.4);
            if (label is not null)
                DrawValue(label, Geometry.Around(start.Toward(end, 0.44), Font.Value.WidthOf(label.Text) + 12, 20));
        }

        private void DrawValue(CaseValue value, Box place)
        {
            var (middle, ink) = (place.Middle(), value.Color == CaseValue.Gray ? Ink.Quiet : Ink.Text);
            _canvas.Value(place, value.Text, Hue.OfVersion(value.Color), value.IsStale, ink);
            if (value.IsCrossedOut)
                _canvas.Line(middle with { X = place.Left + 6 }, middle with { X = place.Right - 6 }, ink);
        }

        private void Label(Spot center, string text, Font font, double width, Ink? ink = null)
        {
            if (text.Length > 0)
                _canvas.CenteredText(center, font.Fit(text, width - 4), font, ink);
        }
    }
}
