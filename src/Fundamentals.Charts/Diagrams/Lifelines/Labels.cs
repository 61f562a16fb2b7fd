namespace Fundamentals.Charts.Diagrams;

/// <summary>A short text in a box, with the number of its callout if it has one.</summary>
internal sealed record Chip(string Text, Hue? Hue, int Number = 0)
{
    public const double Height = 20;

    /// <summary>Gets what identifies the text in a list, if there's no room for it in the picture.</summary>
    public string Owner { get; init; } = "";

    /// <summary>Gets the event that it labels, if the stepper can stop there.</summary>
    public object? Subject { get; init; }

    /// <summary>Gets a value indicating whether it takes the first free place, even one that covers arrows.</summary>
    public bool StaysClose { get; init; }

    public Font Font => Hue is null ? Font.Small : Font.Value;

    public double BadgeWidth => Number > 0 ? Canvas.BadgeSize + 2 : 0;

    public double Width => BadgeWidth + Font.WidthOf(Text) + (Hue is null ? 6 : 14);
}

/// <summary>Puts each label in the first free place, and keeps a list of those that found none.</summary>
/// <param name="area">The space that labels may use.</param>
internal sealed class Labels(Box area)
{
    private const double Clearance = 2;

    private readonly List<Box> _taken = [];
    private readonly List<(Chip Chip, Box Box)> _placed = [];

    /// <summary>Gets the arrows that labels should cover as little as possible.</summary>
    public List<(Spot From, Spot To)> Arrows { get; } = [];

    public List<Chip> Unplaced { get; } = [];

    /// <summary>Keeps labels away from a shape.</summary>
    public void Avoid(Box box) => _taken.Add(
        new(box.Left - Clearance, box.Top - Clearance, box.Width + (2 * Clearance), box.Height + (2 * Clearance)));

    /// <summary>Places a chip at one of some centers, in order of preference.</summary>
    public void Place(Chip chip, IEnumerable<Spot> centers)
    {
        var width = chip.Width;
        var (best, fewest) = (default(Box), int.MaxValue);
        foreach (var center in centers)
        {
            var box = Geometry.Around(center, width, Chip.Height);
            if (!IsFree(box))
                continue;
            var covered = chip.StaysClose ? 0 : Arrows.Count(arrow => Crosses(arrow, box));
            (best, fewest) = covered < fewest ? (box, covered) : (best, fewest);

            // A message's label always covers its own arrow.
            if (fewest <= 1)
                break;
        }

        if (fewest == int.MaxValue)
        {
            // Its sentence still needs the number.
            if (chip is { Number: > 0, Text: not "" })
                Place(chip with { Text = "", Hue = null }, centers);
            if (chip.Text is not "")
                Unplaced.Add(chip);
            return;
        }

        Avoid(best);
        _placed.Add((chip, best));
    }

    /// <summary>Finds where an event's label went, if there was room for it.</summary>
    public Box? Of(object subject) =>
        _placed.FindIndex(label => ReferenceEquals(label.Chip.Subject, subject)) is >= 0 and var i ? _placed[i].Box : null;

    public void Draw(Canvas canvas)
    {
        foreach (var (chip, box) in _placed)
        {
            var y = box.Top + (box.Height / 2);
            var body = box with { Left = box.Left + chip.BadgeWidth, Width = box.Width - chip.BadgeWidth };
            if (chip.Number > 0)
                canvas.Badge(new(box.Left + (Canvas.BadgeSize / 2), y), chip.Number);
            if (chip.Text is "")
                continue;
            canvas.Rectangle(body, chip.Hue?.Fill ?? Ink.Paper, chip.Hue?.Line, radius: 6);
            var ink = chip.Hue is null ? Ink.Quiet : chip.Hue == Hue.Fault ? Hue.Fault.Line : Ink.Text;
            canvas.CenteredText(new(body.Left + (body.Width / 2), y), chip.Text, chip.Font, ink);
        }
    }

    // Arrows always run up or down, so it's enough to compare the x range that one covers at the box's height.
    private static bool Crosses((Spot From, Spot To) arrow, Box box)
    {
        var (from, to) = arrow.From.Y < arrow.To.Y ? arrow : (arrow.To, arrow.From);
        if (to.Y < box.Top || from.Y > box.Bottom)
            return false;
        var (top, bottom) = (XAt(box.Top), XAt(box.Bottom));
        return Math.Max(top, bottom) >= box.Left && Math.Min(top, bottom) <= box.Right;

        double XAt(double y) => from.Toward(to, Math.Clamp((y - from.Y) / (to.Y - from.Y), 0, 1)).X;
    }

    private bool IsFree(Box box) =>
        box.Left >= area.Left && box.Right <= area.Right && box.Top >= area.Top && box.Bottom <= area.Bottom
        && !_taken.Exists(box.Meets);
}
