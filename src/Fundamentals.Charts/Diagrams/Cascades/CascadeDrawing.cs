using System.Globalization;

namespace Fundamentals.Charts.Diagrams;

/// <summary>
/// Draws a <see cref="CascadeDiagram"/>. The still is the ending, and each frame paints over what is yet to happen.
/// </summary>
internal sealed class CascadeDrawing(Cascade cascade, NodeColors colors)
{
    private const string HowToRead = "Each node owns the arc that ends at its point. When it crashes, its keys go "
        + "clockwise to the next live node.";

    private const string NoShape = "M0 0";

    // Every frame repeats its shapes, so a larger ring would make a heavy image.
    private const int MaxPlayedPoints = 20;
    private const int FramesPerCrash = 4;
    private const double Radius = RingDiagram.Radius;
    private const double PointRadius = Radius + 17;
    private const double LaneRadius = Radius - 28;
    private const double LiveArc = 18;
    private const double DeadArc = 4;
    private const double MarkRadius = 11;
    private const double RowsLeft = 420;
    private const double BarLeft = RowsLeft + 30;
    private const double BarWidth = 366;
    private const double BarHeight = 16;
    private const double RowHeight = 54;

    // The share of the lane that keeps an arrow clear of a number.
    private const double LaneGap = (MarkRadius + 2) / (2 * Math.PI * LaneRadius);

    private readonly Canvas _canvas = new(Canvas.UsualWidth);
    private double _top;

    private Spot Center => new(RowsLeft / 2, _top + Radius + 52);

    private int CrashCount => cascade.Crashed.Count;

    private IEnumerable<int> Points => Enumerable.Range(0, cascade.Points.Count);

    // A node with several points has several heirs, and their arrows would make a tangle.
    private bool HasLane => cascade.Points.Count == cascade.Nodes.Count && cascade.Points.Count <= MaxPlayedPoints;

    public Diagram Draw(string title)
    {
        _top = _canvas.Heading(title, HowToRead);
        DrawRing();
        var limit = Cascade.Percent(cascade.Capacity);
        var key = $"Share of the keys, with a node's {limit} limit marked";
        _canvas.Text(new(BarLeft, _top + 24), key, Font.Body, Ink.Quiet);
        cascade.Nodes.ForEach(DrawRow);
        _canvas.Path(CapacityMarks(), Ink.Text, 2);
        if (CrashCount > 0 && cascade.Points.Count <= MaxPlayedPoints)
            Animate();
        var ringBottom = Center.Y + Radius + 40;
        var rowsBottom = BarOf(cascade.Nodes[^1], 0).Bottom;
        var bottom = Math.Max(ringBottom, rowsBottom);
        _canvas.Panel(new(4, _top + 8, RowsLeft - 8, ringBottom - _top));
        _canvas.Panel(new(RowsLeft, _top + 8, _canvas.Width - RowsLeft - 4, rowsBottom - _top));
        var inOrder = cascade.Nodes.OrderBy(cascade.Outlived).Select(SentenceOf);
        return _canvas.ToDiagram(bottom, [$"A node can handle {limit} of the keys.", .. inOrder, $"{cascade.Ending}."]);
    }

    private static string Text(FormattableString path) => path.ToString(CultureInfo.InvariantCulture);

    private string NameOf(string node) => Font.Name.FitName(node, 80, cascade.Nodes);

    private static string Rectangle(Box box) =>
        Text($"M{box.Left:0.#} {box.Top:0.#}h{box.Width:0.#}v{box.Height:0.#}h{-box.Width:0.#}z");

    private static string Disc(Spot at, double radius) =>
        Text($"M{at.X - radius:0.#} {at.Y:0.#}") + HalfCircle(radius, 2 * radius) + HalfCircle(radius, -2 * radius);

    private static string HalfCircle(double radius, double across) => Text($"a{radius} {radius} 0 0 1 {across} 0");

    private string SentenceOf(string node) =>
        (cascade.Crashed.Contains(node) ? $"({cascade.Outlived(node) + 1}) " : "")
        + $"{Words.Name(node)} {cascade.FateOf(node)}.";

    private void DrawRing()
    {
        foreach (var owned in Points.GroupBy(NodeAt))
        {
            var isDown = cascade.Crashed.Contains(owned.Key);
            _canvas.Path(string.Concat(owned.Select(ArcOf)), InkOf(owned.Key), isDown ? DeadArc : LiveArc);
        }

        _canvas.CenteredText(Center, cascade.Ending, Font.Name, CrashCount > 1 ? Hue.Fault.Line : null);
        RingDiagram.DrawPoints(_canvas, colors, cascade.Points, Center);
        if (cascade.Points.Count > RingDiagram.MaxMarkedPoints)
            return;
        foreach (var at in Points.Where(point => cascade.Crashed.Contains(NodeAt(point))).Select(SpotOf))
        {
            _canvas.Path(Disc(at, 7), Ink.Paper);
            _canvas.Cross(at, 6, Hue.Fault.Line, 3);
        }

        for (var crash = 0; HasLane && crash < CrashCount; crash++)
            DrawHandover(crash);
    }

    private void DrawHandover(int crash)
    {
        var (from, to) = HandoverOf(crash);
        if (to - from > 3 * LaneGap)
            _canvas.Path(Arc(from + LaneGap, to - (1.5 * LaneGap), LaneRadius), Hue.Fault.Line, 2);
        if (to - from > 2 * LaneGap)
            _canvas.Arrow(At(to - (2 * LaneGap), LaneRadius), At(to - LaneGap, LaneRadius), Hue.Fault.Line, 2);
        _canvas.Badge(At(from, LaneRadius), crash + 1, Hue.Fault.Line);
    }

    private void DrawRow(string node)
    {
        var fate = FateBoxOf(node);
        var isDown = cascade.Crashed.Contains(node);
        if (isDown)
            _canvas.Badge(MarkOf(node), cascade.Outlived(node) + 1, Hue.Fault.Line);
        else
            _canvas.Path(Disc(MarkOf(node), 6), InkOf(node));
        _canvas.Text(new(BarLeft, fate.Middle().Y), NameOf(node), Font.Name);
        var words = Font.Body.Fit(cascade.FateOf(node), fate.Width - 2);
        _canvas.Text(new(fate.Left + 1, fate.Middle().Y), words, Font.Body, isDown ? Hue.Fault.Line : null);
        var left = BarLeft;
        foreach (var (firstOwner, share) in cascade.PartsOf(node))
        {
            _canvas.Path(Rectangle(BarOf(node, share) with { Left = left }), InkOf(firstOwner));
            left += BarWidth * share;
        }
    }

    // The time counts crashes: the first happens at 0, and its keys have all moved at 1.
    private void Animate()
    {
        double[] times = [.. Enumerable.Range(-1, (CrashCount * FramesPerCrash) + 2).Select(TimeOf)];
        List<Layer> layers = [Over(Ink.Paper, 0, Covers), Over(Ink.Paper, 2 * MarkRadius, LaneCovers)];
        foreach (var node in cascade.Crashed)
        {
            var own = Points.Where(point => NodeAt(point) == node).ToList();
            var dots = own.Select(SpotOf).Append(MarkOf(node)).Select(at => Disc(at, 6));
            layers.Add(Over(InkOf(node), LiveArc, time => IsYetToCrash(node, time) ? own.Select(ArcOf) : []));
            layers.Add(Over(InkOf(node), 0, time => IsYetToCrash(node, time) ? dots : []));
        }

        layers.Add(new(Ink.Text, 2, CapacityMarks()));
        _canvas.Animate(layers, Array.ConvertAll(times, CaptionAt), still: times.Length - 1);

        Layer Over(Ink ink, double thickness, Func<double, IEnumerable<string>> shapes) =>
            new(ink, thickness, Array.ConvertAll(times, time => string.Concat(shapes(time).DefaultIfEmpty(NoShape))));

        static double TimeOf(int frame) => (double)frame / FramesPerCrash;
    }

    private string CaptionAt(double time) => time switch
    {
        < 0 => "Every node is up.",
        _ when time < CrashCount => SentenceOf(cascade.Crashed[(int)time]),
        _ => $"{cascade.Ending}.",
    };

    private bool IsYetToCrash(string node, double time) => time < cascade.Outlived(node);

    private IEnumerable<string> Covers(double time)
    {
        if (time >= CrashCount)
            yield break;
        yield return Rectangle(Geometry.Around(Center, Font.Name.WidthOf(cascade.Ending) + 4, 20));
        foreach (var node in cascade.Nodes.Where(node => IsYetToCrash(node, time)))
        {
            var bar = BarOf(node, LoadAt(node, time));
            yield return Rectangle(FateBoxOf(node));
            yield return Rectangle(new(bar.Right, bar.Top - 1, BarWidth - bar.Width + 1, BarHeight + 2));
            if (!cascade.Crashed.Contains(node))
                continue;
            yield return Disc(MarkOf(node), MarkRadius);
            foreach (var point in Points.Where(point => NodeAt(point) == node))
                yield return Disc(SpotOf(point), 9);
        }
    }

    // An arrow grows toward the heir while the heir's bar fills.
    private IEnumerable<string> LaneCovers(double time)
    {
        for (var crash = Math.Max(0, (int)time); HasLane && crash < CrashCount; crash++)
        {
            var (from, to) = HandoverOf(crash);
            var end = Math.Max(from + LaneGap, to - LaneGap);
            var start = time < crash ? from - LaneGap : double.Lerp(from + LaneGap, end, time - crash);
            yield return Arc(start, end + 0.002, LaneRadius);
        }
    }

    private double LoadAt(string node, double time)
    {
        var (crashes, progress) = time < 0 ? (0, 0) : ((int)time, time % 1);
        return double.Lerp(cascade.LoadOf(node, crashes), cascade.LoadOf(node, crashes + 1), progress);
    }

    private string CapacityMarks() => cascade.Capacity > 1 ? NoShape : string.Concat(cascade.Nodes
        .Select(node => BarOf(node, cascade.Capacity))
        .Select(bar => Text($"M{bar.Right:0.#} {bar.Top - 3:0.#}v{BarHeight + 8}")));

    // From the crashed node's point to its heir's, in turns. The last node has no heir.
    private (double From, double To) HandoverOf(int crash)
    {
        var point = cascade.Nodes.IndexOf(cascade.Crashed[crash]);
        var heir = cascade.HeirOf(point, crash) is { } node ? cascade.Nodes.IndexOf(node) : point;
        return (TurnOf(point), TurnOf(heir) + (heir < point ? 1 : 0));
    }

    private double TopOf(string node) => _top + 44 + (cascade.Nodes.IndexOf(node) * RowHeight);

    private Box BarOf(string node, double share) => new(BarLeft, TopOf(node) + 24, BarWidth * share, BarHeight);

    private Spot MarkOf(string node) => new(RowsLeft + 14, TopOf(node) + 10);

    private Box FateBoxOf(string node)
    {
        var left = BarLeft + Font.Name.WidthOf(NameOf(node)) + 3;
        return new(left, TopOf(node), _canvas.Width - 8 - left, 20);
    }

    private Ink InkOf(string node) => new(colors[node], DarkPalette.Of(colors[node]));

    private string NodeAt(int point) => cascade.Points[point].Node;

    private double TurnOf(int point) => RingDiagram.TurnOf(cascade.Points[point].Position);

    private Spot SpotOf(int point) => At(TurnOf(point), PointRadius);

    private Spot At(double turn, double radius) => RingDiagram.At(Center, turn, radius);

    private string ArcOf(int point) =>
        Arc(point > 0 ? TurnOf(point - 1) : TurnOf(cascade.Points.Count - 1) - 1, TurnOf(point), Radius);

    // SVG can't draw a whole circle as one arc, so a long one is made of overlapping pieces.
    private string Arc(double from, double to, double radius)
    {
        if (to - from > 0.4)
            return Arc(from, from + 0.39, radius) + Arc(from + 0.385, to, radius);
        var (start, end) = (At(from, radius), At(to, radius));
        return Text($"M{start.X:0.#} {start.Y:0.#}A{radius} {radius} 0 0 1 {end.X:0.#} {end.Y:0.#}");
    }
}
