using System.Data.Common;
using System.Globalization;
using System.Text.RegularExpressions;

namespace Incidents.Harness;

/// <summary>Describes what an UPDATE sets, in words that are the same in every run and on either database.</summary>
internal static partial class Assignments
{
    private const int LongestText = 30;
    private const string Omitted = "...";

    private const string Term = """(?<term>@\w+|'[^']*'|-?[\d.]+|("?\w+"?\.)?"?\w+"?)""";
    private const string Arithmetic = $@"{Term}(\s*(?<term>[-+*/])\s*{Term})*";
    private const string EndOfValue = @"(?=\s*([,;]|$|WHERE\b|FROM\b|RETURNING\b))";

    /// <summary>Lists the columns with their new values, such as "Status = Paid" or "Stock = Stock - 1".</summary>
    public static List<string> Describe(DbCommand command, DateTimeOffset now) =>
    [
        .. from assignment in Assignment().Matches(command.CommandText)
           let terms = assignment.Groups["term"].Captures.Select(term => DescribeTerm(term.Value, command, now))
           select $"{assignment.Groups["column"]} = {string.Join(' ', terms.DefaultIfEmpty(Omitted))}",
    ];

    private static string DescribeTerm(string term, DbCommand command, DateTimeOffset now) => term[0] switch
    {
        '@' => DescribeValue(FindParameter(command, term)?.Value, now),
        '\'' => DescribeValue(term.Trim('\''), now),
        _ => TableAlias().Replace(term, "").Trim('"'),
    };

    private static DbParameter? FindParameter(DbCommand command, string name) => command.Parameters
        .Cast<DbParameter>()
        .FirstOrDefault(parameter => parameter.ParameterName.TrimStart('@') == name.TrimStart('@'));

    private static string DescribeValue(object? value, DateTimeOffset now) => value switch
    {
        null or DBNull => "NULL",
        DateTime time => DescribeOffset(time - now.UtcDateTime),
        DateTimeOffset time => DescribeOffset(time - now),
        _ => Shorten(RandomId().Replace(Convert.ToString(value, CultureInfo.InvariantCulture)!, "<id>")),
    };

    private static string DescribeOffset(TimeSpan offset)
    {
        var (sign, length) = (offset < TimeSpan.Zero ? '-' : '+', offset.Duration());
        return length switch
        {
            { TotalSeconds: < 1 } => "now",
            { TotalMinutes: < 1 } => $"now {sign} {length.TotalSeconds:F0} s",
            { TotalHours: < 2 } => $"now {sign} {length.TotalMinutes:F0} min",
            { TotalDays: < 2 } => $"now {sign} {length.TotalHours:F0} h",
            _ => $"now {sign} {length.TotalDays:F0} days",
        };
    }

    private static string Shorten(string text) =>
        (text.Length > LongestText ? text[..LongestText] + Omitted : text).ReplaceLineEndings(" ");

    // Anything more than arithmetic, such as a function or a subquery, matches without terms.
    [GeneratedRegex(
        $"""(\bSET|,)\s+"?(?<column>\w+)"?\s*=\s*({Arithmetic}{EndOfValue})?""",
        RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture, 1000)]
    private static partial Regex Assignment();

    [GeneratedRegex("""^"?[a-z]\w*"?\.""", RegexOptions.IgnoreCase, 1000)]
    private static partial Regex TableAlias();

    [GeneratedRegex(@"[\da-f]{8}[\da-f-]{24,}", RegexOptions.IgnoreCase, 1000)]
    private static partial Regex RandomId();
}
