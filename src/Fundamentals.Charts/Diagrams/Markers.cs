using System.Globalization;
using System.Security;
using System.Text;

namespace Fundamentals.Charts.Diagrams;

/// <summary>One position of a diagram's stepper.</summary>
/// <param name="Text">What happens.</param>
/// <param name="Mark">What to outline.</param>
/// <param name="Number">The number of its sentence or panel, or 0.</param>
internal sealed record DiagramStep(string Text, Box Mark, int Number = 0)
{
    /// <summary>Gets the arrow to highlight, if there is one.</summary>
    public (Spot From, Spot To)? Arrow { get; init; }

    /// <summary>Gets the areas to dim, because they show what happens later.</summary>
    public IReadOnlyList<Box> Later { get; init; } = [];
}

/// <summary>
/// What a page needs to step through a diagram and to lay it out on a phone. It's stored in the SVG's metadata, which
/// FrontEnd/shared/diagram/markers.ts reads. Notebooks keep it, so the format has a version.
/// </summary>
internal sealed class Markers
{
    private const int Version = 1;

    private readonly StringBuilder _xml = new();

    /// <summary>Adds text that a page may show as its own: a title, key, sentence or note.</summary>
    public void AddText(string kind, string text, int number = 0, bool isHarm = false) =>
        _xml.Append(CultureInfo.InvariantCulture, $"<{kind}{NumberOf(number)}{(isHarm ? " harm=\"\"" : "")}")
            .Append(CultureInfo.InvariantCulture, $" says=\"{SecurityElement.Escape(text)}\"/>\n");

    /// <summary>Adds an area that makes sense alone: a panel, or the whole picture without the text around it.</summary>
    public void AddPart(Box box) => _xml.Append(CultureInfo.InvariantCulture, $"<part box=\"{Of(box)}\"/>\n");

    public void AddStep(DiagramStep step)
    {
        _xml.Append(CultureInfo.InvariantCulture, $"<step{NumberOf(step.Number)} mark=\"{Of(step.Mark)}\"");
        if (step.Arrow is var (from, to))
            _xml.Append(CultureInfo.InvariantCulture, $" arrow=\"{Of(from.X)} {Of(from.Y)} {Of(to.X)} {Of(to.Y)}\"");
        for (var i = 0; i < step.Later.Count; i++)
            _xml.Append(i == 0 ? " later=\"" : ",").Append(Of(step.Later[i])).Append(i == step.Later.Count - 1 ? "\"" : "");
        _xml.Append(CultureInfo.InvariantCulture, $" says=\"{SecurityElement.Escape(step.Text)}\"/>\n");
    }

    public override string ToString() => $"<metadata data-markers=\"{Version}\">\n{_xml}</metadata>";

    private static string NumberOf(int number) => number > 0 ? $" number=\"{number}\"" : "";

    private static string Of(Box box) => $"{Of(box.Left)} {Of(box.Top)} {Of(box.Width)} {Of(box.Height)}";

    // The same as the format "0", which is slow in the browser's interpreter.
    private static string Of(double value) => value is > 0 and < 1e6
        ? ((int)(value + 0.5000000000004)).ToString(CultureInfo.InvariantCulture)
        : value.ToString("0", CultureInfo.InvariantCulture);
}
