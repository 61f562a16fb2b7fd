using Fundamentals.Faults;

namespace Fundamentals.Charts.Diagrams;

/// <summary>Draws a run as boxes and arrows. What its earlier beats show is in the image too, hidden.</summary>
internal sealed class MapDrawing
{
    /// <summary>Below a title and a verdict. A map without one starts here too, so that it holds still.</summary>
    private const double UsualTop = 62;

    private const double HomeMargin = 5;
    private const double ZoneMargin = 9;
    private const double HomeRadius = 18;
    private const double ZoneRadius = 16;

    private readonly Canvas _canvas;
    private readonly MapLayout _layout;
    private readonly Film _film;

    private MapDrawing(Canvas canvas, MapLayout layout)
    {
        _canvas = canvas;
        _layout = layout;
        _film = layout.Film;
    }

    private int Last => _film.Beats.Count - 1;

    /// <summary>Draws a scene, or returns null if a map wouldn't show it clearly.</summary>
    public static Diagram? Draw(Scene scene, List<Callout> told, string title, Explanation? verdict)
    {
        var canvas = new Canvas(Canvas.UsualWidth);
        var top = Math.Max(UsualTop, canvas.Heading(title, howToRead: "", verdict));
        return MapLayout.Of(scene, told, top) is { } layout ? new MapDrawing(canvas, layout).Draw(told) : null;
    }

    private Diagram Draw(List<Callout> told)
    {
        var bottom = DrawFilm();
        if (_layout.Narrow is { } narrow)
            _canvas.ForPhones(() => new MapDrawing(_canvas, narrow).DrawFilm());
        foreach (var (at, text) in _film.Beats)
            _canvas.Markers.AddText("beat", $"{Words.Time(at)}: {(text is "" ? "The run begins." : text)}");
        _canvas.EndPicture(bottom);
        var y = DrawSentences(bottom - 2);
        if (SceneText.Untold(_film.Scene, told) is { } untold)
            y = _canvas.Note(y - 4, untold, isHarm: true);
        var diagram = _canvas.ToDiagram(y - 14, [Describe()]);
        diagram.MapLayout = _layout;
        return diagram;
    }

    /// <summary>Draws the part that plays, and returns the y below it.</summary>
    private double DrawFilm()
    {
        var area = _layout.Area;
        var omissions = ListOmissions().ToList();
        if (!_layout.IsNarrow && omissions.Count > 1)
            omissions = [string.Join(' ', omissions)];
        var bottom = area.Bottom + 20 + (Math.Max(0, omissions.Count - 1) * Font.Small.LineHeight);
        _canvas.BeginFilm(area with { Height = bottom - area.Top });
        DrawHomes();
        foreach (var span in _film.Scene.Faults)
            DrawPartition(span);
        _layout.Arrows.ForEach(DrawLine);
        _layout.Actors.ForEach(DrawActor);
        _layout.Arrows.ForEach(DrawLabel);
        foreach (var caption in _layout.Captions)
            Cue(((Line)caption.Subject).Beat, Last + 1, () => caption.Draw(_canvas, shift: 0));
        DrawFooter(omissions);
        _canvas.EndFilm();
        return bottom;
    }

    /// <summary>Draws what is visible from one beat until just before another.</summary>
    private void Cue(int from, int until, Action draw, Motion? motion = null) =>
        _canvas.Cue(from, until <= Last ? until : null, motion, draw);

    private void DrawHomes()
    {
        foreach (var city in _film.Scene.Trace.Whole.Homes.GroupBy(home => home.Value, home => home.Key))
        {
            var residents = city.Append(city.Key).Intersect(_film.Scene.Lines).ToList();
            if (residents.Count > 1 && _layout.ZoneOf(residents, HomeMargin) is { } zone)
                _canvas.Rectangle(zone, Ink.Card, radius: HomeRadius);
        }
    }

    // A partition that some nodes bridge has no sides to enclose, so only its boxes name it.
    private void DrawPartition(FaultSpan span)
    {
        var trace = _film.Scene.Trace.Whole;
        var hasTwoSides = span.Fault.Kind is FaultKind.Partition or FaultKind.Isolate
            && !Barriers.IsPartial(span.Fault, trace.Nodes);
        var beats = Enumerable.Range(0, Last + 1).Where(beat => _film.IsActive(span, beat)).ToList();
        var victims = ActorState.VictimsOf(span.Fault);
        var side = victims.Concat(trace.Homes.Keys.Where(user => victims.Contains(trace.Homes[user])));
        if (!hasTwoSides || beats is [] || _layout.ZoneOf([.. side], ZoneMargin) is not { } zone)
            return;
        var (line, fill, _) = Hue.Fault;
        Cue(beats[0], beats[^1] + 1, () => _canvas.Rectangle(zone, fill, line, ZoneRadius, isDashed: true));
    }

    private void DrawActor(ActorBox actor)
    {
        foreach (var (index, (beat, state)) in actor.States.Index())
        {
            var until = index + 1 < actor.States.Count ? actor.States[index + 1].Beat : Last + 1;
            Cue(beat, until, () => actor.Draw(_canvas, state));
        }
    }

    private void DrawLine(MapArrow arrow)
    {
        var growth = new Motion(MotionKind.Grow, arrow.Path.From, arrow.Trip.Lands ?? Last);
        DrawTrip(arrow, growth, isFinal => arrow.DrawLine(_canvas, isFinal));
    }

    // A label rides on its arrow's head until it has reached its place.
    private void DrawLabel(MapArrow arrow)
    {
        var path = arrow.Path;
        var place = path.From.Toward(path.To, arrow.LabelShare);
        var arrival = double.Lerp(arrow.Trip.Leaves, arrow.Trip.Lands ?? Last, arrow.LabelShare);
        var ride = new Motion(MotionKind.Slide, new(path.From.X - place.X, path.From.Y - place.Y), arrival);
        DrawTrip(arrow, ride, isFinal => arrow.DrawLabel(_canvas, isFinal));
    }

    private void DrawTrip(MapArrow arrow, Motion motion, Action<bool> draw)
    {
        var (_, leaves, lands) = arrow.Trip;
        if (arrow.ChangesOnLanding)
        {
            Cue(leaves, lands!.Value, () => draw(false), motion);
            Cue(lands.Value, Last + 1, () => draw(true));
        }
        else
        {
            Cue(leaves, Last + 1, () => draw(true), motion);
        }
    }

    private void DrawFooter(List<string> omissions)
    {
        var clock = new Spot(_layout.Area.Left + 10, _layout.Area.Bottom + 10);
        foreach (var (index, beat) in _film.Beats.Index())
            Cue(index, index + 1, () => _canvas.Text(clock, $"At {Words.Time(beat.At)}", Font.Value));
        foreach (var (index, line) in omissions.Index())
        {
            var left = _layout.Area.Right - 10 - Font.Small.WidthOf(line);
            _canvas.Text(new(left, clock.Y + (index * Font.Small.LineHeight)), line, Font.Small, Ink.Quiet);
        }
    }

    private IEnumerable<string> ListOmissions()
    {
        if (_film.Scene.Hops.Exists(hop => hop.IsRoutine && hop.Sent <= _film.End))
            yield return "Routine messages are left out.";
        if (_film.EndsEarly)
            yield return "The timeline shows what happens next.";
    }

    private double DrawSentences(double y)
    {
        foreach (var caption in _layout.Captions)
        {
            var line = (Line)caption.Subject;
            var sentence = new NumberedSentence(caption.Number, line.Callout.Text, line.Callout.IsHarm);
            if (caption.Lines is [])
                y = _canvas.Sentence(new(Canvas.Margin, y + 5), _canvas.Width - (2 * Canvas.Margin), sentence);
            else
                _canvas.Markers.AddText("sentence", sentence.Text, sentence.Number, sentence.IsFault);
            _canvas.Markers.AddStep(new(sentence.Text, _layout.SubjectOf(line)!.Value, sentence.Number));
        }

        return y;
    }

    private string Describe()
    {
        var actors = _layout.Actors.Select(actor => (actor.Name, State: $"{actor.States[^1].State}"))
            .Where(actor => actor.State is not "")
            .Select(actor => $" {Words.Name(actor.Name)}: {actor.State}.");
        return $"Map at {Words.Time(_film.End)}.{string.Concat(actors)}";
    }
}
