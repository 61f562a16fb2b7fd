using Fundamentals.Networking;

namespace Fundamentals.Charts.Diagrams;

/// <summary>Measures and draws one message of a map, with its label.</summary>
internal sealed class MapArrow
{
    /// <summary>How much of its path a message covers if it never gets there.</summary>
    private const double Partway = 0.86;

    private const double Padding = 9;
    private const double LabelHeight = 20;
    private const double FateHeight = 13;
    private const double MaxLabelWidth = 190;

    private readonly bool _isFaded;
    private readonly Hue _hue;

    public MapArrow(Film film, Trip trip, Leg path)
    {
        Trip = trip;
        _isFaded = trip.Lands is not null && !IsStruck && (Hop.IsLate || film.Waits.IsUnneeded(Hop));
        _hue = HueOf(Hop, film.Scene);
        Text = Font.Value.Fit(Hop.Label, MaxLabelWidth);
        Fate = FindFate(film.Waits) is { } fate ? Font.Small.Fit(fate, MaxLabelWidth) : null;
        Path = trip.Lands is null || IsLost ? new(path.From, path.From.Toward(path.To, Partway)) : path;
        var width = Math.Max(Font.Value.WidthOf(Text), Font.Small.WidthOf(Fate ?? "")) + (2 * Padding);
        Label = new(0, 0, width, LabelHeight + (Fate is null ? 0 : FateHeight));
    }

    public Trip Trip { get; }

    public Leg Path { get; }

    public string Text { get; }

    /// <summary>Gets what became of it, unless it simply arrived.</summary>
    public string? Fate { get; }

    public Box Label { get; set; }

    /// <summary>Gets or sets how far along its path the label is.</summary>
    public double LabelShare { get; set; }

    /// <summary>Gets or sets where a circle on the label's edge can invite a click.</summary>
    public Spot Handle { get; set; }

    /// <summary>Gets the area of its head or cross.</summary>
    public Box Tip => Geometry.Around(Path.To, 16, 16);

    /// <summary>Gets a value indicating whether it looks different once it has landed.</summary>
    public bool ChangesOnLanding => Trip.Lands is not null && (Fate is not null || Hop.IsHarm);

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
        var isFaded = isFinal && _isFaded;
        var box = isFinal ? Label : Geometry.Around(Label.Middle(), Font.Value.WidthOf(Text) + (2 * Padding), LabelHeight);
        canvas.Rectangle(box, isFaded ? Ink.Paper : _hue.Fill, InkOf(isFinal), radius: LabelHeight / 2);
        var middle = new Spot(box.Middle().X, box.Top + (LabelHeight / 2));
        canvas.CenteredText(middle, Text, Font.Value, isFaded ? Ink.Quiet : Ink.Text);
        if (isFinal && Fate is not null)
        {
            var ink = IsStruck ? Hue.Fault.Line : Ink.Quiet;
            canvas.CenteredText(middle with { Y = middle.Y + FateHeight }, Fate, Font.Small, ink);
        }
    }

    // A message that changes nothing still has the color of the value that it names.
    private static Hue HueOf(Hop hop, Scene scene)
    {
        var named = hop.Hue == Hue.Neutral || hop.Hue == Hue.Fault
            ? scene.Lines.SelectMany(scene.Holdings.Of).FirstOrDefault(held => held.Label == hop.Label)
            : null;
        return named?.Hue ?? hop.Hue;
    }

    private Ink InkOf(bool isFinal)
    {
        if (isFinal && IsStruck)
            return Hue.Fault.Line;
        if (isFinal && _isFaded)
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
