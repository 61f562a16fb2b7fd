namespace Fundamentals.Exercises;

/// <summary>
/// The sets of exercises that earned a chapter's tick in a release, and don't cover today's core path. Saved progress
/// lists only exercises, so these sets have to keep earning the tick.
/// </summary>
internal static class EarlierTicks
{
    private static readonly string[][] Sets =
    [
        ["0.1", "0.3"],
        ["1.1", "1.2", "1.3"],
        ["2.1", "2.2", "2.3"],
        ["3.1", "3.4"],
        ["4.1", "4.2", "4.3", "4.4"],
        ["5.1", "5.2"],
        ["6.1", "6.2", "6.3"],
        ["6.1", "6.4"],
        ["7.1"],
        ["8.2", "8.3"],
        ["10.2", "10.3"],
        ["11.1", "11.3"],
        ["12.1", "12.2", "12.3", "12.4"],
        ["12.5"],
        ["13.3"],
        ["15.1", "15.2", "15.3"],
        ["15.4"],
        ["16.1", "16.2"],
        ["18.1", "18.2", "18.3", "18.4", "18.5", "18.6"],
    ];

    /// <summary>Returns the sets of the chapter that has these exercises. A set may name retired ones.</summary>
    public static string[][] OfChapterWith(IEnumerable<string> exerciseIds)
    {
        var chapters = exerciseIds.Select(ChapterOf).ToList();
        return Array.FindAll(Sets, set => chapters.Contains(ChapterOf(set[0])));
    }

    private static string ChapterOf(string exerciseId) => exerciseId.Split('.')[0];
}
