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

    /// <summary>
    /// Gets the nodes whose rows come first, and stay empty while they have no points, so that nothing shifts when one
    /// joins. A line then marks an equal share, and a single ring has its rows beside it. Default: none.
    /// </summary>
    public IReadOnlyList<string> Rows { get; init; } = [];
}

/// <summary>One or two hash rings, each with its points, its arcs and every node's share.</summary>
/// <remarks>It's too tall for a projector to enlarge much, so it has no small text.</remarks>
public static class RingDiagram
{
    internal const int MaxPoints = 2000;
    internal const int MaxMarkedPoints = 60;
    internal const double Radius = 120;

    private const int MaxLabeledPoints = 20;
    private const double RowHeight = 21;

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
        var hasRowsBeside = panels is [{ Rows.Count: > 0 }];
        var columns = hasRowsBeside ? 2 : panels.Count;
        var rings = panels.Select((panel, i) =>
            new Ring(canvas, colors, panel, new(canvas.Width * (i + 0.5) / columns, top + Radius + 80))).ToList();
        var bottom = rings.Max(ring => ring.Draw(hasRowsBeside));
        for (var (i, width) = (0, canvas.Width / columns); columns > 1 && i < columns; i++)
            canvas.Panel(new((i * width) + 2, top + 6, width - 4, bottom - top + 4));
        return canvas.ToDiagram(bottom, rings.Select(ring => ring.Describe()));
    }

    /// <summary>Marks and labels a ring's points, if they are few enough.</summary>
    internal static void DrawPoints(Canvas canvas, NodeColors colors, IReadOnlyList<RingPoint> points, Spot center) =>
        new Ring(canvas, colors, new("", points), center).DrawPoints();

    // Places on the ring are measured in turns, clockwise from the top.
    internal static double TurnOf(ulong position) => position / (double)ulong.MaxValue;

    internal static Spot At(Spot center, double turn, double radius) =>
        new(center.X + (radius * double.SinPi(2 * turn)), center.Y - (radius * double.CosPi(2 * turn)));

    private static List<RingPoint> Sorted(IEnumerable<RingPoint> points)
    {
        List<RingPoint> list = [.. points];
        for (var i = 1; i < list.Count; i++)
        {
            if (list[i].Position < list[i - 1].Position)
                return [.. list.OrderBy(point => point.Position)];
        }

        return list;
    }

    private static RingPoint Next(List<RingPoint> points, ulong position) =>
        points[Math.Max(0, points.FindIndex(point => point.Position >= position))];

    private static string Percent(double share) => string.Create(CultureInfo.InvariantCulture, $"{share * 100:0}%");

    private sealed record Arc(double From, double To, string Owner, string FormerOwner);

    private sealed class Ring(Canvas canvas, NodeColors colors, RingPanel panel, Spot center)
    {
        private readonly List<RingPoint> _points = Sorted(panel.Points);
        private readonly Dictionary<string, Ink> _inks = new(StringComparer.Ordinal);

        private List<Arc> Arcs => field ??= FindArcs();

        private bool IsChanged => panel.Before.Count > 0;

        private List<string> Nodes => field ??=
            [.. _points.Concat(panel.Before).Select(point => point.Node).Distinct().Order(StringComparer.Ordinal)];

        private Dictionary<string, double> Shares => field ??= SharesBy(arc => arc.Owner);

        private Dictionary<string, double> FormerShares => field ??= IsChanged ? SharesBy(arc => arc.FormerOwner) : Shares;

        public double Draw(bool hasRowsBeside)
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
                canvas.Text(At(0, Radius + 22), "hash 0", Font.Body, Ink.Quiet);
            }

            if (IsChanged)
                canvas.CenteredText(center, Moved(), Font.Name);

            var ringBottom = center.Y + Radius;
            return hasRowsBeside
                ? Math.Max(ringBottom + 40, DrawShares(new((canvas.Width / 2) + 96, center.Y - Radius), fullWidth: 280))
                : DrawShares(new(center.X - 100, ringBottom + 28), fullWidth: 200);
        }

        public string Describe()
        {
            var keys = panel.Keys.Select(key =>
                $" {Words.Name(key.Name)} belongs to {Words.Name(Next(_points, key.Position).Node)}.");
            return $"{Font.Clean(panel.Heading, 100)}: "
                + string.Join(", ", Nodes.Select(node => $"{Words.Name(node)} {ShareText(node)}"))
                + (IsChanged ? $". {Moved()}." : ".") + string.Concat(keys);
        }

        // Walks both sorted rings at once, and ends an arc at every position that has a point in either.
        private List<Arc> FindArcs()
        {
            var before = IsChanged ? Sorted(panel.Before) : _points;
            var from = TurnOf(Math.Max(_points[^1].Position, before[^1].Position)) - 1;
            List<Arc> arcs = [];
            for (var (i, j) = (0, 0); i < _points.Count || j < before.Count; from = arcs[^1].To)
            {
                var (next, former) = (_points[i % _points.Count], before[j % before.Count]);
                var end = j == before.Count || (i < _points.Count && next.Position < former.Position) ? next.Position : former.Position;
                arcs.Add(new(from, TurnOf(end), next.Node, former.Node));
                while (i < _points.Count && _points[i].Position == end)
                    i++;
                while (j < before.Count && before[j].Position == end)
                    j++;
            }

            return arcs;
        }

        private Dictionary<string, double> SharesBy(Func<Arc, string> ownerOf)
        {
            var shares = Nodes.ToDictionary(node => node, _ => 0.0, StringComparer.Ordinal);
            foreach (var arc in Arcs)
                shares[ownerOf(arc)] += arc.To - arc.From;
            return shares;
        }

        private string Moved() =>
            $"{Percent(Arcs.Where(arc => arc.Owner != arc.FormerOwner).Sum(arc => arc.To - arc.From))} changes owner";

        private string ShareText(string node)
        {
            var (now, before) = (Percent(Shares[node]), Percent(FormerShares[node]));
            return now == before ? now : $"{now} (was {before})";
        }

        private Ink InkOf(string node) =>
            _inks.TryGetValue(node, out var ink) ? ink : _inks[node] = new(colors[node], DarkPalette.Of(colors[node]));

        private Spot At(double turn, double radius) => RingDiagram.At(center, turn, radius);

        // An arc is a chain of short lines, which overlap so that no seam shows.
        private void DrawArc(double from, double to, double radius, Ink ink, double thickness)
        {
            const double Step = 0.01;
            for (var turn = from; turn < to; turn += Step)
                canvas.Line(At(turn, radius), At(Math.Min(to, turn + (1.3 * Step)), radius), ink, thickness);
        }

        private void DrawDot(Spot at, double radius, Ink fill, Ink line) =>
            canvas.Rectangle(new(at.X - radius, at.Y - radius, 2 * radius, 2 * radius), fill, line, radius);

        public void DrawPoints()
        {
            var points = Sorted(_points.Union(panel.Before).Take(MaxMarkedPoints + 1));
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
                var text = Font.Name.FitName(node, 56, points.Select(other => other.Node));
                labelTurn = Math.Max(labelTurn, turn);
                while (labels.Exists(LabelBox(text, labelTurn).Meets) && labelTurn < turn + 1)
                    labelTurn += 0.002;
                var box = LabelBox(text, labelTurn);
                labels.Add(box with { Left = box.Left - 4, Width = box.Width + 8 });
                canvas.Text(new(box.Left, box.Top + 7), text, Font.Name, isGone ? Hue.Fault.Line : null);
            }
        }

        private Box LabelBox(string text, double turn)
        {
            var at = At(turn, Radius + 26);
            var width = Font.Name.WidthOf(text);
            var (x, y) = (at.X + (width / 2 * double.SinPi(2 * turn)), at.Y - (7 * double.CosPi(2 * turn)));
            return new(x - (width / 2), y - 7, width, 14);
        }

        private void DrawKey(string name, ulong position)
        {
            const double Lane = Radius - 22;
            var from = TurnOf(position);
            var text = Font.Name.Fit(name, 70);
            var to = TurnOf(Next(_points, position).Position);
            to += to < from ? 1 : 0;
            DrawArc(from, to - 0.015, Lane, Ink.Text, 2);
            canvas.Arrow(At(to - 0.02, Lane), At(to, Lane), Ink.Text, 2);
            canvas.Line(At(from, Lane), At(from, Radius), Ink.Text);
            DrawDot(At(from, Radius), 5, Ink.Paper, Ink.Text);
            var label = At(from, Lane - 12);
            var shift = Font.Name.WidthOf(text) / 2 * double.SinPi(2 * from);
            canvas.CenteredText(label with { X = label.X - shift }, text, Font.Name);
        }

        private double DrawShares(Spot corner, double fullWidth)
        {
            var rows = panel.Rows.Union(Nodes).ToList();
            var (equalShare, bottom) = (1.0 / Shares.Count(node => node.Value > 0), corner.Y + (rows.Count * RowHeight));
            var equalX = corner.X + (panel.Rows.Count > 0 ? fullWidth * equalShare : 0);
            foreach (var (i, node) in rows.Index().Where(row => Shares.ContainsKey(row.Item)))
            {
                var name = Font.Body.FitName(node, 80, rows);
                var y = corner.Y + ((i + 1) * RowHeight);
                var text = ShareText(node);
                var bar = new Box(corner.X, y - 7, fullWidth * Shares[node], 14);
                canvas.Text(new(corner.X - 8 - Font.Body.WidthOf(name), y), name, Font.Body);
                canvas.Rectangle(bar, InkOf(node), radius: 2);
                canvas.Text(new(Math.Max(bar.Right, equalX) + 6, y), text, text.EndsWith(')') ? Font.Name : Font.Body);
            }

            if (panel.Rows.Count > 0)
            {
                canvas.Line(new(equalX, corner.Y + 10), new(equalX, bottom + 10), Ink.Text, isDashed: true);
                canvas.CenteredText(new(equalX, corner.Y), $"fair share: {Percent(equalShare)}", Font.Body);
            }

            return bottom + 4;
        }
    }
}
