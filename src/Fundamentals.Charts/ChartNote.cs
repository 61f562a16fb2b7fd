namespace Fundamentals.Charts;

/// <summary>
/// A numbered sentence or a plain label at a point of a chart. Compute its text from the run, so that it stays true
/// when the experiment changes.
/// </summary>
/// <param name="Text">What to say. A note without text is left out.</param>
/// <param name="At">The value on the horizontal axis, or the index of a column, counted from 0.</param>
/// <param name="On">The name of a line, layer, row or metric. Default: the top of the first panel's data.</param>
public sealed record ChartNote(string Text, double At, string? On = null)
{
    /// <summary>Gets whether the note describes harm, which makes it red. Default: false.</summary>
    public bool IsHarm { get; init; }

    /// <summary>Gets whether the note has no number. Such a label sits inside its area if it fits.</summary>
    public bool IsLabel { get; init; }
}
