using System.Data.Common;
using System.Text.RegularExpressions;

namespace Incidents.Harness;

/// <summary>The gist of a command: whether it writes, its table, and a description for the story.</summary>
internal sealed partial record Sql(bool IsWrite, string Table, string Text)
{
    private const RegexOptions Options = RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture;

    public static Sql Of(DbCommand command, DateTimeOffset now)
    {
        var writes = Write().Matches(command.CommandText);
        if (writes.Count == 0)
        {
            var table = From().Match(command.CommandText).Groups["table"].Value;
            return new(IsWrite: false, table, $"read {table}");
        }

        var values = Assignments.Describe(command, now);
        var text = string.Join(" and ", writes.Select(w => $"{w.Groups["verb"].Value.ToLowerInvariant()} {w.Groups["table"]}"));
        if (values.Count > 0)
            text += $" ({string.Join(", ", values)})";
        return new(IsWrite: true, writes[0].Groups["table"].Value, text);
    }

    /// <summary>Tells whether handwritten SQL has one of the usual things that only SQLite accepts.</summary>
    public static bool IsSqliteOnly(DbCommand command) => SqliteOnly().IsMatch(command.CommandText);

    [GeneratedRegex("""(?<!FOR |KEY |DO )\b(?<verb>INSERT( OR \w+)? INTO|UPDATE|DELETE FROM)\s+"?(?<table>\w+)""", Options, 1000)]
    private static partial Regex Write();

    [GeneratedRegex("""\bFROM\s+"?(?<table>\w+)""", Options, 1000)]
    private static partial Regex From();

    [GeneratedRegex(@"\b(?i:INSERT\s+OR)\b|\b(?i:FROM|INTO|UPDATE)\s+[A-Z][a-z]", RegexOptions.ExplicitCapture, 1000)]
    private static partial Regex SqliteOnly();
}
