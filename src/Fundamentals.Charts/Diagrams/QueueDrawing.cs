using System.Globalization;

namespace Fundamentals.Charts.Diagrams;

/// <summary>A path that changes from frame to frame, or stays the same if it has only one.</summary>
/// <param name="Ink">Its color.</param>
/// <param name="Thickness">The width of its line, or 0 to fill it.</param>
/// <param name="Frames">Its path data in each frame.</param>
internal sealed record Layer(Ink Ink, double Thickness, params IReadOnlyList<string> Frames);

/// <summary>Draws a <see cref="QueuePlayback"/>: the queue and the workers, beside a chart of the rates.</summary>
internal sealed class QueueDrawing(List<QueueFrame> frames, int workers)
{
    private const int Columns = 20;
    private const int Rows = 10;
    private const int Square = 14;
    private const int StageHeight = Rows * Square;
    private const int PanelWidth = 384;
    private const int PanelHeight = 262;

    // Useful work is pale and wasted work is strong and crossed out, so they differ without color too.
    private static readonly Hue Useful = Hue.OfVersion(1);
    private static readonly Ink Wasted = Hue.Fault.Line;

    private readonly Canvas _canvas = new(Canvas.UsualWidth);
    private readonly List<Layer> _layers = [];
    private readonly int _longestQueue = frames.Max(frame => frame.Queued);

    public Diagram Draw(string title, int maxRate, int maxQueue, IEnumerable<FaultPeriod> faults)
    {
        var end = frames[^1].Second;
        List<FaultPeriod> shown = [.. faults.Where(fault => Math.Max(0, fault.From) < Math.Min(end, fault.To))];
        var top = 14 + (int)_canvas.Heading(title, "The queue and the workers are shown at the time that the triangle marks.");
        DrawStage((int)Canvas.Margin, top, maxQueue);
        var cursor = DrawRates((int)(_canvas.Width - Canvas.Margin) - PanelWidth, top, maxRate, shown);

        // By the last frame, a server that has recovered has nothing to show.
        var still = frames.FindLastIndex(frame => frame.Queued == _longestQueue);
        foreach (var layer in _layers)
            _canvas.Path(layer.Frames.Count > 1 ? layer.Frames[still] : layer.Frames[0], layer.Ink, layer.Thickness);
        _canvas.Animate([.. _layers, cursor], [.. frames.Select(frame => frame.Describe(workers))], still);

        var every = (frames.Count + 5) / 6;
        string[] sentences =
        [
            .. shown.Select(fault => $"Fault: {Words.Text(fault.Name)}, from {QueueFrame.Seconds(Math.Max(0, fault.From))} "
                + $"to {QueueFrame.Seconds(Math.Min(end, fault.To))}."),
            .. frames.Where((_, i) => (frames.Count - 1 - i) % every == 0).Select(frame => frame.Describe(workers) + Text(
                $" Per second: offered load {frame.Offered:#,0.#}, throughput {frame.Throughput:#,0.#}, ")
                + Text($"goodput {frame.Goodput:#,0.#}.")),
        ];
        return _canvas.ToDiagram(top + PanelHeight - 10, sentences);
    }

    private static string Text(FormattableString text) => text.ToString(CultureInfo.InvariantCulture);

    private static string Block(int x, int y, int width, int height) =>
        width > 0 && height > 0 ? string.Create(CultureInfo.InvariantCulture, $"M{x} {y}h{width}v{height}h-{width}z") : "";

    private void DrawStage(int left, int top, int maxQueue)
    {
        _canvas.Panel(new(left - 8, top, PanelWidth + 8, PanelHeight));
        var longest = Math.Max(maxQueue, _longestQueue);
        var perSquare = (int)QueueFrame.RoundUp(Math.Max(1, longest / (double)(Columns * Rows)));
        var (y, queueRight, right) = (top + 44, left + (Columns * Square), left + PanelWidth - 16);
        _canvas.Text(new(left, top + 10), "Queue", Font.Name);
        var scale = perSquare == 1 ? "one request" : Text($"up to {perSquare:N0} requests");
        _canvas.Text(new(left, top + 29), $"A square is {scale}, oldest on the right.", Font.Small, Ink.Quiet);
        var name = workers == 1 ? "1 worker" : Text($"{workers} workers");
        _canvas.Text(new(right - Font.Name.WidthOf(name), top + 10), name, Font.Name);
        _canvas.Arrow(new(queueRight + 4, y + (StageHeight / 2)), new(queueRight + 28, y + (StageHeight / 2)), Ink.Quiet, 1.5);

        // Rounding both parts up could overflow the grid by a square, which the abandoned part then gives back.
        AddSquares(new(queueRight, y, Square, Rows), Columns * Rows, frame =>
        {
            var waiting = (frame.Waiting + perSquare - 1) / perSquare;
            return (Math.Min((frame.Abandoned + perSquare - 1) / perSquare, (Columns * Rows) - waiting), waiting);
        });
        var rows = Math.Min(workers, (int)Math.Ceiling(Math.Sqrt(2.5 * workers)));
        var size = Math.Min(28, Math.Min(StageHeight / rows, 56 / ((workers + rows - 1) / rows)));
        var grid = new Grid(right, y + ((StageHeight - (rows * size)) / 2), size, rows);
        AddSquares(grid, workers, frame => (frame.Wasted, frame.Useful));

        y += StageHeight + 18;
        DrawKey(left, y, Useful.Stripe, "a caller who is waiting, or useful work");
        DrawKey(left, y + 20, Wasted, "a caller who has given up, or wasted work");
        _canvas.Cross(new(left + 6, y + 20), 6, Ink.Paper, 1);
        DrawKey(left, y + 40, Hue.Empty.Fill, "empty, or idle");
    }

    // Each color is a few rectangles, which lines in the paper's color cross out and cut into squares.
    private void AddSquares(Grid grid, int count, Func<QueueFrame, (int Wasted, int Useful)> countsIn)
    {
        var counts = frames.ConvertAll(frame => countsIn(frame));
        var (width, height) = ((count + grid.Rows - 1) / grid.Rows * grid.Size, grid.Rows * grid.Size);
        var (left, top) = (grid.Right - width, grid.Top);
        var (crosses, gaps) = (new List<string>(), new List<string>());
        for (var x = grid.Size - height; x < width; x += grid.Size)
        {
            var (from, length) = (Math.Max(x, 0), Math.Min(x + height, width) - Math.Max(x, 0));
            crosses.Add(Text($"M{left + from} {top + from - x}l{length} {length}"));
            crosses.Add(Text($"M{left + from} {top + height - from + x}l{length}-{length}"));
        }

        for (var x = 0; x <= width; x += grid.Size)
            gaps.Add(Text($"M{left + x} {top}v{height}"));
        for (var y = 0; y <= height; y += grid.Size)
            gaps.Add(Text($"M{left} {top + y}h{width}"));
        _layers.AddRange(
            new(Wasted, 0, grid.Squares(0, count)),
            new(Ink.Paper, grid.Size / 14.0, string.Concat(crosses)),
            new(Hue.Empty.Fill, 0, counts.ConvertAll(frame => grid.Squares(frame.Wasted, count))),
            new(Useful.Stripe, 0, counts.ConvertAll(frame => grid.Squares(frame.Wasted, frame.Wasted + frame.Useful))),
            new(Ink.Paper, grid.Size / 7.0, string.Concat(gaps)));
    }

    private double DrawKey(double x, double y, Ink ink, string text)
    {
        _canvas.Rectangle(new(x, y - 6, 12, 12), ink, radius: 0);
        _canvas.Text(new(x + 18, y), text, Font.Small);
        return x + 32 + Font.Small.WidthOf(text);
    }

    // Returns the line that follows the playback, which the still picture leaves out.
    private Layer DrawRates(int panelLeft, int panelTop, int maxRate, List<FaultPeriod> faults)
    {
        _canvas.Panel(new(panelLeft - 8, panelTop, PanelWidth + 8, PanelHeight));
        _canvas.Text(new(panelLeft, panelTop + 10), "Requests per second", Font.Name);
        var highest = Math.Max(Math.Max(1, maxRate), frames.Max(frame => Math.Max(frame.Offered, frame.Throughput)));
        var (rateStep, end) = (QueueFrame.RoundUp(highest / 5), frames[^1].Second);
        var steps = (int)Math.Ceiling(highest / rateStep);
        var left = panelLeft + 8 + (int)Font.Small.WidthOf(Text($"{steps * rateStep:#,0.0}"));
        var (right, top, bottom) = (panelLeft + PanelWidth - 24, panelTop + 44, panelTop + 44 + StageHeight + 16);

        var labeledTo = 0.0;
        foreach (var fault in faults.OrderBy(fault => fault.From))
        {
            var (from, to) = (X(Math.Max(0, fault.From)), X(Math.Min(end, fault.To)));
            _canvas.Rectangle(new(from, top - 4, Math.Max(1, to - from), bottom - top + 4), Hue.Fault.Fill, radius: 0);
            var label = Font.Small.Fit(fault.Name, 150);
            var x = Math.Min(from, right - Font.Small.WidthOf(label));
            if (x < labeledTo)
                continue;
            _canvas.Text(new(x, top - 15), label, Font.Small, Hue.Fault.Line);
            labeledTo = x + Font.Small.WidthOf(label) + 6;
        }

        for (var i = 0; i <= steps; i++)
        {
            var (label, y) = (Text($"{i * rateStep:#,0.#}"), Y(i * rateStep));
            _canvas.Line(new(left, y), new(right, y), Ink.Faint, 0.5);
            _canvas.Text(new(left - 8 - Font.Small.WidthOf(label), y), label, Font.Small, Ink.Quiet);
        }

        var timeStep = QueueFrame.RoundUp(end / 6);
        for (var i = 0; i * timeStep <= end * 1.001; i++)
            _canvas.CenteredText(new(X(i * timeStep), bottom + 20), QueueFrame.Seconds(i * timeStep), Font.Small, Ink.Quiet);

        var floor = Text($"V{bottom}H{left}z");
        _canvas.Path(Curve(frame => frame.Throughput) + floor, Wasted);
        _canvas.Path(Curve(frame => frame.Goodput) + floor, Useful.Stripe);
        _canvas.Path(Curve(frame => frame.Throughput), Useful.Line, 1);
        _canvas.Path(Curve(frame => frame.Offered), Ink.Paper, 3);
        _canvas.Path(Curve(frame => frame.Offered), Ink.Text, 1.8);

        var keyY = bottom + 42;
        _canvas.Line(new(panelLeft, keyY), new(panelLeft + 14, keyY), Ink.Text, 1.8);
        _canvas.Text(new(panelLeft + 18, keyY), "offered load", Font.Small);
        var next = DrawKey(panelLeft + 104, keyY, Useful.Stripe, "goodput  +");
        _ = DrawKey(next - 10, keyY, Wasted, "wasted work = throughput");

        _layers.Add(new(Ink.Paper, 0, Block(left - 7, bottom + 1, right - left + 14, 11)));
        _layers.Add(new(Ink.Text, 0, frames.ConvertAll(frame => Text($"M{X(frame.Second)} {bottom + 2}l6 9h-12z"))));
        return new(Ink.Text, 1, frames.ConvertAll(frame => Text($"M{X(frame.Second)} {top}V{bottom}")));

        int X(double second) => (int)Math.Round(double.Lerp(left, right, second / end));

        int Y(double rate) => (int)Math.Round(double.Lerp(bottom, top, rate / (steps * rateStep)));

        string Curve(Func<QueueFrame, double> rate) => Text($"M{left} {Y(rate(frames[0]))}")
            + string.Concat(frames.Select(frame => Text($"L{X(frame.Second)} {Y(rate(frame))}")));
    }

    /// <summary>Squares that are numbered from the top right, column by column.</summary>
    private sealed record Grid(int Right, int Top, int Size, int Rows)
    {
        public string Squares(int from, int to)
        {
            var (first, last) = (from / Rows, to / Rows);
            var path = first == last
                ? Part(first, 1, from % Rows, to % Rows)
                : Part(first, 1, from % Rows, Rows) + Part(first + 1, last - first - 1, 0, Rows) + Part(last, 1, 0, to % Rows);

            // An animation's list of values can't have an empty one.
            return path is "" ? "M0 0" : path;
        }

        private string Part(int column, int columns, int fromRow, int toRow) =>
            Block(Right - ((column + columns) * Size), Top + (fromRow * Size), columns * Size, (toRow - fromRow) * Size);
    }
}
