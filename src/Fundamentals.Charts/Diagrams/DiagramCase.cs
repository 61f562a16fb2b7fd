namespace Fundamentals.Charts;

/// <summary>One panel of a <see cref="CaseDiagram"/>.</summary>
/// <param name="Heading">What sets this case apart.</param>
/// <param name="Boxes">At least one box, each with its own name.</param>
/// <param name="Arrows">The arrows, which are straight and go down or sideways.</param>
public sealed record DiagramCase(string Heading, IReadOnlyList<CaseBox> Boxes, IReadOnlyList<CaseArrow> Arrows)
{
    /// <summary>Gets the text below the boxes. Compute it if it depends on a result. Default: empty.</summary>
    public string Caption { get; init; } = "";

    /// <summary>Gets a value indicating whether the panel's outline and caption are red. Default: false.</summary>
    public bool IsFailure { get; init; }

    /// <summary>Gets the row that a network partition splits down the middle. Default: none.</summary>
    public int? PartitionedRow { get; init; }
}

/// <summary>A node and what it holds, in a <see cref="CaseDiagram"/>.</summary>
/// <param name="Name">Its name.</param>
/// <param name="X">Its place in the row, from 0 at the panel's left edge to 1 at the right.</param>
/// <param name="Row">Its row, counted from 0 at the top.</param>
/// <param name="Values">What it holds, from top to bottom.</param>
public sealed record CaseBox(string Name, double X, int Row, params IReadOnlyList<CaseValue> Values)
{
    /// <summary>Gets a few words to go below the name, such as what the node did. Default: empty.</summary>
    public string Note { get; init; } = "";

    /// <summary>Gets a few bold words to go below the values, such as their total. Default: empty.</summary>
    public string Result { get; init; } = "";

    /// <summary>Gets the groups that it's in. A labeled loop surrounds each of a case's first two. Default: none.</summary>
    public IReadOnlyList<CaseValue> Groups { get; init; } = [];

    /// <summary>Gets a value indicating whether the box is red. Default: false.</summary>
    public bool IsFaulty { get; init; }
}

/// <summary>An arrow between two boxes of a <see cref="CaseDiagram"/>.</summary>
/// <param name="From">The name of the box where it starts.</param>
/// <param name="To">The name of the box where it ends.</param>
/// <param name="Label">What it carries, which also gives the arrow its color.</param>
public sealed record CaseArrow(string From, string To, CaseValue? Label = null);

/// <summary>A colored value in a <see cref="CaseDiagram"/>.</summary>
/// <param name="Text">The value.</param>
/// <param name="Color">
/// A color as in <see cref="LifelineOptions.ColorOf"/>, or <see cref="Gray"/> or <see cref="Red"/>.
/// </param>
public sealed record CaseValue(string Text, int Color = CaseValue.Gray)
{
    /// <summary>The color of a value that is in the background.</summary>
    public const int Gray = -1;

    /// <summary>The color of a wrong value.</summary>
    public const int Red = -2;

    /// <summary>Gets a value indicating whether a line goes through the text. Default: false.</summary>
    public bool IsCrossedOut { get; init; }

    /// <summary>Gets a value indicating whether it's striped, as out of date. Default: false.</summary>
    public bool IsStale { get; init; }

    /// <summary>Returns the value as the diagram's text alternative gives it.</summary>
    public override string ToString() =>
        $"“{Text}”{(IsCrossedOut ? " (crossed out)" : IsStale ? " (out of date)" : "")}";
}
