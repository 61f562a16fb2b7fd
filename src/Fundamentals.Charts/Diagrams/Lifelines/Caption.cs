namespace Fundamentals.Charts.Diagrams;

/// <summary>Text inside a lifelines diagram: a label, or a sentence with its number.</summary>
/// <param name="Subject">What it's about.</param>
/// <param name="Lines">Its lines, or none if it's only a number.</param>
/// <param name="Font">Its font.</param>
/// <param name="Ink">Its color.</param>
internal sealed record Caption(object Subject, List<string> Lines, Font Font, Ink Ink)
{
    private const double BadgeWidth = Canvas.BadgeSize + 5;

    private readonly double _textWidth = WidthOf(Lines, Font);

    public int Number { get; init; }

    /// <summary>Gets the colors of the box around it, if it has one.</summary>
    public Hue? Frame { get; init; }

    /// <summary>Gets the color behind it, if it's a sentence or lies on stripes or a line.</summary>
    public Ink? Ground { get; init; }

    public Box Box { get; init; }

    /// <summary>Gets a value indicating whether it's left of its subject, so that its number is on the right.</summary>
    public bool IsLeft { get; init; }

    /// <summary>Gets the line to its subject. A label has one only if it isn't right next to that.</summary>
    public Leg? Leader { get; init; }

    /// <summary>Gets how poor its place is, roughly in pixels from the ideal one.</summary>
    public double Cost { get; init; }

    public double Width =>
        Lines.Count == 0 ? Canvas.BadgeSize : _textWidth + (2 * Inset) + (Number > 0 ? BadgeWidth : 0);

    public double Height => Math.Max(Lines.Count * LineHeight, Number > 0 ? Canvas.BadgeSize : Frame is null ? 0 : 18);

    private double LineHeight => Font.Size + 2;

    private double Inset => Frame is null ? 0 : 6;

    /// <summary>Breaks text into at most so many lines of similar length, outside quotes where it can.</summary>
    public static List<string> Split(string text, int count)
    {
        var (best, lowest, isQuoted) = (0, int.MaxValue, false);
        for (var i = 1; i < text.Length && count > 1; i++)
        {
            isQuoted = text[i - 1] == '“' || (isQuoted && text[i - 1] != '”');
            var cost = Math.Abs(i - (text.Length / count)) + (isQuoted ? 8 : 0);
            if (text[i] == ' ' && cost < lowest)
                (best, lowest) = (i, cost);
        }

        return best == 0 ? [text] : [text[..best], .. Split(text[(best + 1)..], count - 1)];
    }

    /// <summary>Draws it some pixels below its box.</summary>
    public void Draw(Canvas canvas, double shift)
    {
        var box = Box with { Top = Box.Top + shift };
        var middle = box.Middle().Y;
        if (Leader is var (start, to))
        {
            (start, to) = (start with { Y = start.Y + shift }, to with { Y = to.Y + shift });

            // A long solid line would look like a message, and a short dotted one like nothing.
            if (Leader.Value.Length < 20)
                canvas.Line(start, to, Ink, 1.6);
            else
                canvas.Dots(start, to, Ink);
        }

        if (Frame is not null)
            canvas.Rectangle(box, Frame.Fill, Frame.Line, radius: 5);
        else if (Ground is not null)
            canvas.Rectangle(box with { Left = box.Left - 3, Width = box.Width + 5 }, Ground);
        if (Number > 0)
        {
            var x = IsLeft ? box.Right - (Canvas.BadgeSize / 2) : box.Left + (Canvas.BadgeSize / 2);
            canvas.Badge(new(x, middle), Number, Ink);
        }

        var inset = Inset + (Number > 0 ? BadgeWidth : 0);
        for (var i = 0; i < Lines.Count; i++)
        {
            var x = IsLeft ? box.Right - inset - Font.WidthOf(Lines[i]) : box.Left + inset;
            canvas.Text(new(x, middle + ((i - ((Lines.Count - 1) / 2.0)) * LineHeight)), Lines[i], Font, Ink);
        }
    }

    private static double WidthOf(List<string> lines, Font font)
    {
        var width = 0.0;
        foreach (var line in lines)
            width = Math.Max(width, font.WidthOf(line));
        return width;
    }
}
