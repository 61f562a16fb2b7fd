namespace Fundamentals.Controls;

/// <summary>Holds an edited design to its round's rules. A panel without one is never green.</summary>
internal interface IRoundJudge
{
    /// <summary>Returns the verdict on code whose runs can't be trusted, such as two servers that share a variable.</summary>
    Verdict? FindMistake();

    /// <param name="effort">The factor by which to raise the usual budget.</param>
    Verdict Judge(int effort);
}
