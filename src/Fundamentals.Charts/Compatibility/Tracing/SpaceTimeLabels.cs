using Fundamentals.Simulator;

namespace Fundamentals.Charts;

/// <summary>Writes labels where there is room: what stands at events first, then faults, then notes, then messages, those that did not get through before the others.</summary>
internal static class SpaceTimeLabels
{
    // Along its arrow, where a label may stand; the best places first.
    private static readonly double[] Shares = [0.5, 0.38, 0.62, 0.26, 0.74, 0.18, 0.82];

    private const double Gap = 4;

    private const double CrossSize = 12;

    private const int FewMessages = 8;

    // With labels at fewer of the messages than this, it would be hard to tell whose they are; the hover text has to do.
    private const double MinShare = 0.6;

    public static DynamicObj.DynamicObj[] Of(SpaceTimeScene scene, SpaceTimeScale scale, IReadOnlyList<Arrow> arrows, IReadOnlyList<FaultBand> bands, EventStamps stamps, Func<object, string> labelOf)
    {
        var places = new LabelPlaces(scale.Width, scale.PlotHeight);
        for (var i = 0; i < scene.Lines.Count; i++)
            places.AvoidLine(scale.Y(i));
        foreach (var arrow in arrows)
        {
            places.Avoid(scale.X(arrow.X0), scale.Y(arrow.Y0), scale.X(arrow.X1), scale.Y(arrow.Y1));
            if (arrow.Flight.Dropped is not null)
                places.Avoid(new Box(scale.X(arrow.X1) - (CrossSize / 2), scale.Y(arrow.Y1) - (CrossSize / 2), CrossSize, CrossSize));
        }

        var labels = new List<DynamicObj.DynamicObj>();
        foreach (var (happened, text) in stamps.All)
            Place(text, text => AtLine(scale.X(scale.Of(happened.At)), scale.Y(scene.LineOf(happened.Node)), text), Palette.Ink, isBold: true, 0, 1, 2);
        foreach (var span in bands.GroupBy(band => band.Span))
            Place($"{span.Key.Fault}", text => span.SelectMany(band => InBand(band, scale, text)), Palette.FaultText, isBold: true, 0, 1, 2, int.MaxValue);
        foreach (var note in scene.Events.Where(happened => happened.Kind is TraceKind.Note))
            Place(BodyText.Cut($"{note.Detail}"), text => AtLine(scale.X(scale.Of(note.At)), scale.Y(scene.LineOf(note.Node)), text), Palette.Ink, isBold: true, 0);
        var others = labels.Count;
        var withoutRoom = arrows.OrderBy(arrow => arrow.Flight.Dropped is null).Where(arrow => !PlaceBeside(arrow, arrowsBehind: 0)).ToList();

        // In a short story each message counts: rather than none, its label may have another arrow behind it.
        if (arrows.Count <= FewMessages)
            withoutRoom.ForEach(arrow => PlaceBeside(arrow, arrowsBehind: 1));
        return labels.Count - others >= MinShare * arrows.Count ? [.. labels] : [.. labels.Take(others)];

        bool PlaceBeside(Arrow arrow, int arrowsBehind) =>
            Place(labelOf(arrow.Flight.Message.Body), text => BesideArrow(arrow, scale, text), Palette.Ink, isBold: false, arrowsBehind);

        // So many arrows may be behind it as the first number says; where there is no such place, as the next one says.
        bool Place(string text, Func<string, IEnumerable<Box>> candidates, string color, bool isBold, params int[] arrowsBehind)
        {
            if (text.Length == 0)
                return true;
            foreach (var most in arrowsBehind)
            {
                if (places.TakeFirst(candidates(text), most, linesBehind: most == int.MaxValue) is not { } box)
                    continue;
                var label = Draw(text, box, scale, color, isBold);
                labels.Add(most == 0 ? label : label.With(("bgcolor", "rgba(255, 255, 255, 0.7)")));
                return true;
            }

            return false;
        }
    }

    private static IEnumerable<Box> BesideArrow(Arrow arrow, SpaceTimeScale scale, string text)
    {
        var width = SpaceTimeScale.WidthOf(text);
        var falls = arrow.Y1 > arrow.Y0;
        foreach (var share in Shares)
        {
            var x = scale.X(arrow.X0 + ((arrow.X1 - arrow.X0) * share));
            var y = arrow.IsToItself ? scale.Y(arrow.Middle.Y) : scale.Y(arrow.Y0 + ((arrow.Y1 - arrow.Y0) * share));

            // On the side from which the arrow turns away.
            var (right, left) = falls ? (y - SpaceTimeScale.TextHeight, y) : (y, y - SpaceTimeScale.TextHeight);
            yield return new Box(x + Gap, right, width, SpaceTimeScale.TextHeight);
            yield return new Box(x - Gap - width, left, width, SpaceTimeScale.TextHeight);
        }
    }

    private static IEnumerable<Box> AtLine(double x, double y, string text)
    {
        var width = SpaceTimeScale.WidthOf(text);
        double[] heights = [y - SpaceTimeScale.TextHeight - Gap, y + Gap, y - (2 * SpaceTimeScale.TextHeight) - Gap, y + SpaceTimeScale.TextHeight + Gap];
        return heights.SelectMany(top => new[] { x - (width / 2), x, x - width }.Select(left => new Box(left, top, width, SpaceTimeScale.TextHeight)));
    }

    private static IEnumerable<Box> InBand(FaultBand band, SpaceTimeScale scale, string text)
    {
        var width = SpaceTimeScale.WidthOf(text) * 1.06;
        var (left, right) = (scale.X(band.X0), scale.X(band.X1));
        var (top, bottom) = (scale.Y(band.Top), scale.Y(band.Bottom));
        var isNarrow = bottom - top < 3 * SpaceTimeScale.TextHeight;
        double[] heights = isNarrow
            ? [top - SpaceTimeScale.TextHeight, bottom, top - (2 * SpaceTimeScale.TextHeight), bottom + SpaceTimeScale.TextHeight]
            : [.. Enumerable.Range(0, (int)((bottom - top) / SpaceTimeScale.TextHeight)).Select(row => top + 1 + (row * SpaceTimeScale.TextHeight))];

        // Within the band; over the middle of one that is too narrow.
        var room = right - left - width - (2 * Gap);
        double[] lefts = room < 0 ? [(left + right - width) / 2, left, right - width] : [left + Gap, right - width - Gap, .. Enumerable.Range(1, 19).Select(i => left + Gap + (i * room / 20))];
        return heights.SelectMany(y => lefts.Select(x => new Box(x, y, width, SpaceTimeScale.TextHeight)));
    }

    private static DynamicObj.DynamicObj Draw(string text, Box box, SpaceTimeScale scale, string color, bool isBold)
    {
        var literal = PlotlyText.Literal(text);
        return Attributes.Of(
            ("text", isBold ? $"<b>{literal}</b>" : literal),
            ("x", scale.TimeAt(box.Left + (box.Width / 2))),
            ("y", scale.LineAt(box.Top + (box.Height / 2))),
            ("xanchor", "center"),
            ("yanchor", "middle"),
            ("borderpad", 0),
            ("font", Attributes.Of(("size", 11), ("color", color))),
            ("showarrow", false));
    }
}
