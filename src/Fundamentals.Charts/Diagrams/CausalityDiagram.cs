using Fundamentals.Charts.Diagrams;
using Fundamentals.Simulator;
using Fundamentals.Tracing;

namespace Fundamentals.Charts;

/// <summary>One box of a <see cref="CausalityDiagram"/>.</summary>
/// <param name="Node">Where it happens.</param>
/// <param name="Name">What happens, in a word or two.</param>
/// <param name="At">The true time.</param>
/// <param name="SentAt">For a receive, the index of the earlier event that sent the message.</param>
/// <param name="Stamp">Its timestamp, by whichever clock the diagram is about.</param>
public sealed record CausalEvent(string Node, string Name, TimeSpan At, int? SentAt = null, string Stamp = "")
{
    /// <summary>Gets what the node holds afterward, which is shown below the timestamp. Default: nothing.</summary>
    public string Holds { get; init; } = "";
}

/// <summary>A few events and the messages between them, with their timestamps or with one event's past and future.</summary>
public static class CausalityDiagram
{
    private const int MaxEvents = 10;
    private const double RowHeight = 128;
    private const double Left = 112;

    /// <summary>Draws each event with its timestamp. A send and its receives share a color.</summary>
    /// <param name="title">What the diagram shows.</param>
    /// <param name="events">One to ten events, in the order in which they happened.</param>
    /// <exception cref="ArgumentException">The title is empty, the count is wrong, or a receive precedes its send.</exception>
    public static Diagram Of(string title, IReadOnlyList<CausalEvent> events) => Of(title, events, trace: null);

    /// <summary>Does the same for the events of a run, and also draws its lost messages and names its faults.</summary>
    /// <inheritdoc cref="Of(string, IReadOnlyList{CausalEvent})"/>
    public static Diagram Of(string title, IReadOnlyList<CausalEvent> events, Trace? trace)
    {
        Check(title, events);
        var sends = Enumerable.Range(0, events.Count).Where(i => events[i].SentAt is null).ToList();
        var drawing = new Layout(events, title, events.Any(happened => happened.Holds.Length > 0)
            ? "Each box shows an event, its stamp and what the node then holds." : "");
        foreach (var lost in trace is null ? [] : Flights.Of(trace).Where(flight => flight.Dropped is not null))
            drawing.DrawLoss(lost);
        var faults = trace is null ? null : Incident.Note(Incident.Of(trace));
        return drawing.Finish(i => events[i].Stamp, HueOf, (_, receive) => (HueOf(receive).Line, 1.8), faults);

        Hue HueOf(int i) => Hue.OfVersion(sends.IndexOf(events[i].SentAt ?? i));
    }

    /// <summary>Shades the events that happen before one event, and those that it happens before.</summary>
    /// <param name="title">What the diagram shows.</param>
    /// <param name="events">One to ten events, in the order in which they happened.</param>
    /// <param name="selected">The index of that event.</param>
    /// <exception cref="ArgumentException">As for <c>Of</c>, or there is no event at that index.</exception>
    public static Diagram PastAndFuture(string title, IReadOnlyList<CausalEvent> events, int selected)
    {
        Check(title, events);
        ArgumentOutOfRangeException.ThrowIfNegative(selected);
        ArgumentOutOfRangeException.ThrowIfGreaterThanOrEqual(selected, events.Count);
        List<HashSet<int>> histories = [];
        foreach (var (i, happened) in events.Index())
        {
            var causes = Enumerable.Range(0, i).Where(j => events[j].Node == happened.Node || j == happened.SentAt);
            histories.Add([i, .. causes.SelectMany(j => histories[j])]);
        }

        var (past, future) = (Hue.OfVersion(3), Hue.OfVersion(4));
        var drawing = new Layout(events, title,
            "Lines and arrows lead from its past to the filled event, and from there to its future.");
        drawing.Shade(IsPast, selected, past, isPast: true);
        drawing.Shade(IsFuture, selected, future, isPast: false);
        return drawing.Finish(
            i => i == selected ? "this event" : IsPast(i) ? "in its past" : IsFuture(i) ? "in its future" : "concurrent",
            i => i == selected ? null : IsPast(i) ? past : IsFuture(i) ? future : Hue.Neutral,
            (send, receive) => IsPast(receive) ? (past.Line, 2.8) : IsFuture(send) ? (future.Line, 2.8) : (Ink.Quiet, 1));

        bool IsPast(int i) => histories[selected].Contains(i);
        bool IsFuture(int i) => histories[i].Contains(selected);
    }

    private static void Check(string title, IReadOnlyList<CausalEvent> events)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(title);
        ArgumentNullException.ThrowIfNull(events);
        if (events.Count is 0 or > MaxEvents)
            throw new ArgumentException($"Give 1 to {MaxEvents} events.", nameof(events));
        if (events.Where((happened, i) => happened.SentAt < 0 || happened.SentAt >= i).Any())
            throw new ArgumentException("SentAt must be the index of an earlier event.", nameof(events));
    }

    private sealed class Layout
    {
        private readonly Canvas _canvas = new(Canvas.UsualWidth);
        private readonly IReadOnlyList<CausalEvent> _events;
        private readonly List<string> _nodes;
        private readonly double _top;

        public Layout(IReadOnlyList<CausalEvent> events, string title, string howToRead)
        {
            (_events, _nodes) = (events, [.. events.Select(happened => happened.Node).Distinct()]);
            _top = _canvas.Heading(title, howToRead) + 48;
        }

        private double BoxHeight => _events.Any(happened => happened.Holds.Length > 0) ? 58 : 42;

        private double Right => _canvas.Width - Canvas.Margin;

        private double Column => (Right - Left) / _events.Count;

        // A past reaches from the left edge to a node's last event in it, and a future from its first to the right edge.
        public void Shade(Func<int, bool> isInside, int selected, Hue hue, bool isPast)
        {
            foreach (var row in Enumerable.Range(0, _events.Count).Where(isInside).GroupBy(RowOf))
            {
                var reach = row.Key == RowOf(selected) ? 0 : Column / 2;
                var (from, to) = isPast ? (Left - 4, X(row.Max()) + reach) : (X(row.Min()) - reach, Right + 4);
                _canvas.Rectangle(new(from, Y(row.Key) - (BoxHeight / 2) - 11, to - from, BoxHeight + 22), hue.Fill, radius: 8);
            }
        }

        public void DrawLoss(Flight lost)
        {
            var send = _events.ToList().FindLastIndex(one => one.Node == lost.Message.From && one.At == lost.Sent.At);
            if (send < 0)
                return;
            var rows = _nodes.IndexOf(lost.Message.To) is >= 0 and var row ? row - RowOf(send) : 2;
            var from = new Spot(X(send), Y(RowOf(send)) + (Math.Sign(rows) * BoxHeight / 2));
            var to = new Spot(from.X + 14, from.Y + (Math.Sign(rows) * (Math.Abs(rows) > 1 ? 40 : 22)));
            _canvas.Line(from, to, Hue.Fault.Line, 1.8);
            _canvas.Cross(to, 5, Hue.Fault.Line, 2.5);
            var fate = lost.IsRefusedByFault || lost.IsReplaced ? $"{lost.Dropped}" : "lost";
            _canvas.Text(to with { X = to.X + 10 }, fate, Font.Value, Hue.Fault.Line);
        }

        public Diagram Finish(
            Func<int, string> captionOf, Func<int, Hue?> hueOf, Func<int, int, (Ink, double)> penOf, string? faults = null)
        {
            foreach (var (row, node) in _nodes.Index())
            {
                var name = Font.Name.FitName(node, Left - Canvas.Margin - 6, _nodes);
                _canvas.Text(new(Canvas.Margin, Y(row)), name, Font.Name);
                _canvas.Line(new(Left, Y(row)), new(Right, Y(row)), Ink.Quiet, 1.5);
            }

            var axis = Y(_nodes.Count - 1) + (BoxHeight / 2) + 30;
            _canvas.Text(new(Canvas.Margin, axis), "true time in ms", Font.Small, Ink.Quiet);
            _canvas.Text(new(Canvas.Margin, axis + 16), Drawing.NotToScale, Font.Small, Ink.Quiet);
            foreach (var (i, happened) in _events.Index())
            {
                if (happened.SentAt is { } send && RowOf(send) != RowOf(i))
                    DrawMessage(send, i, penOf(send, i));
                _canvas.CenteredText(new(X(i), axis), Words.Milliseconds(happened.At), Font.Small, Ink.Quiet);
            }

            for (var i = 0; i < _events.Count; i++)
                DrawEvent(i, captionOf(i), hueOf(i));
            var sentences = _events.Select((happened, i) =>
                $"{Words.Name(happened.Node)} at {Words.Time(happened.At)}, {Words.Name(happened.Name)}: {Words.Text(captionOf(i))}"
                    .TrimEnd(':', ' ') + (happened.Holds.Length > 0 ? $"; {Words.Text(happened.Holds)}." : "."));
            var bottom = faults is null ? axis + 20 : _canvas.Note(axis + 22, faults, isHarm: true);
            return _canvas.ToDiagram(bottom, [.. sentences, faults]);
        }

        private int RowOf(int i) => _nodes.IndexOf(_events[i].Node);

        private double X(double i) => Left + ((i + 0.5) * Column);

        private double Y(int row) => _top + (row * RowHeight);

        // A message that skips a node's line curves to stay clear of its events.
        private void DrawMessage(int send, int receive, (Ink Ink, double Thickness) pen)
        {
            const int Segments = 12;
            var (first, last) = (RowOf(send), RowOf(receive));
            var step = Math.Sign(last - first);
            var from = new Spot(X(send), Y(first) + (step * BoxHeight / 2));
            var to = new Spot(X(receive) - 12, Y(last) - (step * ((BoxHeight / 2) + 1)));
            if (first + step == last)
            {
                _canvas.Arrow(from, to, pen.Ink, pen.Thickness);
                return;
            }

            var middle = from.Toward(to, 0.5);
            var taken = Enumerable.Range(0, _events.Count).Where(i => (RowOf(i) - first) * (last - RowOf(i)) > 0).ToList();
            var x = Enumerable.Range(4 * send, (4 * (receive - send)) + 1).Select(quarter => X(quarter / 4.0))
                .MinBy(free => (taken.Exists(i => Math.Abs(X(i) - free) < 1.4 * Column), Math.Abs(free - middle.X)));
            var control = middle with { X = Math.Clamp((2 * x) - middle.X, from.X, Math.Max(from.X, to.X)) };
            for (var i = 0; i < Segments - 2; i++)
                _canvas.Line(At(i), At(i + 1), pen.Ink, pen.Thickness);
            _canvas.Arrow(At(Segments - 2), to, pen.Ink, pen.Thickness);

            Spot At(double i) => from.Toward(control, i / Segments).Toward(control.Toward(to, i / Segments), i / Segments);
        }

        private void DrawEvent(int i, string caption, Hue? hue)
        {
            var (x, y, width) = (X(i), Y(RowOf(i)), Math.Min(Column - 6, 80));
            var (ink, isSend) = (hue is null ? Ink.Paper : Ink.Text, _events[i].SentAt is null);
            var fill = hue is null ? Ink.Text : isSend ? hue.Fill : Ink.Paper;
            _canvas.Rectangle(new(x - (width / 2), y - (BoxHeight / 2), width, BoxHeight), fill, hue?.Line, radius: 6);
            var captionFont = Font.Value.WidthOf(caption) < width - 16 ? Font.Value : Font.Small;
            (string Text, Font Font)[] lines =
                [(_events[i].Name, isSend ? Font.Value : Font.Small), (caption, captionFont), (_events[i].Holds, Font.Small)];
            lines = Array.FindAll(lines, line => line.Text.Length > 0);
            foreach (var (index, (text, font)) in lines.Index())
                _canvas.CenteredText(new(x, y + (17 * index) - (8.5 * (lines.Length - 1))), font.Fit(text, width - 2), font, ink);
        }
    }
}
