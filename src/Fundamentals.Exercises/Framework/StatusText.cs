namespace Fundamentals.Exercises;

/// <summary>How a status is written: a sign and a word, so that colour is never the only difference.</summary>
internal static class StatusText
{
    public const string OptionalHeading = "Going deeper (optional):";

    // The VS Code extension recognizes a check that hasn't passed by its sign.
    public static string Icon(CheckStatus status) => status switch
    {
        CheckStatus.Solved => "✔",
        CheckStatus.Wrong => "✘",
        _ => "○",
    };

    public static string Word(CheckStatus status) => status switch
    {
        CheckStatus.Solved => "Solved",
        CheckStatus.Wrong => "Not right yet",
        CheckStatus.CannotSimulate => "Can't simulate this",
        _ => "Not solved yet",
    };

    public static string OfferHints(string call) => $"Stuck? Run {call} for the first of three hints.";
}
