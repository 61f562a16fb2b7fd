namespace Fundamentals.Histories;

/// <summary>
/// Keeps keys such as <c>1</c> and <c>"1"</c> apart, although a history names each key with a string. If a file has
/// both, the text keeps its quotes.
/// </summary>
internal static class LookalikeKeys
{
    public static IEnumerable<HistoryEvent> Separate(IEnumerable<HistoryEvent> events)
    {
        var keys = events.Where(item => item.Key is not null)
            .Select(item => (Name: item.Key!, item.IsKeyText))
            .Distinct()
            .ToList();
        var lookalikes = keys.CountBy(key => key.Name).Where(name => name.Value > 1).Select(name => name.Key);
        var taken = keys.Select(key => key.Name).ToHashSet(); // order-free: only tested for membership
        var renamed = lookalikes.ToDictionary(name => name, name => Quote(name, taken));
        return events.Select(item =>
            item.IsKeyText && renamed.TryGetValue(item.Key!, out var quoted) ? item with { Key = quoted } : item);
    }

    private static string Quote(string name, HashSet<string> taken)
    {
        while (!taken.Add(name))
            name = ValueList.Show(name);
        return name;
    }
}
