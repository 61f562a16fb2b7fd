namespace Fundamentals.Controls;

/// <summary>How a run ended, which gives its cell of the outcome map a color and a symbol.</summary>
public enum OutcomeKind
{
    /// <summary>The system did what it should. Green, with ✔.</summary>
    Safe,

    /// <summary>No harm was done this time, but nothing guarantees that. Purple, with ≈.</summary>
    Lucky,

    /// <summary>The request was refused or timed out. Gray, with ⊘.</summary>
    Refused,

    /// <summary>Something went wrong, such as a stale read or a lost write. Red, with ✘.</summary>
    Harm,
}
