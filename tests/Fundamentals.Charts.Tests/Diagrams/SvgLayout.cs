using System.Globalization;
using System.Xml.Linq;

namespace Fundamentals.Charts.Tests.Diagrams;

/// <summary>Reads a diagram's text and its positions back from the SVG.</summary>
internal sealed class SvgLayout(Diagram diagram)
{
    private readonly XElement _svg = XElement.Parse(diagram.Svg);

    public double Width => (double)_svg.Attribute("width")!;

    public double Height => (double)_svg.Attribute("height")!;

    public IEnumerable<string> ElementNames => _svg.Elements().Where(element => element.Name.LocalName != "metadata")
        .DescendantsAndSelf().Select(element => element.Name.LocalName).Distinct();

    public List<PlacedText> Texts => field ??=
    [
        .. _svg.Elements().Where(element => element.Name.LocalName == "text").Select(text => new PlacedText(
            text.Value,
            (double)text.Attribute("x")!,
            (double)text.Attribute("y")!,
            (double)text.Attribute("textLength")!,
            (double)text.Attribute("font-size")!)),
    ];

    /// <summary>Gets all the text that is drawn, with wrapped lines joined again.</summary>
    public string Prose => string.Join(' ', Texts.Select(text => text.Value));

    public IEnumerable<string> RedSentences => _svg.Descendants()
        .Where(marker => marker.Name.LocalName == "sentence" && marker.Attribute("harm") is not null)
        .Select(marker => marker.Attribute("says")!.Value);

    /// <summary>Gets how many shapes are striped as out of date.</summary>
    public int StripedCount => _svg.Elements().Count(shape => (string?)shape.Attribute("stroke-width") == "3.5");

    /// <summary>Gets the straight lines of some thicknesses.</summary>
    public List<PlacedLine> Lines(params string[] thicknesses) =>
    [
        .. from shape in _svg.Elements()
           where thicknesses.Contains((string?)shape.Attribute("stroke-width"))
           let ends = Array.ConvertAll(
               shape.Attribute("d")!.Value[1..].Split(' ', 'L'),
               text => double.Parse(text, CultureInfo.InvariantCulture))
           select new PlacedLine(ends[0], ends[1], ends[2], ends[3], shape.Attribute("stroke-dasharray") is not null),
    ];

    public PlacedText this[string text] => Texts.First(placed => placed.Value == text);

    public void AssertLegible(string context)
    {
        Assert.True(Width <= 1120 && Height <= 3000, $"{context}: the image is {Width} by {Height}.");
        foreach (var (index, text) in Texts.Index())
        {
            var isInside = text.Left >= 0 && text.Right <= Width && text.Top >= 0 && text.Bottom <= Height;
            Assert.True(isInside && text.Size >= 12, $"{context}: {text} is clipped or too small.");
            var other = Texts.Skip(index + 1).FirstOrDefault(text.Overlaps);
            Assert.True(other is null, $"{context}: {text} overlaps {other}.");
        }
    }
}

internal sealed record PlacedLine(double X1, double Y1, double X2, double Y2, bool IsDashed)
{
    public bool Crosses(PlacedText text) => text.Right > Math.Min(X1, X2) && text.Left < Math.Max(X1, X2)
        && text.Bottom > Math.Min(Y1, Y2) && text.Top < Math.Max(Y1, Y2) && Enumerable.Range(0, 101).Any(percent =>
            (double.Lerp(X1, X2, percent / 100.0), double.Lerp(Y1, Y2, percent / 100.0)) is var (x, y)
            && x > text.Left && x < text.Right && y > text.Top && y < text.Bottom);
}

internal sealed record PlacedText(string Value, double Left, double Baseline, double Width, double Size)
{
    public double Right => Left + Width;

    public double Top => Baseline - (0.8 * Size);

    public double Bottom => Baseline + (0.2 * Size);

    public bool Overlaps(PlacedText other) =>
        Left < other.Right && other.Left < Right && Top < other.Bottom && other.Top < Bottom;
}
