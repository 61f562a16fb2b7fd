namespace Fundamentals.Integrations;

/// <summary>A path whose segments are literals or parameters, such as <c>/orders/{id}</c>.</summary>
internal sealed class HttpRoute(string template)
{
    private readonly string[] _segments = SegmentsOf(template);

    /// <summary>Gets a key that sorts a route with an earlier literal first, as ASP.NET Core does.</summary>
    public string Precedence => string.Concat(_segments.Select(segment => IsParameter(segment) ? '1' : '0'));

    /// <summary>Gets whether it's free of constraints, catch-alls, optional parts and queries.</summary>
    public bool IsSupported => Array.TrueForAll(_segments, segment => IsParameter(segment)
        ? segment[1..^1].All(letter => char.IsLetterOrDigit(letter) || letter == '_')
        : !segment.AsSpan().ContainsAny("{}?"));

    /// <summary>Gets a text that is equal for routes that match the same paths.</summary>
    public string Shape =>
        string.Join('/', _segments.Select(segment => IsParameter(segment) ? "{}" : segment.ToUpperInvariant()));

    public bool Matches(string path)
    {
        var actual = SegmentsOf(path);
        return actual.Length == _segments.Length && _segments.Zip(actual).All(pair =>
            IsParameter(pair.First) || pair.First.Equals(pair.Second, StringComparison.OrdinalIgnoreCase));
    }

    /// <summary>Returns a parameter's value in a matching path, or null if there is no such parameter.</summary>
    public string? ValueOf(string parameter, string path)
    {
        var wanted = $"{{{parameter}}}";
        var index = Array.FindIndex(_segments, segment => segment.Equals(wanted, StringComparison.OrdinalIgnoreCase));
        return index < 0 ? null : SegmentsOf(path)[index];
    }

    private static bool IsParameter(string segment) => segment is ['{', .., '}'];

    private static string[] SegmentsOf(string path) =>
        Array.ConvertAll(path.Split('/', StringSplitOptions.RemoveEmptyEntries), Uri.UnescapeDataString);
}
