namespace Fundamentals.Charts.Diagrams;

/// <summary>Measures and draws the box of a node or user on a map, in each of its states.</summary>
internal sealed class ActorBox
{
    public const double UsualWidth = 140;

    private const double MinWidth = 104;
    private const double MaxWidth = 200;
    private const double MinHeight = 48;
    private const double Inset = 6;
    private const double NameHeight = 20;
    private const double ValueHeight = 26;
    private const double FooterHeight = 16;

    private static readonly Hue Said = new(Ink.Text, Ink.Text, Ink.Faint);

    private readonly bool _isUser;
    private readonly IReadOnlyList<string> _names;

    public ActorBox(Film film, string name)
    {
        Name = name;
        _isUser = film.IsUser(name);
        _names = film.Scene.Lines;
        for (var beat = 0; beat < film.Beats.Count; beat++)
        {
            var state = ActorState.Of(film, name, beat);
            if (States is [] || States[^1].State != state)
                States.Add((beat, state));
        }

        var width = States.Max(each => WidthOf(each.State));
        var height = States.Max(each => HeightOf(each.State));
        Box = new(0, 0, Math.Clamp(width, MinWidth, MaxWidth), Math.Max(MinHeight, height));
    }

    public string Name { get; }

    /// <summary>Gets each state with the beat at which it begins.</summary>
    public List<(int Beat, ActorState State)> States { get; } = [];

    /// <summary>Gets where it is. Until it has been moved, that's only the size that its text needs.</summary>
    public Box Box { get; private set; }

    /// <summary>Returns a copy in another place.</summary>
    public ActorBox MoveTo(Box box)
    {
        var moved = (ActorBox)MemberwiseClone();
        moved.Box = box;
        return moved;
    }

    public void Draw(Canvas canvas, ActorState state)
    {
        var hue = state.IsStopped ? Hue.Fault : Hue.Neutral;
        canvas.Rectangle(Box, hue.Fill, hue.Line, radius: _isUser ? 16 : 5);
        var room = Box.Width - (2 * Inset);
        var y = Box.Middle().Y - (HeightOf(state) / 2) + Inset;
        canvas.CenteredText(Row(NameHeight).Middle(), Font.Name.FitName(Name, room, _names), Font.Name);
        if (state.Value is { } value)
            canvas.Value(Row(ValueHeight), value.Label, value.Hue, state.IsStale);
        if (state.Variable is { } variable)
            canvas.Value(Row(ValueHeight), variable.Label, variable.Hue);
        if (state.Note is { } note)
            canvas.Value(Row(ValueHeight), note, Said, ink: Ink.Paper);
        if (state.Footer is { } footer)
        {
            var font = FontOf(state);
            var ink = state.Trouble is null ? Ink.Quiet : Hue.Fault.Line;
            canvas.CenteredText(Row(FooterHeight).Middle(), font.Fit(footer, room), font, ink);
        }

        Box Row(double height)
        {
            y += height;
            return new(Box.Left + Inset, y - height + 1, room, height - 2);
        }
    }

    private static Font FontOf(ActorState state) => state.Trouble is null ? Font.Small : Font.Value;

    // A node keeps room for its footer, so that its value holds still when that appears.
    private double HeightOf(ActorState state)
    {
        var values = (state.Value is null ? 0 : 1) + (state.Variable is null ? 0 : 1) + (state.Note is null ? 0 : 1);
        var hasFooter = state.Footer is not null || (!_isUser && values > 0);
        return (2 * Inset) + NameHeight + (values * ValueHeight) + (hasFooter ? FooterHeight : 0);
    }

    private double WidthOf(ActorState state)
    {
        var width = Math.Max(Font.Name.WidthOf(Name), FontOf(state).WidthOf(state.Footer ?? ""));
        foreach (var text in (string?[])[state.Value?.Label, state.Variable?.Label, state.Note])
            width = Math.Max(width, Font.Value.WidthOf(text ?? "") + Inset);
        return width + (2 * Inset);
    }
}
