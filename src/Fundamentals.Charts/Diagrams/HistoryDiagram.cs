using Fundamentals.Charts.Diagrams;
using Fundamentals.Checkers;
using Fundamentals.Histories;

namespace Fundamentals.Charts;

/// <summary>A few reads and writes as their clients saw them, each as a bar from its request to its response.</summary>
/// <remarks>For a long history, or one with failed operations, use <see cref="OperationTimeline"/>.</remarks>
public static class HistoryDiagram
{
    private const int MaxOperations = 8;

    /// <summary>Draws a history with one row per client.</summary>
    /// <param name="history">One to eight successful reads and writes, with times.</param>
    /// <param name="title">What the diagram shows.</param>
    /// <param name="initial">What to call the value that a key has before its first write, which reads as null.</param>
    /// <exception cref="ArgumentException">The title is empty, or the history is of another kind.</exception>
    public static Diagram Of(History history, string title, string initial = "nothing")
    {
        Validate(history, title);
        var rows = new Rows(history, title, initial, until: null);
        rows.DrawOperations(blocked: null);
        return rows.Finish(history.Processes.Count, []);
    }

    /// <summary>
    /// Checks a history of one key for linearizability, and draws it above the single copy that would explain it.
    /// </summary>
    /// <inheritdoc cref="Of"/>
    public static Diagram WithSingleCopy(History history, string title, string initial = "nothing") =>
        CheckAndDraw(history, title, initial, until: null);

    /// <summary>
    /// Does the same to scale, with the clients in order of name, so that only an operation that changes moves.
    /// </summary>
    /// <param name="history">One to eight successful reads and writes of one key, with times.</param>
    /// <param name="title">What the diagram shows.</param>
    /// <param name="until">The end of a scale that starts at zero. An operation that ends later stretches it.</param>
    /// <param name="initial">What to call the value that a key has before its first write, which reads as null.</param>
    /// <exception cref="ArgumentException">
    /// The title is empty, the history is of another kind, or <paramref name="until"/> isn't positive.
    /// </exception>
    public static Diagram WithSingleCopy(History history, string title, TimeSpan until, string initial = "nothing")
    {
        ArgumentOutOfRangeException.ThrowIfLessThanOrEqual(until, TimeSpan.Zero);
        return CheckAndDraw(history, title, initial, until);
    }

    private static Diagram CheckAndDraw(History history, string title, string initial, TimeSpan? until)
    {
        Validate(history, title);
        if (history.Operations.DistinctBy(operation => operation.Key).Skip(1).Any())
            throw new ArgumentException("A single copy holds one key. Choose it with history.Where.", nameof(history));

        var verdict = Linearizability.Check(history, new RegisterModel());
        var blocked = (verdict as Violated)?.Blocked;
        var order = (verdict as Satisfied)?.Order ?? (verdict as Violated)?.Prefix ?? [];
        var rows = new Rows(history, title, initial, until);
        var points = rows.DrawSingleCopy(order, blocked);
        rows.DrawOperations(blocked);
        var sentences = new List<NumberedSentence>();
        foreach (var (operation, point) in order.Zip(points))
            sentences.Add(rows.Explain(sentences.Count + 1, operation, point));
        if (blocked is not null)
            sentences.Add(rows.Explain(sentences.Count + 1, blocked, point: null));
        return rows.Finish(history.Processes.Count + 1, sentences);
    }

    private static void Validate(History history, string title)
    {
        ArgumentNullException.ThrowIfNull(history);
        ArgumentException.ThrowIfNullOrWhiteSpace(title);
        if (history.Operations.Length is 0 or > MaxOperations || !history.HasTimes
            || history.Operations.Any(operation => operation is not { Outcome: Outcome.Ok, Action: "read" or "write" }))
        {
            throw new ArgumentException(
                $"Give 1 to {MaxOperations} successful reads and writes with times, or use OperationTimeline.",
                nameof(history));
        }
    }

    private sealed class Rows
    {
        private const double RowHeight = 60;
        private const double HalfBar = 12;
        private const double Left = 124;
        private const double Right = Canvas.UsualWidth - Canvas.Margin;
        private const double Lead = 70;
        private const int ScaleParts = 10;

        private readonly Canvas _canvas = new(Canvas.UsualWidth);
        private readonly History _history;
        private readonly string _initial;
        private readonly List<string> _clients;
        private readonly List<string> _values;
        private readonly List<TimeSpan> _times;
        private readonly double _top;
        private readonly bool _isToScale;

        public Rows(History history, string title, string initial, TimeSpan? until)
        {
            var operations = history.Operations;
            (_history, _initial, _clients) = (history, Words.Text(initial), [.. history.Processes]);
            _values = [.. operations.Select(ValueOf).Prepend(_initial).Distinct(StringComparer.Ordinal)];
            _times = [.. operations.Select(one => one.InvokedAt).Concat(operations.Select(EndOf)).Distinct().Order()];
            if (until is { } last)
            {
                var (start, end) = (_times.Append(TimeSpan.Zero).Min(), _times.Append(last).Max());
                _times = [.. Enumerable.Range(0, ScaleParts + 1).Select(part => start + ((end - start) * part / ScaleParts))];
                _clients.Sort(StringComparer.Ordinal);
                _isToScale = true;
            }

            _top = _canvas.Heading(title, "Each bar is one call, from its request to its response.") + 50;
            foreach (var (row, client) in _clients.Index())
                DrawRow(row, client);
        }

        public void DrawOperations(Operation? blocked)
        {
            foreach (var operation in _history.Operations)
            {
                var box = BoxOf(operation);
                var isBlocked = operation.Index == blocked?.Index;
                var hue = isBlocked ? Hue.Fault : HueOf(ValueOf(operation));
                _canvas.Rectangle(box, hue.Fill, hue.Line);
                var next = _history.Operations.FirstOrDefault(other =>
                    other.Process == operation.Process && other.Index > operation.Index);
                var label = Font.Value.Fit(LabelOf(operation), (next is null ? Right : BoxOf(next).Left) - box.Left - 6);
                _canvas.Rectangle(new(box.Left, box.Top - 19, Font.Value.WidthOf(label), 17), Ink.Paper);
                _canvas.Text(new(box.Left, box.Top - 11), label, Font.Value, isBlocked ? hue.Line : Ink.Text);
            }
        }

        /// <summary>Draws what one copy holds if the operations take effect in an order, and returns their x.</summary>
        public double[] DrawSingleCopy(IReadOnlyList<Operation> order, Operation? blocked)
        {
            // Time may not be to scale, so the points are chosen among pixels instead of milliseconds.
            var placed = order.Select(operation => operation with
            {
                InvokedAt = TimeSpan.FromMilliseconds(X(operation.InvokedAt)),
                ReturnedAt = TimeSpan.FromMilliseconds(X(EndOf(operation))),
            });
            var points = LinearizationPoints.Of([.. placed], Right) ?? [];
            var y = Y(_clients.Count);
            if (blocked is not null)
            {
                var box = BoxOf(blocked);
                _canvas.Rectangle(box with { Height = y - box.Top }, Hue.Fault.Fill);

                // Showing every point as late as it can be makes it plain that moving them wouldn't help.
                var next = Right;
                for (var i = points.Length - 1; i >= 0; i--)
                    next = points[i] = Math.Max(points[i], Math.Min(BoxOf(order[i]).Right - HalfBar, next - (2 * HalfBar)));
            }

            DrawRow(_clients.Count, "A single copy");
            var (value, left) = (_initial, Left);
            foreach (var (operation, x) in order.Zip(points))
            {
                _canvas.Line(new(x, YOf(operation)), new(x, y), Ink.Quiet, 1.2, isDashed: true);
                if (operation.Action != "write")
                    continue;
                DrawValue(value, left, x, y);
                (value, left) = (ValueOf(operation), x);
            }

            DrawValue(value, left, Right, y);
            return points;
        }

        /// <summary>Numbers an operation at the point where it takes effect, or at its end if there is none.</summary>
        public NumberedSentence Explain(int number, Operation operation, double? point)
        {
            _canvas.Badge(new(point ?? (BoxOf(operation).Right + 14), YOf(operation)), number);
            var (client, value) = (Words.Name(operation.Process), ValueOf(operation));
            var text = point is null ? $"{client}'s read fits nowhere: the copy doesn't hold “{value}” during that call."
                : operation.Action == "write" ? $"{client}'s write takes effect, and the copy now holds “{value}”."
                : $"{client}'s read takes effect, and finds “{value}”.";
            return new(number, text, IsFault: point is null);
        }

        public Diagram Finish(int rowCount, List<NumberedSentence> sentences)
        {
            var y = Drawing.DrawAxis(_canvas, new(Left, Y(rowCount - 1) + 34), Right, _times, X);
            var calls = _history.Operations.Select(operation => $"{Words.Name(operation.Process)} {LabelOf(operation)}, "
                + $"from {Words.Time(operation.InvokedAt)} to {Words.Time(EndOf(operation))}.");
            var text = calls.Concat(sentences.Select(one => $"{one}"));
            return _canvas.ToDiagram(NumberedSentence.Draw(_canvas, y - 4, sentences), text);
        }

        private static TimeSpan EndOf(Operation operation) => operation.ReturnedAt ?? operation.InvokedAt;

        private string ValueOf(Operation operation) =>
            (operation.Action == "write" ? operation.Input : operation.Output) is { } value ? Words.Text($"{value}") : _initial;

        private string LabelOf(Operation operation) =>
            _history.Operations.All(other => other.Key == operation.Key)
                ? $"{operation.Action}s “{ValueOf(operation)}”"
                : $"{operation.Action}s {Words.Text($"{operation.Key}")}: “{ValueOf(operation)}”";

        private Hue HueOf(string value) => Hue.OfVersion(_values.IndexOf(value));

        private double X(TimeSpan time) => Math.Round(double.Lerp(Left + Lead, Right - Lead, _isToScale
            ? (time - _times[0]) / (_times[^1] - _times[0])
            : _times.IndexOf(time) / Math.Max(1.0, _times.Count - 1)));

        private double Y(int row) => _top + (row * RowHeight);

        private double YOf(Operation operation) => Y(_clients.IndexOf(operation.Process));

        private Box BoxOf(Operation operation) => new(
            X(operation.InvokedAt),
            YOf(operation) - HalfBar,
            Math.Max(2, X(EndOf(operation)) - X(operation.InvokedAt)),
            2 * HalfBar);

        private void DrawRow(int row, string name)
        {
            var text = Font.Name.FitName(name, Left - 16, _clients);
            _canvas.Text(new(Left - 12 - Font.Name.WidthOf(text), Y(row)), text, Font.Name);
            _canvas.Line(new(Left, Y(row)), new(Right, Y(row)), Ink.Faint, 1.5);
        }

        private void DrawValue(string value, double left, double right, double y)
        {
            _canvas.Rectangle(new(left, y - HalfBar, right - left, 2 * HalfBar), HueOf(value).Fill, HueOf(value).Line);
            if (right - left > 40)
                _canvas.Text(new(left + 8, y), Font.Value.Fit(value, right - left - 12), Font.Value);
        }
    }
}
