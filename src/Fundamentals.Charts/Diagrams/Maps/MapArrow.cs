using Fundamentals.Networking;

namespace Fundamentals.Charts.Diagrams;

/// <summary>Measures and draws one message of a map, with its label.</summary>
internal sealed class MapArrow
{
    /// <summary>How much of its path a message covers if it never gets there.</summary>
    private const double Partway = 0.86;

    private const double Padding = 9;
    private const double LabelHeight = 20;
    private const double LineHeight = 14;
    private const double MaxLineWidth = 140;
    private const double MaxCompactWidth = 70;

    private readonly Hue _hue;
    private readonly List<string> _lines;

    /// <summary>What became of it, unless it simply arrived.</summary>
    private readonly string? _fate;

    public MapArrow(Film film, Trip trip, Leg path, bool isCompact)
    {
        Trip = trip;
        IsFaded = trip.Lands is not null && !IsStruck && (Hop.IsLate || film.Waits.IsUnneeded(Hop));
        _hue = HueOf(Hop, film.Scene);
        _lines = Wrap(Hop.Label, isCompact).ConvertAll(line => Font.Value.Fit(line, MaxLineWidth));
        _fate = FindFate(film.Waits) is { } fate ? Font.Small.Fit(fate, MaxLineWidth) : null;
        Path = trip.Lands is null || IsLost ? new(path.From, path.From.Toward(path.To, Partway)) : path;
        Label = MeasureLabel(default, _fate);
    }

    public Trip Trip { get; }

    public Leg Path { get; }

    /// <summary>Gets a value indicating whether it's a response that its caller no longer waited for.</summary>
    public bool IsFaded { get; }

    public Box Label { get; set; }

    /// <summary>Gets or sets how far along its path the label is.</summary>
    public double LabelShare { get; set; }

    /// <summary>Gets or sets where a circle on the label's edge can invite a click.</summary>
    public Spot Handle { get; set; }

    /// <summary>Gets the area of its head or cross.</summary>
    public Box Tip => Geometry.Around(Path.To, 16, 16);

    /// <summary>Gets a value indicating whether it looks different once it has landed.</summary>
    public bool ChangesOnLanding => Trip.Lands is not null && (_fate is not null || Hop.IsHarm);

    private Hop Hop => Trip.Hop;

    private bool IsLost => Trip.Lands is not null && Hop is { IsLost: true, IsLate: false };

    private bool IsStruck => Hop.Incident is not null || Hop.IsHarm || IsLost;

    public void DrawLine(Canvas canvas, bool isFinal)
    {
        var ink = InkOf(isFinal);
        var thickness = isFinal && (IsStruck || Hop.IsEmphasized) ? 2.6 : 1.5;
        if (isFinal && IsLost)
        {
            canvas.Line(Path.From, Path.To, ink, thickness);
            canvas.Cross(Path.To, radius: 6, ink, thickness: 3);
        }
        else
        {
            canvas.Arrow(Path.From, Path.To, ink, thickness, isDashed: Trip.Lands is null);
        }
    }

    public void DrawLabel(Canvas canvas, bool isFinal)
    {
        var isFaded = isFinal && IsFaded;
        var fate = isFinal ? _fate : null;
        var box = MeasureLabel(Label.Middle(), fate);
        canvas.Rectangle(box, isFaded ? Ink.Paper : _hue.Fill, InkOf(isFinal), radius: LabelHeight / 2);
        var middle = new Spot(box.Middle().X, box.Top + (LabelHeight / 2));
        foreach (var line in _lines)
        {
            canvas.CenteredText(middle, line, Font.Value, isFaded ? Ink.Quiet : Ink.Text);
            middle = middle with { Y = middle.Y + LineHeight };
        }

        if (fate is not null)
            canvas.CenteredText(middle, fate, Font.Small, IsStruck ? Hue.Fault.Line : Ink.Quiet);
    }

    private static List<string> Wrap(string label, bool isCompact)
    {
        if (Font.Value.WidthOf(label) <= (isCompact ? MaxCompactWidth : MaxLineWidth))
            return [label];
        var arguments = label.IndexOf('(', StringComparison.Ordinal);
        var isEvenSplit = arguments > label.Length / 3 && arguments < label.Length * 2 / 3;
        return isCompact && isEvenSplit ? [label[..arguments].TrimEnd(), label[arguments..]] : Caption.Split(label, 2);
    }

    // A message that changes nothing still has the color of the value that it names.
    private static Hue HueOf(Hop hop, Scene scene)
    {
        var named = hop.Hue == Hue.Neutral || hop.Hue == Hue.Fault
            ? scene.Lines.SelectMany(scene.Holdings.Of).FirstOrDefault(held => held.Label == hop.Label)
            : null;
        return named?.Hue ?? hop.Hue;
    }

    private Box MeasureLabel(Spot middle, string? fate)
    {
        var width = Math.Max(_lines.Max(Font.Value.WidthOf), Font.Small.WidthOf(fate ?? ""));
        var extraLines = _lines.Count - 1 + (fate is null ? 0 : 1);
        return Geometry.Around(middle, width + (2 * Padding), LabelHeight + (extraLines * LineHeight));
    }

    private Ink InkOf(bool isFinal)
    {
        if (isFinal && IsStruck)
            return Hue.Fault.Line;
        if (isFinal && IsFaded)
            return Ink.Faint;
        return _hue == Hue.Neutral ? Ink.Quiet : _hue.Line;
    }

    private string? FindFate(Waits waits) => Hop switch
    {
        _ when Trip.Lands is null => "on its way",
        { IsLate: true } => "too late",
        { Flight.IsReplaced: true } => "replaced",
        { Flight.Dropped.Reason: DropReason.Cut } => "cut off",
        { IsLost: true } => "lost",
        { Refusal: { } refusal } => refusal,
        { Flight.IsCopy: true } => "duplicate",
        _ => waits.IsUnneeded(Hop) ? "after the decision" : null,
    };
}
