namespace Fundamentals.Charts.Diagrams;

/// <summary>Finds room on a map for the arrows' labels, and then for the sentences.</summary>
/// <param name="area">What everything must stay inside.</param>
/// <param name="boxes">The nodes and users.</param>
/// <param name="arrows">The messages.</param>
/// <param name="labelGap">How much more room to leave between two labels.</param>
internal sealed class MapSpace(Box area, IEnumerable<Box> boxes, List<MapArrow> arrows, double labelGap)
{
    /// <summary>The radius of the circle that an attack draws on a label's edge, with its outline.</summary>
    public const double HandleRadius = 8;

    private const double Gap = 2;
    private const int MaxSentenceLines = 3;
    private const double MaxSentenceWidth = 270;

    // From the most to the least natural place along an arrow.
    private static readonly double[] Shares = [0.5, 0.62, 0.38, 0.72, 0.28, 0.82, 0.18];

    // An arrow passes through its label's middle, or else near one end, so that the label leans off its neighbor.
    private static readonly double[] Anchors = [0.5, 0, 1, 0.25, 0.75];

    // How much of a label is above its arrow. Only one that has no room in the middle moves up or down.
    private static readonly double[] Lifts = [0.5, 0.95, 0.05];

    private static readonly double[] SentenceDistances = [8, 26, 50];

    private readonly List<Box> _taken = [.. boxes, .. arrows.Select(arrow => arrow.Tip)];
    private readonly List<Box> _spacedLabels = [];

    /// <summary>Puts a label where it covers the fewest other arrows, or returns false if there is no room.</summary>
    public bool TryPlace(MapArrow arrow) => Array.Exists(Lifts, lift => TryPlace(arrow, lift));

    /// <summary>Puts a sentence beside its subject, or returns null if there is no room near it.</summary>
    public Caption? PlaceSentence(Line line, int number, Box subject)
    {
        var text = line.Callout.Brief ?? line.Callout.Text;
        var captions = Enumerable.Range(1, MaxSentenceLines)
            .Select(count => CaptionOf(line, number, Caption.Split(text, count)))
            .Where(caption => caption.Width <= MaxSentenceWidth)
            .ToList();
        foreach (var distance in SentenceDistances)
        {
            foreach (var caption in captions)
            {
                if (PlaceBeside(caption, subject, distance, mayCoverArrows: false) is { } placed)
                    return placed;
            }
        }

        return null;
    }

    /// <summary>Puts only a sentence's number beside its subject, or returns null if there is no room.</summary>
    public Caption? PlaceNumber(Line line, int number, Box subject)
    {
        var caption = CaptionOf(line, number, []) with { Ground = null };
        var distance = HandleRadius + Gap;
        return PlaceBeside(caption, subject, distance, mayCoverArrows: false)
            ?? PlaceBeside(caption, subject, distance, mayCoverArrows: true)
            ?? PlaceBeside(caption, subject, SentenceDistances[1], mayCoverArrows: true);
    }

    private static Caption CaptionOf(Line line, int number, List<string> lines) =>
        new(line, lines, Font.Body, line.Callout.IsHarm ? Hue.Fault.Line : Ink.Text)
        {
            Number = number,
            Ground = Ink.Card,
        };

    private static Spot NearestIn(Box box, Spot to) =>
        new(Math.Clamp(to.X, box.Left, box.Right), Math.Clamp(to.Y, box.Top, box.Bottom));

    private static IEnumerable<Box> Around(Box subject, double distance, double width, double height)
    {
        var middle = subject.Middle();
        double[] tops = [subject.Top - distance - height, subject.Bottom + distance];
        var centered = middle.X - (width / 2);
        double[] lefts = [centered, subject.Left, subject.Right - width, subject.Right - 20, subject.Left + 20 - width];
        foreach (var left in lefts)
        {
            foreach (var top in tops)
                yield return new(left, top, width, height);
        }

        yield return new(subject.Right + distance, middle.Y - (height / 2), width, height);
        yield return new(subject.Left - distance - width, middle.Y - (height / 2), width, height);
    }

    private bool TryPlace(MapArrow arrow, double lift)
    {
        var fewest = int.MaxValue;
        var best = default(Box);
        var (_, _, width, height) = arrow.Label;
        for (var i = 0; i < Shares.Length * Anchors.Length && fewest > 0; i++)
        {
            var share = Shares[i % Shares.Length];
            var anchor = Anchors[i / Shares.Length];
            var at = arrow.Path.From.Toward(arrow.Path.To, share);
            var label = new Box(at.X - (anchor * width), at.Y - (lift * height), width, height);
            var handle = new Spot(anchor <= 0.5 ? label.Left : label.Right, label.Middle().Y);
            var left = Math.Min(label.Left, handle.X - HandleRadius);
            var footprint = label with { Left = left, Width = width + HandleRadius };
            if (!IsFree(footprint) || _spacedLabels.Exists(footprint.Meets))
                continue;
            var covered = CountArrowsUnder(footprint, except: arrow);
            if (covered >= fewest)
                continue;
            fewest = covered;
            best = footprint;
            arrow.Label = label;
            arrow.LabelShare = share;
            arrow.Handle = handle;
        }

        if (fewest == int.MaxValue)
            return false;
        _taken.Add(best);
        if (labelGap > 0)
            _spacedLabels.Add(best.Grow(Gap + labelGap));
        return true;
    }

    private Caption? PlaceBeside(Caption caption, Box subject, double distance, bool mayCoverArrows)
    {
        foreach (var box in Around(subject, distance, caption.Width, caption.Height))
        {
            if (!IsFree(box) || (!mayCoverArrows && CountArrowsUnder(box.Grow(Gap), except: null) > 0))
                continue;
            var end = NearestIn(subject, box.Middle());
            var leader = new Leg(NearestIn(box, end), end);
            if (_taken.Exists(other => !other.Holds(subject) && leader.Crosses(other)))
                continue;
            _taken.Add(box);
            return caption with { Box = box, Leader = leader, IsLeft = box.Right < subject.Middle().X };
        }

        return null;
    }

    private bool IsFree(Box box)
    {
        if (!area.Holds(box))
            return false;
        var padded = box.Grow(Gap);
        foreach (var other in _taken)
        {
            if (other.Meets(padded))
                return false;
        }

        return true;
    }

    private int CountArrowsUnder(Box box, MapArrow? except)
    {
        var count = 0;
        foreach (var arrow in arrows)
            count += arrow != except && arrow.Path.Crosses(box) ? 1 : 0;
        return count;
    }
}
