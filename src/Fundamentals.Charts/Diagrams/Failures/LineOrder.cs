using Fundamentals.Faults;
using Fundamentals.Tracing;

namespace Fundamentals.Charts.Diagrams;

/// <summary>Orders the lines so that few arrows cross another node, because no author has arranged them.</summary>
internal static class LineOrder
{
    /// <summary>Moves one line at a time, for as long as that shortens the arrows.</summary>
    /// <remarks>Each side of a partition stays together whatever that costs, so that one barrier shows it.</remarks>
    public static List<string> Untangle(List<string> lines, List<Flight> flights, Fault? partition)
    {
        var drawn = flights.FindAll(flight =>
            lines.Contains(flight.Message.From) && lines.Contains(flight.Message.To));
        while (true)
        {
            var best = Moves(lines).Prepend(lines).MinBy(order => (CountBarriers(order), LengthOf(drawn, order)))!;
            if (best == lines)
                return lines;
            lines = best;
        }

        int CountBarriers(List<string> order) =>
            partition is null ? 0 : Barriers.RowsBelow(partition, order, nodes: []).Count();
    }

    private static int LengthOf(List<Flight> flights, List<string> order) =>
        flights.Sum(flight => Math.Abs(order.IndexOf(flight.Message.From) - order.IndexOf(flight.Message.To)));

    // The lowest lines are tried first, so that the first user stays at the top if it makes no difference.
    private static IEnumerable<List<string>> Moves(List<string> lines)
    {
        foreach (var line in Enumerable.Reverse(lines))
        {
            var others = lines.FindAll(other => other != line);
            for (var place = others.Count; place >= 0; place--)
                yield return [.. others[..place], line, .. others[place..]];
        }
    }
}
