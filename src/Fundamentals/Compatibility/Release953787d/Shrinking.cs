using System.ComponentModel;

namespace Fundamentals.Faults;

/// <summary>Accepts the former parameter names of <see cref="Shrinking"/>.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class FormerShrinkingParameters
{
    // An overload can't differ only in a parameter name, but the compiler tries extensions when a name doesn't match.
    extension(Shrinking)
    {
        /// <summary>Accepts <c>mostRuns</c>, the former name of <c>maxRuns</c>.</summary>
        [EditorBrowsable(EditorBrowsableState.Never)]
        public static Shrunk Shrink(Attempt failing, Func<Attempt, string?> scenario, int mostRuns) =>
            Shrinking.Shrink(failing, scenario, maxRuns: mostRuns);
    }
}
