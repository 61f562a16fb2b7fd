using Fundamentals.Faults;
using Fundamentals.Simulator;

namespace Fundamentals.Charts.Diagrams;

/// <summary>Draws a storyboard's panels, with each node in the same place in all of them.</summary>
/// <param name="canvas">Where to draw.</param>
/// <param name="panels">All panels, in order.</param>
/// <param name="width">A panel's width.</param>
/// <param name="colorOf">Gives the number of a value's hue.</param>
internal sealed class PanelDrawing(Canvas canvas, List<Panel> panels, double width, Func<string, int> colorOf)
{
    private const double Inset = 12;
    private const double NameWidth = 106;
    private const double RowsTop = 60;
    private const double CellHeight = 48;
    private const double BarrierHeight = 26;

    private readonly List<string> _names = panels[0].Nodes.ConvertAll(node => node.Name);

    private readonly List<long> _terms =
    [
        .. panels.SelectMany(panel => panel.Nodes).Select(node => node.State)
            .SelectMany(state => state.Log.Select(entry => (long?)entry.Term).Append(Leads(state) ? state.Term : null))
            .OfType<long>().Distinct().Order(),
    ];

    private int Columns => panels[0].ShownEntries;

    private double CellsWidth => width - (2 * Inset) - NameWidth;

    public double HeightOf(string caption) =>
        RowTop(_names.Count) + (Font.Body.Wrap(caption, width - (2 * Inset)).Count * Font.Body.LineHeight) + Inset + 4;

    public void Draw(int index, string caption, Box box)
    {
        var (panel, left) = (panels[index], box.Left + Inset);
        canvas.Panel(box);
        canvas.Rectangle(box, Ink.Paper, panel.IsViolation ? Hue.Fault.Line : Ink.Faint, radius: 8);
        canvas.Badge(new(left + 10, box.Top + 22), index + 1);
        var time = Words.Time(panel.At);
        var timeLeft = box.Left + width - Inset - Font.Small.WidthOf(time);
        var ink = panel.IsViolation ? Hue.Fault.Line : Ink.Text;
        canvas.Text(new(left + 28, box.Top + 22), Font.Name.Fit(panel.Heading, timeLeft - left - 36), Font.Name, ink);
        canvas.Text(new(timeLeft, box.Top + 22), time, Font.Small, Ink.Quiet);

        var first = panel.FirstShownEntry;
        for (var column = 0; panel.HasLogs && column < Columns; column++)
        {
            var heading = Font.Small.Fit($"entry {first + column}", (CellsWidth / Columns) - 6);
            canvas.CenteredText(new(CellLeft(left, column + 0.5), box.Top + RowsTop - 10), heading, Font.Small, Ink.Quiet);
        }

        foreach (var (row, (name, state)) in panel.Nodes.Index())
        {
            var corner = new Spot(left, box.Top + RowTop(row));
            DrawName(corner, name, state, panel);
            var cell = new Box(corner.X + NameWidth, corner.Y + 8, CellsWidth, CellHeight - 16);
            var isDestroyed = panel.Destroyed.Contains(name);
            var hue = isDestroyed ? Hue.Fault : Hue.OfVersion(state.Value is null ? -1 : colorOf(state.Value));
            if (panel.HasLogs && !isDestroyed)
                DrawLog(corner, state, first);
            else
                canvas.Value(cell, ValueOf(state, panel) ?? "empty", hue, panel.Stale.Contains(name));
            if (BarrierAbove(panel, row) is { } fault)
                DrawBarrier(corner with { Y = corner.Y - (BarrierHeight / 2) - 3 }, fault, box, row);
        }

        canvas.Paragraph(new(left, box.Top + RowTop(_names.Count) + 4), width - (2 * Inset), caption, Font.Body);
    }

    private static bool Leads(NodeState state) => state.Role is "leader" or "primary";

    // Hues repeat, so once there are more terms than hues, the terms that had no leader get none.
    private Hue HueOf(long term) =>
        Hue.OfVersion(_terms is [.., var last] && last > Hue.Versions.Length ? _terms.IndexOf(term) : term - 1);

    private static string? ValueOf(NodeState state, Panel panel) =>
        state.Value is { Length: > 60 } value ? Words.Text(value, panel.Nodes.Select(node => node.State.Value)) : state.Value;

    // A partition with only clients on one side separates no rows, so it's labeled above the first node that it names.
    private Fault? BarrierAbove(Panel panel, int row) => panel.Faults.Find(fault => Barriers.IsPartial(fault, _names)
        ? Barriers.RowsBelow(fault, _names, _names).DefaultIfEmpty(RowsOf(fault).FirstOrDefault(-1)).First() == row
        : Barriers.RowsBelow(fault, _names, _names).Contains(row));

    private IEnumerable<int> RowsOf(Fault fault) =>
        fault.Nodes.Concat(fault.Others).Select(name => _names.IndexOf(name)).Where(row => row >= 0).Order();

    private double RowTop(int row) => RowsTop + (row * (CellHeight + 6))
        + (BarrierHeight * Enumerable.Range(0, row + 1).Count(at => panels.Exists(panel => BarrierAbove(panel, at) is not null)));

    private double CellLeft(double left, double column) => left + NameWidth + (column * CellsWidth / Columns);

    private void DrawBarrier(Spot left, Fault fault, Box box, int row)
    {
        if (!Barriers.IsPartial(fault, _names))
        {
            var text = Font.Value.Fit(Words.BarrierLabel(fault, isPartial: false), width - 100);
            var start = left.X + Font.Value.WidthOf(text) + 8;
            var strip = new Box(start, left.Y - 8, box.Right - Inset - start, 16);
            FaultMarks.Draw(canvas, fault, strip, isDownward: fault.Nodes.Contains(_names[row - 1]));
            canvas.Text(left, text, Font.Value, Hue.Fault.Line);
            return;
        }

        // The other nodes still reach both sides, so this is a broken link between some rows instead of a wall.
        var x = box.Left + 6;
        foreach (var y in RowsOf(fault).Select(row => box.Top + RowTop(row) + 13))
            canvas.Line(new(x, y), new(x, left.Y), Hue.Fault.Line, 2);
        canvas.Cross(left with { X = x }, 4, Hue.Fault.Line, 2.5);
        var (label, room) = (Words.BarrierLabel(fault, isPartial: true), width - (2 * Inset) - 4);
        if (Font.Value.Fit(label, room).Contains('…', StringComparison.Ordinal))
            label = Words.BarrierLabel(fault, isPartial: true, shown: _names);
        canvas.Text(left with { X = left.X + 4 }, Font.Value.Fit(label, room), Font.Value, Hue.Fault.Line);
    }

    private void DrawName(Spot corner, string name, NodeState state, Panel panel)
    {
        var isAlone = panel.OutageOf(name) is null && state is { Role: null, Term: null };
        var font = Font.Name.WidthOf(name) <= NameWidth - 8 ? Font.Name : new Font(12, IsBold: true);
        var label = font.FitName(name, NameWidth - 8, _names);
        canvas.Text(corner with { Y = corner.Y + (isAlone ? CellHeight / 2 : 13) }, label, font);
        var below = corner with { Y = corner.Y + 34 };
        if (panel.OutageOf(name) is { } outage)
        {
            canvas.Text(below, Words.Label(outage), Font.Value, Hue.Fault.Line);
        }
        else if (Words.State(state with { Value = null }) is { } role)
        {
            var (leads, text) = (Leads(state), Font.Small.Fit(role, NameWidth - 16));
            var line = state.Term is { } term ? HueOf(term).Line : Ink.Text;
            if (leads)
                canvas.Rectangle(new(below.X - 2, below.Y - 9, Font.Small.WidthOf(text) + 12, 18), line, radius: 9);
            canvas.Text(below with { X = below.X + (leads ? 4 : 0) }, text, Font.Small, leads ? Ink.Paper : Ink.Quiet);
        }
    }

    private void DrawLog(Spot corner, NodeState state, long first)
    {
        if (state.Log is [.., var last] && last.Index < first)
        {
            var text = Font.Small.Fit($"ends at entry {last.Index} (term {last.Term})", CellsWidth);
            canvas.Text(new(CellLeft(corner.X, 0), corner.Y + (CellHeight / 2)), text, Font.Small, Ink.Quiet);
        }

        var shown = state.Log.Where(entry => entry.Index >= first && entry.Index < first + Columns);
        foreach (var entry in shown.DistinctBy(entry => entry.Index))
        {
            var left = CellLeft(corner.X, entry.Index - first) + 3;
            DrawEntry(entry, new(left, corner.Y, (CellsWidth / Columns) - 6, CellHeight));
        }

        if (state.Log.LastOrDefault(entry => entry.IsCommitted) is { } committed
            && committed.Index >= first - 1 && committed.Index < first + Columns)
        {
            var x = CellLeft(corner.X, committed.Index - first + 1);
            canvas.Line(new(x, corner.Y - 1), new(x, corner.Y + CellHeight + 1), Ink.Text, 3);
        }
    }

    private void DrawEntry(LogSlot entry, Box cell)
    {
        var hue = HueOf(entry.Term);
        canvas.Rectangle(cell, entry.IsCommitted ? hue.Fill : Ink.Paper, hue.Line, isDashed: !entry.IsCommitted);
        var room = cell.Width - 4;
        var lines = Font.Small.Wrap(Words.Text(entry.Command), room);
        if (lines.Count > 2)
            lines = [lines[0], string.Join(' ', lines.Skip(1))];
        var top = cell.Top + (CellHeight / 2) - (7 * lines.Count);
        foreach (var (row, text) in lines.Append($"term {entry.Term}").Index())
        {
            var center = new Spot(cell.Left + (cell.Width / 2), top + (14 * row));
            canvas.CenteredText(center, Font.Small.Fit(text, room), Font.Small, row < lines.Count ? Ink.Text : Ink.Quiet);
        }
    }
}
