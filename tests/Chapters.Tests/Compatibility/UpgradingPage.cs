using System.Text.RegularExpressions;

namespace Chapters.Tests.Compatibility;

/// <summary>The tables of docs/upgrading.md and differences.md, which list every accepted difference from a release.</summary>
internal static partial class UpgradingPage
{
    private static readonly string[] Lines =
    [
        .. File.ReadLines(Path.Combine(Book.Root, "docs", "upgrading.md")),
        .. File.ReadLines(Path.Combine(Book.Root, "tests", "Chapters.Tests", "Compatibility", "differences.md")),
    ];

    /// <summary>Pairs each name in the first column of a table with each name in its second column.</summary>
    /// <param name="heading">The heading of the table's first column.</param>
    public static IEnumerable<(string First, string Second)> Pairs(string heading) =>
        from row in Lines.SkipWhile(line => !line.StartsWith($"| {heading} |", StringComparison.Ordinal))
            .TakeWhile(line => line.StartsWith('|'))
        let columns = row.Split('|')
        from first in Names(columns[1])
        from second in Names(columns[2])
        select (first, second);

    private static IEnumerable<string> Names(string column) => Code().Matches(column).Select(code => code.Value.Trim('`'));

    [GeneratedRegex("`[^`]+`", RegexOptions.None, 1000)]
    private static partial Regex Code();
}
