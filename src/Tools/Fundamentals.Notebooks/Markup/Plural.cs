using System.Globalization;

namespace Fundamentals.Notebooks.Markup;

/// <summary>Writes a number with its noun.</summary>
internal static class Plural
{
    /// <summary>Writes "1 line" or "2,000 lines".</summary>
    public static string Count(long count, string noun) =>
        string.Create(CultureInfo.InvariantCulture, $"{count:N0} {noun}{(count == 1 ? "" : "s")}");
}
