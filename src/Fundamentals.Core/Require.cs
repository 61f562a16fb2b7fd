namespace Fundamentals;

/// <summary>Validates option values as they are set.</summary>
internal static class Require
{
    private const int DaysPerCentury = 36_525;

    /// <summary>Validates a condition that involves several options.</summary>
    public static void That(bool condition, string problem, object options)
    {
        if (!condition)
            throw new ArgumentException($"{options.GetType().Name}: {problem}. They are: {options}.", nameof(options));
    }

    /// <summary>Validates an optional value. Null is allowed.</summary>
    public static T? Positive<T>(T? value, string name)
        where T : struct, IComparable<T> => value is { } present ? Positive(present, name) : null;

    public static T Positive<T>(T value, string name)
        where T : struct, IComparable<T> => value.CompareTo(default) > 0 ? value : throw new ArgumentOutOfRangeException(name, value, $"{name} must be positive.");

    public static T NotNegative<T>(T value, string name)
        where T : struct, IComparable<T> => value.CompareTo(default) >= 0 ? value : throw new ArgumentOutOfRangeException(name, value, $"{name} must not be negative.");

    /// <summary>Validates a time to wait, which may be infinite.</summary>
    public static void Duration(TimeSpan value, string name)
    {
        if (value != Timeout.InfiniteTimeSpan)
            ArgumentOutOfRangeException.ThrowIfLessThan(value, TimeSpan.Zero, name);
    }

    /// <summary>Validates a time that is added to a date, and so can't mean "forever".</summary>
    public static TimeSpan WithinACentury(TimeSpan value, string name) => Math.Abs(value.TotalDays) <= DaysPerCentury
        ? value
        : throw new ArgumentOutOfRangeException(name, value, $"{name} must be at most 100 years.");

    public static int AtLeastOne(int value, string name) => value >= 1 ? value : throw new ArgumentOutOfRangeException(name, value, $"{name} must be at least 1.");

    public static double Probability(double value, string name) => value is >= 0 and <= 1 ? value : throw new ArgumentOutOfRangeException(name, value, $"{name} is a probability: from 0 to 1.");
}
