namespace Fundamentals.Tracing;

/// <summary>Message counts for one body type or one link.</summary>
/// <param name="Name">The name of the body type or link.</param>
/// <param name="Sent">The number sent.</param>
/// <param name="Copied">The number of duplicates that the network made.</param>
/// <param name="Delivered">The number delivered, including duplicates.</param>
/// <param name="Dropped">The number lost or discarded on arrival, including duplicates.</param>
public sealed record MessageCount(string Name, int Sent, int Copied, int Delivered, int Dropped)
{
    /// <summary>Gets the number still in flight.</summary>
    public int UnderWay => Total - Delivered - Dropped;

    /// <summary>Gets the number sent plus the number of duplicates.</summary>
    public int Total => Sent + Copied;
}

/// <summary>Counts the messages in a trace.</summary>
public static class MessageCounts
{
    /// <summary>Counts messages by body type, most frequent first.</summary>
    /// <param name="trace">The trace. A message counts if the trace includes its send, delivery or drop.</param>
    public static IReadOnlyList<MessageCount> CountByType(this Trace trace) => Count(trace, message => BodyType.NameOf(message.Body));

    /// <summary>Counts messages by sender and receiver, busiest link first.</summary>
    /// <inheritdoc cref="CountByType"/>
    public static IReadOnlyList<MessageCount> CountByLink(this Trace trace) => Count(trace, message => $"{message.From} → {message.To}");

    private static List<MessageCount> Count(Trace trace, Func<Message, string> nameOf) =>
    [
        .. Flights.Of(trace)
            .GroupBy(flight => nameOf(flight.Message), StringComparer.Ordinal)
            .Select(group => new MessageCount(
                group.Key,
                group.Count(flight => !flight.IsCopy),
                group.Count(flight => flight.IsCopy),
                group.Count(flight => flight.Arrived),
                group.Count(flight => flight.Dropped is not null)))
            .OrderByDescending(count => count.Total)
            .ThenBy(count => count.Name, StringComparer.Ordinal),
    ];
}
