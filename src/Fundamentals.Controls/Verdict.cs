namespace Fundamentals.Controls;

/// <summary>How a design fares against all the attacks that its panel offers.</summary>
internal enum VerdictKind
{
    /// <summary>One of them wins.</summary>
    Breakable,

    /// <summary>None that was tried wins.</summary>
    Unbroken,

    /// <summary>None wins, but that proves nothing.</summary>
    Unclear,
}

/// <summary>The result of trying those attacks. See <c>Verdict</c> in state.ts.</summary>
/// <param name="Kind">Whether one wins.</param>
/// <param name="Text">
/// What was tried, or why it proves nothing. It mentions a winning attack only if the reader may be unable to make it.
/// </param>
internal sealed record Verdict(VerdictKind Kind, string Text = "");
