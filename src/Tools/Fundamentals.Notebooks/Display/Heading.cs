namespace Fundamentals.Notebooks.Display;

/// <summary>Turns a member's name into a column's heading, such as "Charged twice" or "Read (ms)".</summary>
internal static class Heading
{
    public static string Of(string name)
    {
        var words = Split(name);

        // A lone word may be a symbol whose case matters, and underscores are the author's own spacing.
        if (words.Count < 2 || !name.All(char.IsLetterOrDigit))
            return name;
        var text = string.Join(' ', words.Select((word, i) => word switch
        {
            "Id" or "Ttl" or "Usd" or "Http" or "Url" or "Cpu" or "Sql" => word.ToUpperInvariant(),
            "Ids" => "IDs",
            "Ms" when i == words.Count - 1 && words[i - 1] is not ("Per" or "In" or [>= '0' and <= '9', ..]) => "(ms)",
            ['P', >= '0' and <= '9', ..] => word.ToLowerInvariant(),
            _ => word.Any(char.IsLower) ? char.ToLowerInvariant(word[0]) + word[1..] : word,
        }));
        return char.ToUpperInvariant(text[0]) + text[1..];
    }

    private static List<string> Split(string name)
    {
        int[] starts = [.. Enumerable.Range(0, name.Length).Where(i => i == 0 || StartsWord(name, i)), name.Length];
        return [.. starts.Zip(starts.Skip(1), (start, end) => name[start..end])];
    }

    // Capitals stay together, as in "HTTPStatus", and keep their digits, as in "P99".
    private static bool StartsWord(string name, int i) => char.IsUpper(name[i])
        ? !char.IsUpper(name[i - 1]) || (i + 1 < name.Length && char.IsLower(name[i + 1]))
        : char.IsDigit(name[i]) && i > 1 && char.IsLower(name[i - 1]);
}
