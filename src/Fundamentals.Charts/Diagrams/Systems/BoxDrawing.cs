namespace Fundamentals.Charts.Diagrams;

/// <summary>Measures and draws a service, store or queue.</summary>
/// <param name="model">The system.</param>
/// <param name="part">The box.</param>
internal sealed class BoxDrawing(SystemModel model, Part part)
{
    private const double Inset = 8;
    private const double ValueHeight = 28;

    private enum RowKind
    {
        Text,
        Value,
        CrashMark,
    }

    /// <summary>Gets the width at which no text would be wrapped or cut.</summary>
    public double NaturalWidth => (2 * Inset) + 2 + Rows(Canvas.UsualWidth).Where(row => row.Ink != Hue.Fault.Line)
        .Select(row => row.Font.WidthOf(row.Text) + (row.Kind == RowKind.Value ? Inset : 0)).DefaultIfEmpty().Max();

    public double HeightAt(double width) => Math.Max(44, Rows(width).Sum(row => row.Height) + (2 * Inset));

    public void Draw(Canvas canvas, Box box)
    {
        var hue = model.Crashes.ContainsKey(part) ? Hue.Fault : Hue.Neutral;
        canvas.Rectangle(box, hue.Fill, hue.Line, radius: part.Kind == PartKind.Service ? 18 : 4);
        if (part.Kind == PartKind.Queue)
        {
            foreach (var x in (double[])[box.Left + 4, box.Right - 4])
                canvas.Line(new(x, box.Top), new(x, box.Bottom), hue.Line);
        }

        var rows = Rows(box.Width);
        var y = box.Middle().Y - (rows.Sum(row => row.Height) / 2);
        foreach (var row in rows)
        {
            DrawRow(canvas, row, new(box.Left + Inset, y + 2, box.Width - (2 * Inset), row.Height - 4));
            y += row.Height;
        }
    }

    private static IEnumerable<Row> Wrap(string text, Font font, Ink ink, double width)
    {
        const int maxLines = 3;
        var lines = font.Wrap(text, width);
        if (lines.Count > maxLines)
            lines = [.. lines.Take(maxLines - 1), font.Fit($"{lines[maxLines - 1]}…", width)];
        return lines.Select(line => new Row(RowKind.Text, line, font, ink));
    }

    private List<Row> Rows(double boxWidth)
    {
        var width = boxWidth - (2 * Inset);
        List<Row> rows = [.. Wrap(part.Title, Font.Name, Ink.Text, width)];
        var shown = part.Values.Count > SystemModel.ShownValues ? SystemModel.ShownValues - 1 : part.Values.Count;
        rows.AddRange(part.Values.Take(shown).Select(value => new Row(RowKind.Value, Words.Text(value), Font.Value)));
        var caption = part.Kind == PartKind.Service ? part.Caption
            : part.Values.Count == 0 ? "empty"
            : part.Values.Count > shown ? $"{Numbers.Count(part.Values.Count - shown)} more"
            : null;
        rows.AddRange(Wrap(caption ?? "", Font.Small, Ink.Quiet, width));
        if (model.Crashes.TryGetValue(part, out var crash))
        {
            rows.Add(new Row(RowKind.CrashMark, "", Font.Value));
            rows.AddRange(Wrap(crash.Text, Font.Value, Hue.Fault.Line, width));
        }

        return rows;
    }

    private void DrawRow(Canvas canvas, Row row, Box area)
    {
        var middle = area.Middle();
        if (row.Kind == RowKind.CrashMark)
        {
            var number = model.Crashes[part].Number;
            canvas.Cross(middle with { X = middle.X + (number is null ? 0 : 13) }, 6, Hue.Fault.Line, 3);
            if (number is not null)
                canvas.Badge(middle with { X = middle.X - 13 }, number.Value);
            return;
        }

        if (row.Kind == RowKind.Value)
            canvas.Value(area, row.Text, model.HueOf(row.Text), model.IsStale(row.Text));
        else
            canvas.CenteredText(middle, row.Text, row.Font, row.Ink);
    }

    private sealed record Row(RowKind Kind, string Text, Font Font, Ink? Ink = null)
    {
        public double Height => Kind == RowKind.Text ? Font.LineHeight - 1 : ValueHeight;
    }
}
