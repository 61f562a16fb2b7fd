namespace Fundamentals.Charts.Diagrams;

/// <summary>The kinds of box, and then the kinds of boundary from the innermost to the outermost.</summary>
internal enum PartKind
{
    Service,
    Store,
    Queue,
    Transaction,
    Database,
    Region,
}

/// <summary>A rectangle of grid cells. All four bounds are inclusive.</summary>
internal readonly record struct Cells(int Left, int Top, int Right, int Bottom)
{
    public bool Contains(Cells other) => Union(other) == this;

    public bool Meets(Cells other) =>
        Left <= other.Right && other.Left <= Right && Top <= other.Bottom && other.Top <= Bottom;

    public Cells Union(Cells other) => new(
        Math.Min(Left, other.Left),
        Math.Min(Top, other.Top),
        Math.Max(Right, other.Right),
        Math.Max(Bottom, other.Bottom));
}

/// <summary>A box, or a boundary around some boxes.</summary>
internal sealed record Part(string Name, PartKind Kind, Cells Cells)
{
    public string? Caption { get; init; }

    public IReadOnlyList<string> Values { get; init; } = [];

    public bool IsBoundary => Kind >= PartKind.Transaction;

    public string Title => Kind == PartKind.Transaction ? $"{Words.Text(Name)}: all or nothing" : Words.Text(Name);

    public bool Encloses(Part other) => Cells.Contains(other.Cells) && (Cells != other.Cells || Kind > other.Kind);
}

/// <summary>An arrow. If it has a sentence, it carries that sentence's number.</summary>
internal sealed record Connection(Part From, Part To, string Label, ArrowStyle Style, int? Number)
{
    public bool Joins(Part one, Part other) => (From, To) == (one, other) || (From, To) == (other, one);

    public override string ToString() =>
        $"{Words.Text(From.Name)} → {Words.Text(To.Name)}{(Label.Length > 0 ? $": {Label}" : "")}"
        + (Style == ArrowStyle.InFlight ? ", still in flight" : "")
        + (Style == ArrowStyle.Lost ? ", lost" : "")
        + (Number is { } number ? $" ({number})" : "");
}

/// <summary>Everything that the author has said about a system.</summary>
internal sealed class SystemModel
{
    public const int ShownValues = 4;

    public List<Part> Parts { get; } = [];

    public List<Connection> Arrows { get; } = [];

    public Dictionary<Part, (string Text, int? Number)> Crashes { get; } = [];

    public HashSet<string> StaleValues { get; } = new(StringComparer.Ordinal);

    public List<NumberedSentence> Sentences { get; } = [];

    public IEnumerable<Part> Boxes => Parts.Where(part => !part.IsBoundary);

    public IEnumerable<Part> Boundaries => Parts.Where(part => part.IsBoundary);

    public bool IsStale(string value) => StaleValues.Any(stale => Words.Text(stale) == Words.Text(value));

    /// <summary>Gets a value's color. A label that no box holds, such as a request or an error, has none.</summary>
    public Hue HueOf(string value) => IsStale(value) ? Hue.Amber
        : Boxes.Any(box => box.Values.Select(Words.Text).Contains(value)) ? Hue.Blue : Hue.Neutral;

    /// <summary>Says in sentences what the picture shows.</summary>
    public IEnumerable<string> Describe() =>
    [
        .. Parts.Select(part => $"{Describe(part)}."),
        .. Arrows.Select(arrow => $"{arrow}."),
        .. Crashes.Select(crash => $"{crash.Key.Title} {crash.Value.Text}."),
        .. Sentences.Select(sentence => sentence.ToString()),
    ];

    private string Describe(Part part)
    {
        var name = $"{part.Kind} “{Words.Text(part.Name)}”";
        if (part.IsBoundary)
            return $"{name} contains {Words.List([.. Boxes.Where(part.Encloses).Select(box => box.Title)])}";
        if (part.Kind == PartKind.Service)
            return part.Caption is null ? name : $"{name} {part.Caption}";

        var values = part.Values.Select(value => $"“{Words.Text(value)}”{(IsStale(value) ? " (out of date)" : "")}");
        return part.Values.Count == 0 ? $"{name} is empty" : $"{name} holds {Words.List([.. values])}";
    }
}
