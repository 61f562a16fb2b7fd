namespace Fundamentals.Exercises.Attacks;

/// <summary>Orders a menu so that a search which stops early has still struck every kind of message.</summary>
internal static class MenuSample
{
    // A kind with more messages than this is routine, such as a numbered heartbeat.
    private const int MaxRareMessages = 3;

    /// <summary>Lists the picks on the first message of each kind, then those on the second, and so on.</summary>
    /// <returns>Each pick, and whether it's the first on its kind of message.</returns>
    public static List<(Pick Pick, bool IsFirstOfKind)> Order(IEnumerable<Pick> menu, List<NamedMessage> messages)
    {
        var places = (
            from kind in messages.GroupBy(message => message.Kind)
            let isRoutine = kind.Count() > MaxRareMessages
            from message in kind.Index()
            select (message.Item.Name, Kind: kind.Key, Turn: (message.Index, isRoutine)))
            .DistinctBy(place => place.Name)
            .ToDictionary(place => place.Name, StringComparer.Ordinal);
        HashSet<string> struckKinds = new(StringComparer.Ordinal);
        return
        [
            .. from pick in menu
               let place = places[pick.Message]
               orderby place.Turn
               select (pick, struckKinds.Add(place.Kind)),
        ];
    }
}
