namespace Fundamentals.Charts.Diagrams;

internal enum MotionKind
{
    /// <summary>It grows out of a point.</summary>
    Grow,

    /// <summary>It slides into its place from some distance.</summary>
    Slide,
}

/// <summary>How a part of a film gets to its place, once it has appeared.</summary>
/// <param name="Kind">The kind of motion.</param>
/// <param name="From">The point that it grows from, or how far from its place it starts.</param>
/// <param name="Until">The beat at which it comes to rest, which may lie between two.</param>
internal sealed record Motion(MotionKind Kind, Spot From, double Until);
