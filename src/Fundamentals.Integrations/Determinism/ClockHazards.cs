using System.Globalization;
using Fundamentals.Simulator;

namespace Fundamentals.Integrations;

/// <summary>Recognizes code that reads the wall clock without appearing to.</summary>
internal static class ClockHazards
{
    private const string Replacement = "a date with a year, or TimeOnly.Parse";

    // ParseExact reports its text and then its format.
    [ThreadStatic]
    private static bool IsFormatNext;

    /// <summary>Checks a member of a <see cref="TimeProvider"/>, which is the real one unless it's overridden.</summary>
    public static Hazard? OfProvider(TimeProvider provider, string member)
    {
        if (provider == TimeProvider.System)
            return Hazards.SystemClock;
        var method = member[(member.LastIndexOf('.') + 1)..] switch
        {
            nameof(TimeProvider.GetLocalNow) => nameof(TimeProvider.GetUtcNow),
            nameof(TimeProvider.GetElapsedTime) => nameof(TimeProvider.GetTimestamp),
            var name => name,
        };
        return provider is Simulation || provider.GetType().GetMethod(method)?.DeclaringType != typeof(TimeProvider)
            ? null
            : Inherited(method);
    }

    /// <summary>Checks a provider that is given to code without probes, which may call any of its members.</summary>
    public static Hazard? OfProvider(TimeProvider provider) =>
        OfProvider(provider, nameof(TimeProvider.GetUtcNow))
        ?? OfProvider(provider, nameof(TimeProvider.GetTimestamp))
        ?? OfProvider(provider, nameof(TimeProvider.CreateTimer));

    public static Hazard Inherited(string method) =>
        Hazard.WallClock($"the base class's TimeProvider.{method}", $"an override that calls sim.{method}");

    /// <summary>Checks a date's text or its format. .NET fills in a missing year, month or day from today's.</summary>
    public static Hazard? OfParsed(string member, object? argument)
    {
        var isExact = member.EndsWith("Exact", StringComparison.Ordinal);
        IsFormatNext = isExact && !IsFormatNext;
        var lacksYear = argument switch
        {
            _ when IsFormatNext => false,
            string[] formats => Array.Exists(formats, FormatLacksYear),
            string format when isExact => FormatLacksYear(format),
            string text => TextLacksYear(text),
            _ => false,
        };
        return lacksYear ? Hazard.WallClock($"the current date that {member} fills in", Replacement) : null;
    }

    private static bool FormatLacksYear(string format) =>
        format.Length == 1 ? format is "t" or "T" or "m" or "M" : !format.Contains('y', StringComparison.Ordinal);

    private static bool TextLacksYear(string text)
    {
        const DateTimeStyles Style = DateTimeStyles.NoCurrentDateDefault | DateTimeStyles.AdjustToUniversal;
        if (!DateTime.TryParse(text, CultureInfo.CurrentCulture, Style, out var parsed))
            return false;
        var year = parsed.Year.ToString("D4", CultureInfo.InvariantCulture);
        var dateFields = text.Split([' ', 'T'], StringSplitOptions.RemoveEmptyEntries)
            .Where(word => !word.Contains(':', StringComparison.Ordinal))
            .SelectMany(word => word.Split(['/', '-', '.', ','], StringSplitOptions.RemoveEmptyEntries));
        return !text.Contains(year, StringComparison.Ordinal) && dateFields.Count() < 3;
    }
}
