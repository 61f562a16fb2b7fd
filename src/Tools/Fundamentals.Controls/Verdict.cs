namespace Fundamentals.Controls;

/// <summary>How an edited design fares in its round.</summary>
internal enum VerdictKind
{
    /// <summary>An attack or a setting does harm.</summary>
    Breakable,

    /// <summary>The judge found no harm. Only this is green.</summary>
    Unbroken,

    /// <summary>No harm was found, but that proves nothing.</summary>
    Unclear,
}

/// <summary>The result of judging a design. See <c>Verdict</c> in state.ts.</summary>
/// <param name="Kind">Whether it can be broken.</param>
/// <param name="Text">The harm and what causes it, what was tried, or why that proves nothing.</param>
internal sealed record Verdict(VerdictKind Kind, string Text = "")
{
    /// <summary>Gets whether the harm happens in a run without any fault.</summary>
    public bool NeedsNoFault { get; init; }

    /// <summary>Gets the label of each control in the setting that does the harm, or null.</summary>
    public IReadOnlyDictionary<string, string>? Setting { get; init; }

    /// <summary>Gets what draws a harm that no setting shows, or null.</summary>
    public Func<object>? Draw { get; init; }
}
