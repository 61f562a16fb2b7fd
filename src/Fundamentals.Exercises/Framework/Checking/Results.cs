using System.Collections;
using Fundamentals.Charts;

namespace Fundamentals.Exercises.Checking;

/// <summary>How results are compared and written.</summary>
internal static class Results
{
    /// <summary>More than any list here is long; an iterator without an end is cut off there.</summary>
    private const int Most = 10_000;

    private static readonly EqualityComparer<object?> SameItems = EqualityComparer<object?>.Create(AreSame);

    /// <summary>The items that an answer returned, or null.</summary>
    public static IReadOnlyList<T>? Listed<T>(this IEnumerable<T>? items, int most = Most) => items?.Take(most).ToList();

    /// <summary>Tells whether two results say the same: lists item by item, numbers and times if only rounding can have made the difference.</summary>
    public static bool AreSame(object? got, object? right) => (got, right) switch
    {
        (Finding finding, _) => finding.Mistake is null,
        (double one, double other) => one.Equals(other) || (double.IsFinite(other) && Math.Abs(one - other) <= 1e-9 + (1e-6 * Math.Abs(other))),
        (TimeSpan one, TimeSpan other) => Math.Abs((double)one.Ticks - other.Ticks) <= TimeSpan.TicksPerMicrosecond,
        (string, _) => got.Equals(right),
        (IEnumerable one, IEnumerable other) => one.Cast<object?>().SequenceEqual(other.Cast<object?>(), SameItems),
        _ => Equals(got, right),
    };

    /// <summary>Says where two lists first differ, or returns null if they are too short to need that.</summary>
    public static string? FirstDifference(object? got, object? right)
    {
        const int obviousLength = 2;
        if (got is not IList { Count: > 0 } items || right is not IEnumerable others)
            return null;
        var expected = others.Cast<object?>().ToList();
        var index = items.Cast<object?>().Zip(expected, AreSame).TakeWhile(isSame => isSame).Count();
        var length = Math.Max(items.Count, expected.Count);
        return length <= obviousLength || index == length
            ? null
            : $"The first difference is at index {index}: expected {ItemOf(expected)}, got {ItemOf(items)}.";

        string ItemOf(IList list) => index < list.Count ? Write(list[index]) : "nothing";
    }

    /// <summary>Writes a result as one would write it in C#.</summary>
    public static string Write(object? result) => result switch
    {
        null => "null",
        Finding finding => finding.Seen,
        double number => number.ToString("0.######"),
        TimeSpan time => $"{time.TotalMilliseconds:0.###} ms",
        string text => $"\"{text}\"",
        IEnumerable items => WriteList(items.Cast<object?>(), Write),
        _ => $"{result}",
    };

    /// <summary>Writes a list, of a long one the beginning.</summary>
    public static string WriteList<T>(IEnumerable<T> items, Func<T, string> write, int shown = 12)
    {
        var first = items.Take(shown + 1).ToList();
        return $"[{string.Join(", ", first.Take(shown).Select(write))}{(first.Count > shown ? ", …" : string.Empty)}]";
    }
}

/// <summary>The result of a run that is not compared with a right one, but judged.</summary>
/// <param name="Seen">What was seen.</param>
/// <param name="Mistake">What to tell the learner about it, or null if all is as it should be.</param>
internal record Finding(string Seen, string? Mistake = null)
{
    /// <summary>Gets a value indicating whether such a run takes seconds, and says everything, so that no other is made after it.</summary>
    public bool IsEnough { get; init; }

    /// <summary>Gets whether the simulator couldn't run the answer, which the mistake then explains.</summary>
    public bool CannotSimulate { get; init; }

    /// <summary>Gets a weakness to mention although the answer passes, or null.</summary>
    public string? Caveat { get; init; }

    /// <summary>Gets what draws the run, if the result shows it.</summary>
    public Func<Diagram>? Draw { get; init; }

    /// <summary>Gets what charts the measurements of the last case, or null.</summary>
    public Func<Picture>? DrawChart { get; init; }

    /// <summary>Gets the failing input and its expected result, if the run searched for them.</summary>
    public (string Tried, string Expected)? Counterexample { get; init; }
}
