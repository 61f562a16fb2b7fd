using System.Globalization;
using System.Runtime.CompilerServices;
using System.Security;
using System.Text;

namespace Fundamentals.Charts.Diagrams;

/// <summary>A position in pixels, from the top left.</summary>
internal readonly record struct Spot(double X, double Y)
{
    public Spot Toward(Spot other, double fraction) =>
        new(X + ((other.X - X) * fraction), Y + ((other.Y - Y) * fraction));
}

/// <summary>Writes the shapes that all diagrams share as SVG. Later shapes cover earlier ones.</summary>
/// <param name="width">The image's width in pixels.</param>
internal sealed class Canvas(double width)
{
    public const double Margin = 20;
    public const double BadgeSize = 20;

    /// <summary>The width that fits the book's column.</summary>
    public const double UsualWidth = 840;

    private const int MaxTitleLength = 200;
    private const int FrameMs = 200;

    /// <summary>The room for a sentence's number.</summary>
    private const double Indent = 28;

    private static readonly CultureInfo Invariant = CultureInfo.InvariantCulture;

    private readonly StringBuilder _shapes = new();
    private readonly Dictionary<string, Ink> _fills = new(StringComparer.Ordinal);
    private readonly Dictionary<string, Ink> _strokes = new(StringComparer.Ordinal);
    private readonly Dictionary<int, StrongBox<Box>> _badges = [];
    private string _title = "";
    private double _pictureTop;
    private double? _pictureBottom;
    private bool _hasPanels;

    public double Width => width;

    public Markers Markers { get; } = new();

    /// <summary>Measures what <see cref="Sentence"/> draws.</summary>
    public static double HeightOf(NumberedSentence sentence, double maxWidth) =>
        Font.Body.Wrap(sentence.Text, maxWidth - Indent).Count * Font.Body.LineHeight;

    /// <summary>Draws the title and a line on how to read the diagram, and returns the y below them.</summary>
    public double Heading(string title, string howToRead)
    {
        Markers.AddText("heading", _title = Font.Clean(title, MaxTitleLength));
        if (howToRead.Length > 0)
            Markers.AddText("key", howToRead);
        var y = Paragraph(new(Margin, Margin), width - (2 * Margin), _title, Font.Title);
        return _pictureTop = Paragraph(new(Margin, y + 2), width - (2 * Margin), howToRead, Font.Body, Ink.Quiet);
    }

    /// <summary>Draws the title with a verdict under it, and a small key to the right of either if it fits.</summary>
    public double Heading(string title, string howToRead, Explanation? verdict)
    {
        var (room, keyWidth) = (width - (2 * Margin), Font.Small.WidthOf(howToRead));
        var (y, keyTop) = (14.0, 0.0);
        Write("heading", _title = Font.Clean(title, MaxTitleLength), Font.Title, Ink.Text);
        if (verdict is { IsHarm: true })
            Write("verdict", verdict.Text, Font.Verdict, Hue.Fault.Line);
        else if (verdict is not null)
            Write("key", verdict.Text, Font.Body, Ink.Quiet);
        if (verdict?.Caveat is { } caveat)
            Write("key", caveat, Font.Body, Ink.Quiet);
        Markers.AddText("key", howToRead);
        var corner = keyTop > 0 ? new Spot(width - Margin - keyWidth, keyTop) : new(Margin, y);
        return _pictureTop = Math.Max(y, Paragraph(corner, room, howToRead, Font.Small, Ink.Quiet));

        void Write(string kind, string text, Font font, Ink ink)
        {
            Markers.AddText(kind, text, isHarm: ink == Hue.Fault.Line);
            y = Paragraph(new(Margin, y), room, text, font, ink) + 1;
            keyTop = font.WidthOf(text) + 30 + keyWidth <= room ? y - 19 : keyTop;
        }
    }

    /// <summary>Marks an area that a phone shows on its own, below the one before.</summary>
    public void Panel(Box box)
    {
        _hasPanels = true;
        Markers.AddPart(box.Grow(2));
    }

    /// <summary>Marks where the picture ends and the text below it begins, unless that's known already.</summary>
    public void EndPicture(double y) => _pictureBottom ??= y;

    /// <summary>Draws a numbered sentence below the picture, and returns the y below it.</summary>
    public double Sentence(Spot corner, double maxWidth, NumberedSentence sentence)
    {
        var (number, text, isFault) = sentence;
        Markers.AddText("sentence", text, number, isFault);
        Badge(new(corner.X + (BadgeSize / 2), corner.Y + 9), number);
        var ink = isFault ? Hue.Fault.Line : null;
        return Paragraph(corner with { X = corner.X + Indent }, maxWidth - Indent, text, Font.Body, ink);
    }

    /// <summary>Draws a verdict, in bold, or a remark below the picture, and returns the y below it.</summary>
    public double Note(double y, string text, bool isVerdict = false, bool isHarm = false)
    {
        EndPicture(y + 4);
        Markers.AddText(isVerdict ? "verdict" : "note", text, isHarm: isHarm);
        var (font, ink) = isVerdict ? (Font.Name, Ink.Text) : (Font.Small, Ink.Quiet);
        return Paragraph(new(Margin, y + 8), width - (2 * Margin), text, font, isHarm ? Hue.Fault.Line : ink);
    }

    /// <summary>Finds where a number was first drawn.</summary>
    public Box BadgeOf(int number) => _badges[number].Value;

    /// <summary>Draws wrapped text from its top left corner, and returns the y below it.</summary>
    public double Paragraph(Spot corner, double maxWidth, string text, Font font, Ink? ink = null)
    {
        var y = corner.Y;
        foreach (var line in font.Wrap(text, maxWidth))
        {
            Text(new(corner.X, y + (font.LineHeight / 2)), line, font, ink);
            y += font.LineHeight;
        }

        return y;
    }

    /// <summary>Draws one line of text from the middle of its left edge.</summary>
    public void Text(Spot left, string text, Font font, Ink? ink = null)
    {
        _shapes.Append(Invariant, $"<text x=\"{Px(left.X)}\" y=\"{Px(left.Y + (font.Size * 0.35))}\"");
        _shapes.Append(Invariant, $" font-size=\"{font.Size}\"");
        _shapes.Append(Invariant, $"{(font.IsBold ? " font-weight=\"700\"" : "")} {Fill(ink ?? Ink.Text)}");
        // textLength holds the text to its measured width, also on a machine that substitutes a wider font.
        _shapes.Append(Invariant, $" textLength=\"{(int)font.WidthOf(text)}\" lengthAdjust=\"spacingAndGlyphs\">");
        _shapes.Append(Invariant, $"{SecurityElement.Escape(text)}</text>\n");
    }

    public void CenteredText(Spot center, string text, Font font, Ink? ink = null) =>
        Text(center with { X = center.X - (font.WidthOf(text) / 2) }, text, font, ink);

    /// <summary>Draws a value in its colors, with stripes around its text if it's out of date.</summary>
    public void Value(Box box, string text, Hue hue, bool isStale = false, Ink? ink = null)
    {
        text = Font.Value.Fit(text, box.Width - 4);
        Rectangle(box, hue.Fill, hue.Line);
        if (isStale)
        {
            Stripes(box.Grow(-2), hue.Stripe);
            Rectangle(Geometry.Around(box.Middle(), Math.Min(box.Width - 2, Font.Value.WidthOf(text) + 6), 16), hue.Fill);
        }

        CenteredText(box.Middle(), text, Font.Value, ink);
    }

    public void Rectangle(Box box, Ink fill, Ink? line = null, double radius = 4, bool isDashed = false)
    {
        _shapes.Append(Invariant, $"<rect x=\"{Px(box.Left)}\" y=\"{Px(box.Top)}\"");
        _shapes.Append(Invariant, $" width=\"{Px(box.Width)}\" height=\"{Px(box.Height)}\"");
        _shapes.Append(Invariant, $" rx=\"{Exact(radius)}\" {Fill(fill)}{(line is null ? "" : Stroke(line, 1.2, isDashed))}/>\n");
    }

    public void Outline(Box box, Ink ink, double radius) => _shapes
        .Append(Invariant, $"<rect x=\"{Px(box.Left)}\" y=\"{Px(box.Top)}\" width=\"{Px(box.Width)}\"")
        .Append(Invariant, $" height=\"{Px(box.Height)}\" rx=\"{Exact(radius)}\"")
        .Append(Invariant, $" fill=\"none\"{Stroke(ink, 2.5, false)}/>\n");

    public void Line(Spot from, Spot to, Ink ink, double thickness = 1, bool isDashed = false) => _shapes.Append(
        Invariant,
        $"<path d=\"M{Px(from.X)} {Px(from.Y)}L{Px(to.X)} {Px(to.Y)}\"{Stroke(ink, thickness, isDashed)}/>\n");

    /// <summary>Draws a dotted line, which ties a text to its subject and can't be taken for a message.</summary>
    public void Dots(Spot from, Spot to, Ink ink) => _shapes
        .Append(Invariant, $"<path d=\"M{Px(from.X)} {Px(from.Y)}L{Px(to.X)} {Px(to.Y)}\"")
        .Append(Stroke(ink, 1.4, isDashed: false)).Append(" stroke-dasharray=\"1.4 2.6\"/>\n");

    /// <summary>Fills a path, or draws it as a line if it has a thickness.</summary>
    public void Path(string data, Ink ink, double thickness = 0) =>
        _shapes.Append(Invariant, $"<path d=\"{data}\" {Paint(ink, thickness)}/>\n");

    /// <summary>
    /// Plays layers over the picture once, if the reader allows motion. FrontEnd/shared/diagram/markers.ts reads them,
    /// their captions and the index of the still picture's frame, to play them under the reader's control instead.
    /// </summary>
    public void Animate(IReadOnlyList<Layer> layers, IReadOnlyList<string> captions, int still)
    {
        foreach (var caption in captions)
            Markers.AddText("frame", caption);
        var duration = $"dur=\"{captions.Count * FrameMs}ms\"";
        _shapes.Append(Invariant, $"<g class=\"motion\" display=\"none\" visibility=\"hidden\" data-still=\"{still}\">\n")
            .Append("<style>@media (prefers-reduced-motion: no-preference) { .fundamentals-diagram .motion { display: inline } }")
            .Append(Invariant, $"</style>\n<set attributeName=\"visibility\" to=\"visible\" {duration}/>\n");
        foreach (var (ink, thickness, frames) in layers)
        {
            _shapes.Append(Invariant, $"<path d=\"{frames[0]}\" {Paint(ink, thickness)} data-dark=\"{ink.Dark}\">");
            if (frames.Count > 1)
            {
                _shapes.Append(Invariant, $"<animate attributeName=\"d\" calcMode=\"discrete\" {duration} values=\"")
                    .AppendJoin(';', frames).Append("\"/>");
            }

            _shapes.Append("</path>\n");
        }

        _shapes.Append("</g>\n");
    }

    /// <summary>Begins the part that FrontEnd/shared/diagram/film.ts copies and plays, on paper of its own.</summary>
    public void BeginFilm(Box area)
    {
        _shapes.Append("<g class=\"film\">\n");
        Rectangle(area, Ink.Paper, radius: 0);
    }

    public void EndFilm() => _shapes.Append("</g>\n");

    /// <summary>Draws a film that the image doesn't show, and that a page shows instead of it on a phone.</summary>
    public void ForPhones(Action draw)
    {
        _shapes.Append("<metadata data-narrow=\"1\">\n");
        draw();
        _shapes.Append("</metadata>");
    }

    /// <summary>Draws shapes that a film shows from some beat on. If they go again, the still hides them.</summary>
    public void Cue(int from, int? until, Motion? motion, Action draw)
    {
        _shapes.Append("<g data-from=\"").Append(Px(from)).Append('"');
        if (until is { } end)
            _shapes.Append(" data-until=\"").Append(Px(end)).Append("\" display=\"none\"");
        if (motion is not null)
        {
            _shapes.Append(motion.Kind is MotionKind.Grow ? " data-grow=\"" : " data-slide=\"")
                .AppendJoin(' ', Whole(motion.From.X), Whole(motion.From.Y), Px(motion.Until)).Append('"');
        }

        _shapes.Append(">\n");
        draw();
        _shapes.Append("</g>\n");
    }

    public void Arrow(Spot from, Spot to, Ink ink, double thickness, bool isDashed = false)
    {
        var length = double.Hypot(to.X - from.X, to.Y - from.Y);
        var back = to.Toward(from, (6 + (2 * thickness)) / length);
        var (dx, dy) = ((back.Y - to.Y) * 0.42, (to.X - back.X) * 0.42);
        Line(from, back, ink, thickness, isDashed);
        _shapes.Append(Invariant, $"<path d=\"M{Px(to.X)} {Px(to.Y)}L{Px(back.X + dx)} {Px(back.Y + dy)}");
        _shapes.Append(Invariant, $"L{Px(back.X - dx)} {Px(back.Y - dy)}z\" {Fill(ink)}/>\n");
    }

    public void Cross(Spot at, double radius, Ink ink, double thickness)
    {
        Line(new(at.X - radius, at.Y - radius), new(at.X + radius, at.Y + radius), ink, thickness);
        Line(new(at.X - radius, at.Y + radius), new(at.X + radius, at.Y - radius), ink, thickness);
    }

    /// <summary>Stripes a box. A pattern would need an ID, which could clash with another diagram's.</summary>
    public void Stripes(Box box, Ink ink)
    {
        var path = new StringBuilder();
        for (var x = 4 - box.Height; x < box.Width - 2; x += 11)
        {
            var (start, end) = (Math.Max(x, 1), Math.Min(x + box.Height, box.Width - 1));
            var (left, bottom) = ((int)(box.Left + start + 0.5), (int)(box.Bottom - start + x + 0.5));
            var run = (int)(end - start + 0.5);
            path.Append(Invariant, $"M{left} {bottom}l{run} {-run}");
        }

        _shapes.Append(Invariant, $"<path d=\"{path}\"{Stroke(ink, 3.5, isDashed: false)}/>\n");
    }

    /// <summary>Draws the number that ties a place in the picture to a sentence.</summary>
    public void Badge(Spot center, int number, Ink? ink = null)
    {
        var box = Geometry.Around(center, BadgeSize, BadgeSize);
        _badges.TryAdd(number, new(box));
        Rectangle(box, ink ?? Ink.Text, radius: BadgeSize / 2);
        CenteredText(center, number.ToString(CultureInfo.InvariantCulture), Font.Value, Ink.Paper);
    }

    /// <summary>Finishes the image at a y. Its text alternative is the title and then some sentences.</summary>
    // Light colors are attributes, so that the image survives a host that removes style sheets.
    public Diagram ToDiagram(double bottom, IEnumerable<string?> sentences)
    {
        var altText = string.Join('\n', sentences.Where(one => one is [_, ..]).Prepend($"{_title.TrimEnd('.')}."));
        var (height, paper) = (Math.Ceiling(bottom + Margin), Fill(Ink.Paper));
        if (!_hasPanels)
            Markers.AddPart(new(4, _pictureTop + 2, width - 8, (_pictureBottom ?? (bottom + 12)) - _pictureTop - 2));
        var darkRules = $"{DarkRules("fill", _fills)} {DarkRules("stroke", _strokes)}";
        var svg = string.Create(CultureInfo.InvariantCulture, $$"""
            <svg xmlns="http://www.w3.org/2000/svg" class="fundamentals-diagram" width="{{width}}" height="{{height}}"
             viewBox="0 0 {{width}} {{height}}" font-family="Arial, Helvetica, 'Liberation Sans', sans-serif"
             role="img" aria-label="{{SecurityElement.Escape(altText)}}">
            <style>@media (prefers-color-scheme: dark) { {{darkRules}} }</style>
            {{Markers}}
            <rect width="{{width}}" height="{{height}}" {{paper}}/>
            {{_shapes}}</svg>
            """);
        return new Diagram(svg.ReplaceLineEndings("\n"), altText);
    }

    // The same as the format "0.#", without the cost of parsing a custom format for every coordinate.
    private static string Px(double value)
    {
        if (value is not (> 0 and < 1e6))
            return value.ToString("0.#", Invariant);
        var (whole, tenths) = Math.DivRem((int)((value * 10) + 0.500000000001), 10);
        return tenths == 0 ? whole.ToString(Invariant) : whole.ToString(Invariant) + "." + tenths.ToString(Invariant);
    }

    private static string Whole(double value) => ((int)value).ToString(Invariant);

    private static string Exact(double value) =>
        Math.Round(value * 10) / 10 == value ? Px(value) : value.ToString(Invariant);

    private static string DarkRules(string property, Dictionary<string, Ink> inks) => string.Join(' ', inks.Values
        .Select(ink => $".fundamentals-diagram [{property}='{ink.Light}'] {{ {property}: {ink.Dark} }}"));

    private string Fill(Ink ink) => $"fill=\"{(_fills[ink.Light] = ink).Light}\"";

    private string Paint(Ink ink, double thickness) =>
        thickness > 0 ? $"fill=\"none\"{Stroke(ink, Math.Round(thickness, 1), isDashed: false)}" : Fill(ink);

    private string Stroke(Ink ink, double thickness, bool isDashed)
    {
        _strokes[ink.Light] = ink;
        var dashes = isDashed ? " stroke-dasharray=\"5 4\"" : "";
        return $" stroke=\"{ink.Light}\" stroke-width=\"{Exact(thickness)}\"{dashes}";
    }
}
