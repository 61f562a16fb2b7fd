using System.Globalization;
using Fundamentals.Histories;

namespace Fundamentals.Benchmarks.Checkers;

/// <summary>A history recorded from a real system, which is not part of the project, with what Porcupine took to check it.</summary>
internal sealed record RecordedHistory(string Name, double GoMilliseconds, History History)
{
    private const string Variable = "FUNDAMENTALS_ANCHORS";

    public bool IsEtcd => Name.StartsWith("etcd", StringComparison.Ordinal);

    /// <summary>Reads all of them, or null where they are absent.</summary>
    public static IReadOnlyList<RecordedHistory>? All()
    {
        if (Environment.GetEnvironmentVariable(Variable) is not { Length: > 0 } data)
            return null;
        var folder = Path.Combine(data, "histories");
        if (!Directory.Exists(folder))
            return null;
        return
        [
            .. File.ReadLines(Path.Combine(folder, "verdicts.csv")).Skip(1).Select(line => line.Split(',')).Select(fields =>
                new RecordedHistory(fields[0], double.Parse(fields[3], CultureInfo.InvariantCulture) / 1000, HistoryText.Parse(File.ReadAllText(Path.Combine(folder, fields[0])), fields[0]))),
        ];
    }
}
