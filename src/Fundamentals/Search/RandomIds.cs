namespace Fundamentals.Faults;

/// <summary>Hides the keys from Guid.NewGuid, which differ in every run but carry nothing over.</summary>
internal static class RandomIds
{
    // The first group of a GUID.
    private const int ShortestId = 8;

    /// <summary>Replaces each word of hex digits and dashes that could be such a key, and keeps the rest.</summary>
    public static string Mask(string text)
    {
        var masked = new StringBuilder();
        var start = 0;
        for (var end = 0; end <= text.Length; end++)
        {
            if (end < text.Length && (char.IsAsciiHexDigit(text[end]) || text[end] == '-'))
                continue;
            var word = text.AsSpan(start..end);
            var next = text.AsSpan(end, Math.Min(1, text.Length - end));

            // A label may be cut off in the middle of a key.
            var isId = next is "…" ? word.Length > 0 : HasLongGroup(word);
            masked.Append(isId ? "<id>" : word).Append(next);
            start = end + 1;
        }

        return masked.ToString();
    }

    /// <summary>Lists where two texts have different decimal numbers that are as long as a key.</summary>
    public static IEnumerable<int> FindChangedNumbers(string one, string other) =>
        from position in Enumerable.Range(0, Math.Min(one.Length, other.Length))
        where position == 0 || !char.IsAsciiDigit(one[position - 1])
        let numbers = (One: NumberAt(one, position), Other: NumberAt(other, position))
        where numbers.One.Length >= ShortestId && numbers.Other.Length >= ShortestId && numbers.One != numbers.Other
        select position;

    private static string NumberAt(string text, int position) =>
        string.Concat(text.Skip(position).TakeWhile(char.IsAsciiDigit));

    private static bool HasLongGroup(ReadOnlySpan<char> word) =>
        word.Length >= ShortestId && word.ToString().Split('-').Any(group => group.Length >= ShortestId);
}
