using System.ComponentModel;
using Fundamentals.Simulator;

namespace Fundamentals.Charts;

/// <summary>The former name of <see cref="Storyboard.WithCaptions"/>.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class CaptionedStoryboard
{
    /// <inheritdoc cref="Storyboard.WithCaptions"/>
    public static Diagram Of(
        Trace trace, string title, IReadOnlyList<CaptionedMoment> moments, Func<string, int>? colorOf = null) =>
        Storyboard.WithCaptions(trace, title, moments, colorOf);
}
