using System.Globalization;
using Fundamentals.Charts.Diagrams;
using Fundamentals.Partitioning;

namespace Fundamentals.Charts;

/// <summary>One ring of a <see cref="RingDiagram"/>.</summary>
/// <param name="Heading">What sets this ring apart from the other one.</param>
/// <param name="Points">The nodes' points, in any order.</param>
public sealed record RingPanel(string Heading, IReadOnlyList<RingPoint> Points)
{
    /// <summary>Gets the points before a change. Arcs that kept their owner are then drawn thin. Default: none.</summary>
    public IReadOnlyList<RingPoint> Before { get; init; } = [];

    /// <summary>Gets a few keys, well apart, to draw with an arrow to their owner's point. Default: none.</summary>
    public IReadOnlyList<(string Name, ulong Position)> Keys { get; init; } = [];
}

/// <summary>One or two hash rings, each with its points, its arcs and every node's share.</summary>
public static class RingDiagram
{
    private const int MaxPoints = 2000;
    private const int MaxMarkedPoints = 60;
    private const int MaxLabeledPoints = 20;
    private const double Radius = 120;
    private const double RowHeight = 22;

    /// <summary>Draws the rings side by side.</summary>
    /// <param name="title">What the diagram shows.</param>
    /// <param name="colors">The nodes' colors, which other charts can share.</param>
    /// <param name="panels">One or two rings, each with 1 to 2,000 points.</param>
    /// <exception cref="ArgumentException">The title is empty, or the rings or points are too many or too few.</exception>
    public static Diagram Of(string title, NodeColors colors, params IReadOnlyList<RingPanel> panels)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(title);
        ArgumentNullException.ThrowIfNull(colors);
        ArgumentNullException.ThrowIfNull(panels);
        if (panels.Count is 0 or > 2 || panels.Any(panel => panel.Points.Count is 0 or > MaxPoints))
            throw new ArgumentException($"Give one or two rings, each with 1 to {MaxPoints} points.", nameof(panels));

        var canvas = new Canvas(Canvas.UsualWidth);
        var top = canvas.Heading(title, "Going clockwise, each node owns the arc that ends at its point."
            + (panels.Any(panel => panel.Before.Count > 0) ? " After a change, only arcs with a new owner are thick." : ""));
        var rings = panels.Select((panel, i) =>
            new Ring(canvas, colors, panel, new(canvas.Width * (i + 0.5) / panels.Count, top + Radius + 80))).ToList();
        var bottom = rings.Max(ring => ring.Draw());
        for (var (i, width) = (0, canvas.Width / rings.Count); rings.Count > 1 && i < rings.Count; i++)
            canvas.Panel(new((i * width) + 2, top + 6, width - 4, bottom - top + 4));
        var sentences = rings.Select(ring => ring.Describe()).Prepend($"{Font.Clean(title, 200).TrimEnd('.')}.");
        return canvas.ToDiagram(bottom, string.Join('\n', sentences));
    }

    // Places on the ring are measured in turns, clockwise from the top.
    private static double TurnOf(ulong position) => position / (double)ulong.MaxValue;

    private static List<RingPoint> Sorted(IEnumerable<RingPoint> points) => [.. points.OrderBy(point => point.Position)];

    private static RingPoint Next(List<RingPoint> points, ulong position) =>
        points[Math.Max(0, points.FindIndex(point => point.Position >= position))];

    private static string Percent(double share) => string.Create(CultureInfo.InvariantCulture, $"{share * 100:0}%");

    private sealed record Arc(double From, double To, string Owner, string FormerOwner);

    private sealed class Ring(Canvas canvas, NodeColors colors, RingPanel panel, Spot center)
    {
        private readonly List<RingPoint> _points = Sorted(panel.Points);

        private List<Arc> Arcs => field ??= FindArcs();

        private bool IsChanged => panel.Before.Count > 0;

        private IEnumerable<string> Nodes =>
            _points.Concat(panel.Before).Select(point => point.Node).Distinct().Order(StringComparer.Ordinal);

        public double Draw()
        {
            canvas.CenteredText(center with { Y = center.Y - Radius - 56 }, Font.Name.Fit(panel.Heading, 390), Font.Name);
            foreach (var arc in Arcs)
                DrawArc(arc.From, arc.To, Radius, InkOf(arc.Owner), IsChanged && arc.Owner == arc.FormerOwner ? 4 : 18);
            DrawPoints();
            foreach (var (name, position) in panel.Keys)
                DrawKey(name, position);
            if (panel.Keys.Count > 0)
            {
                canvas.Line(At(0, Radius + 9), At(0, Radius + 16), Ink.Quiet);
                canvas.Text(At(0, Radius + 22), "hash 0", Font.Small, Ink.Quiet);
            }

            if (IsChanged)
                canvas.CenteredText(center, Moved(), Font.Name);

            var y = center.Y + Radius + 40;
            foreach (var node in Nodes)
                DrawShare(node, y += RowHeight);
            return y + 4;
        }

        public string Describe()
        {
            var keys = panel.Keys.Select(key =>
                $" {Words.Name(key.Name)} belongs to {Words.Name(Next(_points, key.Position).Node)}.");
            return $"{Font.Clean(panel.Heading, 100)}: "
                + string.Join(", ", Nodes.Select(node => $"{Words.Name(node)} {ShareText(node)}"))
                + (IsChanged ? $". {Moved()}." : ".") + string.Concat(keys);
        }

        private List<Arc> FindArcs()
        {
            var before = IsChanged ? Sorted(panel.Before) : _points;
            var ends = _points.Concat(before).Select(point => point.Position).Distinct().Order().ToList();
            return
            [
                .. ends.Select((end, i) => new Arc(
                    i == 0 ? TurnOf(ends[^1]) - 1 : TurnOf(ends[i - 1]), TurnOf(end), Next(_points, end).Node, Next(before, end).Node)),
            ];
        }

        private double Share(Func<Arc, bool> counts) => Arcs.Where(counts).Sum(arc => arc.To - arc.From);

        private string Moved() => $"{Percent(Share(arc => arc.Owner != arc.FormerOwner))} changes owner";

        private string ShareText(string node)
        {
            var (now, before) = (Percent(Share(arc => arc.Owner == node)), Percent(Share(arc => arc.FormerOwner == node)));
            return now == before ? now : $"{now} (was {before})";
        }

        private Ink InkOf(string node) => new(colors[node], DarkPalette.Of(colors[node]));

        private Spot At(double turn, double radius) =>
            new(center.X + (radius * double.SinPi(2 * turn)), center.Y - (radius * double.CosPi(2 * turn)));

        // An arc is a chain of short lines, which overlap so that no seam shows.
        private void DrawArc(double from, double to, double radius, Ink ink, double thickness)
        {
            const double Step = 0.01;
            for (var turn = from; turn < to; turn += Step)
                canvas.Line(At(turn, radius), At(Math.Min(to, turn + (1.3 * Step)), radius), ink, thickness);
        }

        private void DrawDot(Spot at, double radius, Ink fill, Ink line) =>
            canvas.Rectangle(new(at.X - radius, at.Y - radius, 2 * radius, 2 * radius), fill, line, radius);

        private void DrawPoints()
        {
            var points = Sorted(_points.Union(panel.Before));
            if (points.Count > MaxMarkedPoints)
                return;
            var labelTurn = double.NegativeInfinity;
            List<Box> labels = [];
            foreach (var point in points)
            {
                var (turn, node, isGone) = (TurnOf(point.Position), point.Node, !_points.Contains(point));
                canvas.Line(At(turn, Radius - 9), At(turn, Radius + 17), Ink.Text, 1.5);
                if (isGone)
                    canvas.Cross(At(turn, Radius + 17), 5, Hue.Fault.Line, 2.5);
                else
                    DrawDot(At(turn, Radius + 17), 5, InkOf(node), Ink.Text);
                if (points.Count > MaxLabeledPoints)
                    continue;

                // A label that would cover another one slides clockwise.
                var text = Font.Value.Fit(node, 56);
                labelTurn = Math.Max(labelTurn, turn);
                while (labels.Exists(other => Overlap(other, LabelBox(text, labelTurn))) && labelTurn < turn + 1)
                    labelTurn += 0.002;
                labels.Add(LabelBox(text, labelTurn));
                canvas.Text(new(labels[^1].Left, labels[^1].Top + 7), text, Font.Value, isGone ? Hue.Fault.Line : null);
            }

            static bool Overlap(Box a, Box b) =>
                a.Left < b.Right + 4 && b.Left < a.Right + 4 && a.Top < b.Bottom && b.Top < a.Bottom;
        }

        private Box LabelBox(string text, double turn)
        {
            var (at, width) = (At(turn, Radius + 26), Font.Value.WidthOf(text));
            var (x, y) = (at.X + (width / 2 * double.SinPi(2 * turn)), at.Y - (7 * double.CosPi(2 * turn)));
            return new(x - (width / 2), y - 7, width, 14);
        }

        private void DrawKey(string name, ulong position)
        {
            const double Lane = Radius - 22;
            var (from, text) = (TurnOf(position), Font.Value.Fit(name, 70));
            var to = TurnOf(Next(_points, position).Position);
            to += to < from ? 1 : 0;
            DrawArc(from, to - 0.015, Lane, Ink.Text, 2);
            canvas.Arrow(At(to - 0.02, Lane), At(to, Lane), Ink.Text, 2);
            canvas.Line(At(from, Lane), At(from, Radius), Ink.Text);
            DrawDot(At(from, Radius), 5, Ink.Paper, Ink.Text);
            var label = At(from, Lane - 12);
            var shift = Font.Value.WidthOf(text) / 2 * double.SinPi(2 * from);
            canvas.CenteredText(label with { X = label.X - shift }, text, Font.Value);
        }

        private void DrawShare(string node, double y)
        {
            var (left, name) = (center.X - 100, Font.Body.Fit(node, 80));
            var bar = new Box(left, y - 7, 200 * Share(arc => arc.Owner == node), 14);
            canvas.Text(new(left - 8 - Font.Body.WidthOf(name), y), name, Font.Body);
            canvas.Rectangle(bar, InkOf(node), radius: 2);
            var text = ShareText(node);
            canvas.Text(new(bar.Right + 6, y), text, text.EndsWith(')') ? Font.Value : Font.Body);
        }
    }
}
