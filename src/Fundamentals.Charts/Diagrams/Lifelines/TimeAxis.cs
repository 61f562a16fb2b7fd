namespace Fundamentals.Charts.Diagrams;

/// <summary>Turns times into x positions, by interpolating between a few times that have a fixed one.</summary>
internal sealed class TimeAxis
{
    private const double Padding = 8;
    private const double MaxWidth = 1120;
    private const double Lead = 16;

    private static readonly double MinSpacing = Proportions.Compact.MinStep;

    private readonly TimeSpan[] _times;
    private readonly double[] _xs;

    private TimeAxis(double left, TimeSpan[] times, double[] xs, double right, bool isToScale) =>
        (Left, _times, _xs, Right, IsToScale) = (left, times, xs, Math.Round(right), isToScale);

    /// <summary>Gets where the lines begin, to the right of their names.</summary>
    public double Left { get; }

    public double Right { get; }

    public bool IsToScale { get; }

    public bool Fits => Right + Canvas.Margin <= MaxWidth;

    /// <summary>Gets the times that deserve a tick mark.</summary>
    public IReadOnlyList<TimeSpan> Ticks => _times;

    public static TimeAxis ToScale(Scene scene)
    {
        var (left, right) = (LeftOf(scene), Canvas.UsualWidth - Canvas.Margin);
        var times = scene.Hops.Where(hop => !hop.IsRoutine).SelectMany(hop => (TimeSpan[])[hop.Sent, hop.Ended]);
        var end = scene.Options.Until > scene.To ? scene.Options.Until : scene.To;
        var during = times.Append(scene.From).Where(time => time >= scene.From && time < scene.To);
        TimeSpan[] ticks = [.. during.Append(scene.To).Append(end).Distinct().Order()];

        // The first values and the first message's label go before the first event.
        var start = left + (5 * Lead);
        var pixelsPerTick = (right - start - (5 * Lead)) / Math.Max(1, (end - scene.From).Ticks);
        double[] xs = [.. ticks.Select(time => start + ((time - scene.From).Ticks * pixelsPerTick))];
        return new TimeAxis(left, ticks, xs, right, isToScale: true);
    }

    /// <summary>
    /// Spaces events evenly, and further apart where a bar, a note or a crowded message needs the room.
    /// </summary>
    public static TimeAxis ByEvents(Scene scene, List<object> crowded)
    {
        var left = LeftOf(scene);
        var needs = Needs(scene).ToList();
        TimeSpan[] times =
        [
            .. scene.Hops.Where(hop => !hop.IsRoutine).SelectMany(hop => (TimeSpan[])[hop.Sent, hop.Ended])
                .Concat(scene.Faults.SelectMany(fault => (TimeSpan[])[fault.From, fault.To]))
                .Concat(scene.Periods.SelectMany(period => (TimeSpan[])[period.From, period.To]))
                .Concat(scene.Remarks.Select(remark => remark.At))
                .Concat(needs.SelectMany(need => (TimeSpan[])[need.From, need.To]))
                .Where(time => time > scene.From && time < scene.To)
                .Append(scene.From).Append(scene.To).Distinct().Order(),
        ];
        needs.AddRange(crowded.Select(subject => RoomFor(subject, scene, times)).OfType<Need>());

        // Any width that is left over goes to the narrowest steps, which evens out the arrows' slopes.
        var ending = Array.ConvertAll(times, time => needs.FindAll(need => need.To == time));
        var xs = new double[times.Length];
        var usual = Canvas.UsualWidth - Canvas.Margin;
        if (scene.Proportions.UsualStep is { } usualStep)
            usual = Math.Clamp(Spread(usualStep), usual, MaxWidth - Canvas.Margin);
        var spacing = scene.Proportions.MinStep;
        for (var step = 64; step >= 1; step /= 2)
            spacing += Spread(spacing + step) <= usual ? step : 0;
        return new TimeAxis(left, times, xs, Math.Max(usual, Spread(spacing)), isToScale: false);

        double Spread(double distance)
        {
            for (var i = 0; i < xs.Length; i++)
                xs[i] = End(ending[i], i == 0 ? left + Lead + distance - MinSpacing : xs[i - 1] + distance);
            return End(needs.FindAll(need => need.To > scene.To), xs[^1] + (2 * Lead) + distance - MinSpacing);
        }

        double End(List<Need> due, double x)
        {
            foreach (var need in due)
                x = Math.Max(
                    x, (need.From < scene.From ? left : xs[Array.BinarySearch(times, need.From)]) + need.Width);
            return x;
        }
    }

    /// <summary>Gets the x of a time. Times outside the scene are at the ends of the lines.</summary>
    public double X(TimeSpan time)
    {
        var index = Array.BinarySearch(_times, time);
        if (index >= 0)
            return _xs[index];
        var next = ~index;
        if (next == 0 || next == _times.Length)
            return next == 0 ? Left : Right;
        return double.Lerp(_xs[next - 1], _xs[next], (time - _times[next - 1]) / (_times[next] - _times[next - 1]));
    }

    private static double LeftOf(Scene scene) => Canvas.Margin + 12 + scene.Lines
        .Select(line => Font.Name.WidthOf(Drawing.NameOf(line, scene)))
        .Append(Font.Small.WidthOf(Drawing.NotToScale)).Max();

    // A label gets its room in a step that no arrow spans, so that no message looks slow.
    private static Need? RoomFor(object subject, Scene scene, TimeSpan[] times)
    {
        var steps = new List<Need>();
        var width = Font.Value.WidthOf((subject as Hop)?.Label ?? ((Holding)subject).Label) + (2 * Padding);
        for (var i = 0; i <= times.Length; i++)
            steps.Add(
                new(i > 0 ? times[i - 1] : TimeSpan.MinValue, i < times.Length ? times[i] : TimeSpan.MaxValue, width));
        if (subject is Hop hop)
            return steps.Find(step => (step.To == hop.Sent || step.From == hop.Ended) && IsIdle(step));
        var held = (Holding)subject;
        var during = steps.FindAll(step => (step.From >= held.From || held.From <= scene.From) && step.To <= held.To);
        return during.Find(IsIdle) ?? (during is [var first, ..] ? first with { Width = 2 * width } : null);

        bool IsIdle(Need step) =>
            !scene.Hops.Exists(other => !other.IsRoutine && other.Sent < step.To && other.Ended > step.From);
    }

    // Each bar needs room for its label, and so does each note, up to its line's next message.
    private static IEnumerable<Need> Needs(Scene scene)
    {
        foreach (var held in scene.Lines.SelectMany(scene.AllBars))
            yield return new(held.From <= scene.From ? TimeSpan.MinValue : held.From, held.To, Width(held.Label));
        foreach (var period in scene.Periods.Where(period => period.To > period.From && period.To > scene.From))
            yield return new(period.From, period.To, Width(Words.Text(period.Label)));

        foreach (var (line, at, _, _) in scene.Remarks.Where(remark => !remark.IsAside))
        {
            var next = scene.Hops.Where(hop => hop.Message.To == line).Select(hop => hop.Ended)
                .Concat(scene.Remarks.Where(remark => remark.Line == line).Select(remark => remark.At))
                .Where(time => time > at).Append(TimeSpan.MaxValue).Min();
            var together = scene.Remarks.Where(remark => remark.Line == line && remark.At == at && !remark.IsBare).Take(2);
            yield return new(at, next, together.Sum(remark => Width(remark.Text)) + Lead);
        }

        static double Width(string text) => Font.Value.WidthOf(text) + (2 * Padding) + 2;
    }

    private sealed record Need(TimeSpan From, TimeSpan To, double Width);
}
