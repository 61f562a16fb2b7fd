namespace Fundamentals.Cli.Reporting;

/// <summary>The wording that the report's sections share.</summary>
internal static class ReportText
{
    public static string Names(IEnumerable<Person> people) => string.Join(", ", people.Select(person => person.Name));

    /// <summary>Counts equal texts, with the most common first.</summary>
    public static IEnumerable<(string Text, int Count)> Tally(IEnumerable<string> texts) => texts
        .CountBy(text => text)
        .OrderByDescending(tally => tally.Value)
        .Select(tally => (tally.Key, tally.Value));
}
