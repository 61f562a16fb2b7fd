using Fundamentals.Faults;

namespace Fundamentals.Charts.Diagrams;

/// <summary>Draws a scene along one time axis.</summary>
internal sealed class Drawing
{
    public const string NotToScale = "(not to scale)";

    private const double RowHeight = 104;
    private const double HalfBar = 14;

    private readonly Scene _scene;
    private readonly TimeAxis _axis;
    private readonly string _title;
    private readonly Canvas _canvas;
    private readonly Labels _labels;
    private readonly List<Callout> _callouts;
    private readonly double _top;

    // Labels are placed after all shapes are known, the most important first.
    private readonly List<Wanted> _wanted = [];

    public Drawing(Scene scene, TimeAxis axis, string title)
    {
        (_scene, _axis, _title, _callouts) = (scene, axis, title, Callouts.Of(scene));
        _canvas = new Canvas(axis.Right + Canvas.Margin);
        _top = _canvas.Heading(title, SceneText.HowToRead(scene)) + 42;
        _labels = new Labels(new(axis.Left, _top - 38, axis.Right - axis.Left, Y(scene.Lines.Count - 1) - _top + 76));
        foreach (var line in scene.Lines)
            DrawLine(line);
        foreach (var fault in scene.Faults)
            DrawFault(fault);
        foreach (var (index, period) in scene.Periods.Index())
            DrawPeriod(period, scene.Periods.Take(index));
        foreach (var hop in scene.Hops.OrderBy(hop => hop.IsRoutine ? -1 : NumberOf(hop)))
            DrawHop(hop);
        foreach (var held in scene.Lines.SelectMany(scene.Bars))
            LabelBar(held);
        foreach (var remark in scene.Remarks)
            AddRemark(remark);

        // A note has few places to go, and nothing else says what it does.
        foreach (var (chip, centers) in _wanted.OrderBy(label =>
            label.Chip switch { { Subject: Remark } => 0, { Number: > 0 } => 1, { Hue: not null } => 2, _ => 3 }))
            _labels.Place(chip, centers);
    }

    public bool HasAllLabels => _labels.Unplaced.Count == 0;

    public static string NameOf(string line) => Font.Name.Fit(line, 130);

    public Diagram Finish()
    {
        _labels.Draw(_canvas);
        var y = DrawAxis(Y(_scene.Lines.Count - 1) + 44);
        _canvas.EndPicture(y + 6);
        AddSteps(y - 26);
        y = DrawCallouts(y + 14);
        if (Callouts.Verdict(_scene) is { } verdict)
            y = _canvas.Note(y + 2, verdict.Text, isVerdict: true, verdict.IsHarm);
        foreach (var omission in SceneText.Omissions(_scene, _labels.Unplaced))
            y = _canvas.Note(y - 2, omission);
        return _canvas.ToDiagram(y, SceneText.AltText(_scene, _title, _callouts));
    }

    private double Y(int row) => _top + (Math.Max(row, 0) * RowHeight);

    private double Y(string line) => Y(_scene.Lines.IndexOf(line));

    private double HalfHeight(string line) => _scene.Holdings.Has(line) ? HalfBar : 0;

    private int NumberOf(object subject) =>
        _callouts.FindIndex(callout => ReferenceEquals(callout.Subject, subject)) + 1;

    private void DrawLine(string line)
    {
        var (y, name) = (Y(line), NameOf(line));
        _canvas.Text(new(_axis.Left - 12 - Font.Name.WidthOf(name), y), name, Font.Name);
        _canvas.Line(new(_axis.Left, y), new(_axis.Right, y), Ink.Faint, 1.5);
        if (_scene.Holdings.Has(line))
            _labels.Avoid(new(_axis.Left, y - HalfBar, _axis.Right - _axis.Left, 2 * HalfBar));
        foreach (var held in _scene.Bars(line))
            DrawBar(held, y);
    }

    private (double Left, double Right) Extent(TimeSpan from, TimeSpan to) =>
        (from <= _scene.From ? _axis.Left : _axis.X(from), _axis.X(to));

    private List<Period> StripesOf(Holding held) =>
        held.Stale.FindAll(stale => stale.From <= _scene.To && stale.To > _scene.From);

    private void DrawBar(Holding held, double y)
    {
        var (left, right) = Extent(held.From, held.To);
        _canvas.Rectangle(new(left, y - HalfBar, right - left, 2 * HalfBar), held.Hue.Fill, held.Hue.Line);
        foreach (var stale in StripesOf(held))
        {
            var (from, to) = Extent(stale.From, stale.To);
            _canvas.Stripes(new(from, y - HalfBar + 2, to - from, (2 * HalfBar) - 4), held.Hue.Stripe);
        }
    }

    private void LabelBar(Holding held)
    {
        var (left, right) = Extent(held.From, held.To);
        var end = Write(left, right, held.Label, held.Text is null ? Font.Small : Font.Value);
        if (end is null)
            AddBeside(new Chip(held.Label, held.Hue), held.Node, held.From, left);
        foreach (var stale in StripesOf(held))
            Write(Math.Max(_axis.X(stale.From), end ?? left), _axis.X(stale.To), "out of date", Font.Small);

        // The text gets a ground of its own, so that neither stripes nor arrows run through it.
        double? Write(double x, double limit, string text, Font font)
        {
            var (y, width) = (Y(held.Node), font.WidthOf(text));
            if (x + width + (2 * TimeAxis.Padding) > limit)
                return null;
            _canvas.Rectangle(new(x + TimeAxis.Padding - 3, y - 8, width + 6, 16), held.Hue.Fill);
            _canvas.Text(new(x + TimeAxis.Padding, y), text, font);
            return x + width + TimeAxis.Padding;
        }
    }

    private void DrawFault(FaultSpan span)
    {
        var (fault, left) = (span.Fault, _axis.X(span.Begin));
        var right = Math.Max(left + 4, _axis.X(span.End ?? TimeSpan.MaxValue));
        var chip = new Chip(Words.Label(fault), Hue.Fault, NumberOf(span)) { Subject = span };
        if (!Barriers.IsBetweenNodes(fault))
        {
            if (!_scene.Lines.Contains(fault.Nodes[0]))
                return;
            var y = Y(fault.Nodes[0]) + HalfHeight(fault.Nodes[0]) + 1;
            var isOutage = fault.Kind is FaultKind.Crash or FaultKind.Pause;
            _canvas.Line(new(left, y), new(right, y), Hue.Fault.Line, isOutage ? 4 : 2, isDashed: !isOutage);
            AddBeside(chip, fault.Nodes[0], span.Begin, left);
            return;
        }

        // A barrier runs across every arrow, so it has to say if it only stops some of them.
        var isPartial = Barriers.IsPartial(fault, _scene.Trace.Nodes) || _scene.Hops.Exists(hop => Crosses(hop, span));
        chip = isPartial ? chip with { Text = Words.PartialLabel(fault) } : chip;
        foreach (var y in BarriersOf(span))
        {
            _canvas.Barrier(left, right, y, isPartial);
            if (isPartial && y != BarriersOf(span).First())
                continue;
            var centers = Enumerable.Range(0, 40).Select(step => new Spot(left + (chip.Width / 2) + (step * 20), y))
                .TakeWhile((center, step) => step == 0 || center.X < right)
                .Append(new Spot(left - (chip.Width / 2), y));
            _wanted.Add(new(chip with { Owner = $"at {Words.Time(span.Begin)}" }, centers));
            chip = chip with { Number = 0 };
        }
    }

    private IEnumerable<double> BarriersOf(FaultSpan span) =>
        Barriers.RowsBelow(span.Fault, _scene.Lines, _scene.Trace.Nodes).Select(row => Y(row) - (RowHeight / 2));

    private bool Crosses(Hop hop, FaultSpan span) => hop.Flight.Arrived && hop.Sent > span.From && hop.Ended < span.To
        && BarriersOf(span).Any(y => (y - Y(hop.Message.From)) * (Y(hop.Message.To) - y) > 0);

    // A bracket goes above its line, or below the last line. Periods that overlap alternate between the sides.
    private void DrawPeriod(LifelinePeriod period, IEnumerable<LifelinePeriod> earlier)
    {
        var overlaps = earlier.Count(other => other.Line == period.Line && other.To > period.From);
        var isLastLine = period.Line == _scene.Lines[^1];
        var side = isLastLine == (overlaps % 2 == 0) ? 1 : -1;
        var y = Y(period.Line) + (side * (HalfHeight(period.Line) + 16));
        var (left, right) = (_axis.X(period.From), _axis.X(period.To));
        _canvas.Line(new(left, y), new(right, y), Ink.Text, 2);
        foreach (var end in ((TimeSpan[])[period.From, period.To]).Where(end => end >= _scene.From && end <= _scene.To))
            _canvas.Line(new(_axis.X(end), y), new(_axis.X(end), y - (side * 16)), Ink.Text, 2);
        var chip = new Chip(Words.Text(period.Label), Hue.Neutral) { StaysClose = true };
        double[] centers = [(left + right) / 2, right + (chip.Width / 2) + 9, left - (chip.Width / 2) - 9];
        var owner = $"{Words.Name(period.Line)} from {Words.Time(period.From)}";
        _wanted.Add(new(chip with { Owner = owner }, centers.Select(x => new Spot(x, y))));
    }

    private void DrawHop(Hop hop)
    {
        var (from, to) = PathOf(hop);
        var (number, isLost) = (NumberOf(hop), hop.IsLost && _scene.Ends(hop));
        var (ink, thickness) = hop switch
        {
            { IsRoutine: true } => (Ink.Faint, 1),
            _ when number > 0 => (hop.Hue.Line, 2.8),
            _ => (hop.Hue == Hue.Neutral ? Ink.Quiet : hop.Hue.Line, 1.3),
        };
        if (_scene.Ends(hop) && !isLost)
            _canvas.Arrow(from, to, ink, thickness);
        else
            _canvas.Line(from, to, ink, thickness, isDashed: !isLost);
        if (isLost)
            _canvas.Cross(to, hop.IsRoutine ? 3 : 7, hop.IsRoutine ? ink : Hue.Fault.Line, thickness);
        if (hop.IsRoutine)
            return;
        if (isLost || number > 0)
            _labels.Avoid(new(to.X - 6, to.Y - 6, 12, 12));
        _labels.Arrows.Add((from, to));
        if (number == 0 && _scene.IsRepeat(hop))
            return;
        var hue = hop.IsHarm ? Hue.Fault : number > 0 ? hop.Hue : null;
        var owner = $"{Words.Name(hop.Message.From)} to {Words.Name(hop.Message.To)} at {Words.Time(hop.Sent)}";
        var chip = new Chip(hop.Label, hue, number) { Owner = owner, Subject = hop };
        // Callouts are numbered in order of arrival, so their labels go near that end.
        _wanted.Add(new(chip, number > 0 ? Along(to, from, chip.Width) : Along(from, to, chip.Width)));
    }

    // A message that doesn't arrive stops at the partition that dropped it, or else just short of its receiver.
    private (Spot From, Spot To) PathOf(Hop hop)
    {
        var (sender, receiver) = (hop.Message.From, hop.Message.To);
        var direction = Math.Sign(Y(receiver) - Y(sender));
        var from = new Spot(_axis.X(hop.Sent), Y(sender) + (direction * HalfHeight(sender)));
        var to = new Spot(_axis.X(hop.Ended), Y(receiver) - (direction * HalfHeight(receiver)));
        if (_scene.Ends(hop) && !hop.IsLost)
            return (from, to);
        var barrier = _scene.Faults.Where(span => span.From <= hop.Ended && hop.Sent <= span.To).SelectMany(BarriersOf)
            .Where(y => hop.Flight.Dropped?.Reason is Networking.DropReason.Cut && (y - from.Y) * (to.Y - y) > 0)
            .DefaultIfEmpty(to.Y - (direction * 12)).MinBy(y => Math.Abs(y - from.Y));
        return (from, new(Math.Min(Math.Max(to.X, from.X + 28), _axis.Right - 8), barrier));
    }

    // The arrow passes through each of these places, so that the label can't be taken for another arrow's.
    private static IEnumerable<Spot> Along(Spot from, Spot to, double width)
    {
        var height = Math.Abs(to.Y - from.Y);
        var last = (int)Math.Floor((height - 30) / 6);
        foreach (var shift in (double[])[0, (width / 2) - 8, 8 - (width / 2)])
        {
            // The best place is three steps from the start, and the next best are on either side of it.
            for (var tried = 0; tried <= 2 * Math.Max(4, last); tried++)
            {
                var step = 3 + (tried % 2 == 0 ? -tried / 2 : (tried + 1) / 2);
                var spot = from.Toward(to, (13.0 + (step * 6)) / height);
                if (step >= 0 && step <= last)
                    yield return spot with { X = spot.X + shift };
            }
        }
    }

    private void AddRemark(Remark remark)
    {
        var hue = remark.Why is { IsHarm: true } ? Hue.Fault : Hue.Neutral;
        var chip = new Chip(remark.Text, hue, NumberOf(remark)) { Subject = remark };
        AddBeside(chip, remark.Line, remark.At, _axis.X(remark.At) + 9);
    }

    // On the line if it's a plain one, and otherwise just above or below it.
    private void AddBeside(Chip chip, string line, TimeSpan at, double x)
    {
        var offset = HalfBar + (Chip.Height / 2) + 3;
        List<Spot> centers = [];
        foreach (var dx in (double[])[chip.Width / 2, 0, -chip.Width / 2, chip.Width, -chip.Width])
            centers.AddRange([new(x + dx, Y(line)), new(x + dx, Y(line) + offset), new(x + dx, Y(line) - offset)]);
        _wanted.Add(new(chip with { Owner = $"{Words.Name(line)} at {Words.Time(at)}", StaysClose = true }, centers));
    }

    private double DrawAxis(double y)
    {
        _canvas.Arrow(new(_axis.Left, y), new(_axis.Right, y), Ink.Faint, 1);
        var isShort = _scene.To.TotalSeconds < 10;
        _canvas.Text(new(Canvas.Margin, y), isShort ? "time in ms" : "time", Font.Small, Ink.Quiet);
        if (!_axis.IsToScale)
            _canvas.Text(new(Canvas.Margin, y + 16), NotToScale, Font.Small, Ink.Quiet);
        var (free, previous) = (_axis.Left - 4, "");
        foreach (var time in _axis.Ticks)
        {
            var (x, text) = (_axis.X(time), isShort ? Words.Milliseconds(time) : Words.Time(time));
            var half = Font.Small.WidthOf(text) / 2;
            if (x - half < free || x + half > _axis.Right || text == previous)
                continue;
            _canvas.Line(new(x, y - 4), new(x, y + 4), Ink.Faint);
            _canvas.CenteredText(new(x, y + 16), text, Font.Small, Ink.Quiet);
            (free, previous) = (x + half + 8, text);
        }

        return y + 24;
    }

    private double DrawCallouts(double top)
    {
        var (bottom, width) = (top, (_canvas.Width - (2 * Canvas.Margin)) / 2);
        foreach (var (index, callout) in _callouts.Index())
        {
            top = index % 2 == 0 && index > 0 ? bottom + 8 : top;
            var left = Canvas.Margin + (index % 2 * width);
            var sentence = new NumberedSentence(index + 1, callout.Text, callout.IsHarm);
            bottom = Math.Max(bottom, _canvas.Sentence(new(left, top), width - 16, sentence));
        }

        return bottom;
    }

    private void AddSteps(double bottom)
    {
        foreach (var (subject, at, _, text) in Callouts.All(_scene))
        {
            var (number, arrow) = (NumberOf(subject), subject is Hop hop ? PathOf(hop) : default((Spot, Spot To)?));
            var place = arrow?.To
                ?? new Spot(_axis.X(at), Y((subject as Remark)?.Line ?? ((FaultSpan)subject).Fault.Nodes[0]));
            var sentence = $"{Words.Time(at)}: {(number > 0 ? _callouts[number - 1].Text : text)}";
            var (now, top) = (place.X + 8, _top - 40);
            _canvas.Markers.AddStep(new(sentence, _labels.Of(subject) ?? Geometry.Around(place, 20, 20), number)
            {
                Arrow = arrow,
                Later = now < _axis.Right ? [new(now, top, _axis.Right + 2 - now, bottom - top)] : [],
            });
        }
    }

    private sealed record Wanted(Chip Chip, IEnumerable<Spot> Centers);
}
