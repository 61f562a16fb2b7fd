namespace Fundamentals.Faults;

/// <summary>
/// Tells a notebook's reader how far a search has got. A check shares one between its searches, so that they count on.
/// It reports every run, because only the host has a clock to decide what is worth showing.
/// </summary>
/// <param name="verb">What comes before the number of runs.</param>
internal sealed class SearchStatus(string verb = "Survived")
{
    private long _passedRuns;

    public void CountPassedRun()
    {
        _passedRuns++;
        var noun = _passedRuns == 1 ? "run" : "runs";
        NotebookHost.ShowStatus(Invariant($"{verb} {_passedRuns:N0} {noun} so far"));
    }

    public static void ShowShrinking() => NotebookHost.ShowStatus("Shrinking a failure");

    /// <summary>Takes the status away at once, whereas the host may skip a new text.</summary>
    public static void Clear() => NotebookHost.ShowStatus(null);
}
