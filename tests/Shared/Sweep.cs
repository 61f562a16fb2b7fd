using System.Runtime.CompilerServices;

namespace Fundamentals.Tests.Shared;

/// <summary>
/// How much of a long search a run makes. The quick and ci tiers make a sample. A seeded search tries the same cases
/// every night, so the full tier completes each once a week, and makes the sample on the other days.
/// </summary>
internal static class Sweep
{
    /// <summary>The environment variable whose value <c>all</c> leaves nothing for another day.</summary>
    public const string Variable = "FUNDAMENTALS_NOTEBOOKS";

    /// <summary>The environment variable that names the day whose share to run, such as <c>Tuesday</c>.</summary>
    public const string DayVariable = "FUNDAMENTALS_DAY";

    private const int Days = 7;

    /// <summary>Gets or sets the day whose share this run has, from 0 for Sunday. It's set at startup.</summary>
    public static int Today { get; set; }

    /// <summary>Gets whether the environment asks for everything, as before a release.</summary>
    public static bool IsAll { get; } = Environment.GetEnvironmentVariable(Variable) == "all";

    /// <summary>Gets or sets whether this run has every test. <see cref="TestProgram"/> sets it at startup.</summary>
    public static bool IsWhole { get; set; }

    /// <summary>Gets or sets whether searches take turns. <see cref="TestProgram"/> sets it at startup.</summary>
    public static bool Rotates { get; set; }

    /// <summary>Gives the day that a setting names, or today without a setting, or null if it names no day.</summary>
    public static DayOfWeek? ChooseDay(string? setting, DayOfWeek today)
    {
        if (string.IsNullOrEmpty(setting))
            return today;

        var isDay = Enum.GetNames<DayOfWeek>().Contains(setting, StringComparer.OrdinalIgnoreCase);
        return isDay ? Enum.Parse<DayOfWeek>(setting, ignoreCase: true) : null;
    }

    /// <summary>Gives how many cases this run tries: all, or the sample, which is a tenth by default.</summary>
    public static int Of(int all, int? sample = null, [CallerFilePath] string file = "") =>
        IsDue(Path.GetFileName(file)) ? all : sample ?? all / 10;

    /// <summary>Says whether this run completes the search that has this name.</summary>
    public static bool IsDue(string name) => IsWhole && (!Rotates || DayOf(name) == Today);

    /// <summary>Gives this run's rows of a long table: today's seventh if searches take turns, or else all.</summary>
    /// <remarks>A table with fewer rows than days starts over, because a theory without rows fails.</remarks>
    public static IEnumerable<T> RowsOf<T>(IEnumerable<T> rows) =>
        Rotates ? ShareOf(rows, Today % Math.Clamp(rows.Count(), 1, Days)) : rows;

    /// <summary>Gives a day's seventh of a list.</summary>
    public static IEnumerable<T> ShareOf<T>(IEnumerable<T> rows, int day) =>
        rows.Where((_, index) => index % Days == day);

    /// <summary>Gives a search's day of the week, which is the same on every machine.</summary>
    public static int DayOf(string name) => name.Sum(letter => letter) % Days;
}
