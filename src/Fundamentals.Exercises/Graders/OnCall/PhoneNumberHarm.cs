using Fundamentals.Charts.Diagrams;
using Fundamentals.Exercises.Repairs;
using static Fundamentals.Exercises.Repairs.Evidence;

namespace Fundamentals.Exercises;

/// <summary>Describes the load that ends a failed run of <see cref="PhoneNumbers"/>.</summary>
internal static class PhoneNumberHarm
{
    public static Harm FindStaleLoad(Shoppers shoppers, string saved)
    {
        var trace = shoppers.Simulation.Trace;
        var load = shoppers.Waits[^1];
        var save = shoppers.Waits.Last(wait => wait.What.EndsWith(saved, StringComparison.Ordinal));
        var shown = $"{load.Result ?? "null"}";
        var sentSince = trace.SendsFrom(load.Client.Name).Within(save.EventsAtLastResult, load.EventsAtStart).ToList();

        // Sending an old number may be harmless if the new one is sent too.
        var isSavedSent = sentSince.Exists(sent => sent.Mentions(saved));
        var oldCopy = isSavedSent || shown == "" ? default : sentSince.Find(sent => sent.Mentions(shown));
        var sentence = $"Ann saved “{saved}”, and a later load showed “{shown}”.";
        if (oldCopy.Exists())
        {
            var reads = trace.DeliveriesTo(load.Client.Name).Within(save.EventsAtLastResult, oldCopy.Id).ToList();
            var source = trace.SendOf(reads.FindLast(response => response.Mentions(shown)));
            var readFrom = reads.Where(response => response.Mentions(shown) || response.Mentions(saved))
                .Select(response => response.Message!.From).Distinct().DefaultIfEmpty("no server");
            return HarmOf(
                sentence,
                source.Mark($"{source.Node} responds with the old “{shown}”."),
                oldCopy.Mark($"api copies “{shown}” after reading from {string.Join(", ", readFrom)}."));
        }

        return HarmOf(
            sentence,
            trace.MarkResult(shoppers.Waits[^2], $"api finishes {shoppers.Waits[^2].What}"),
            trace.MarkResult(load, $"api loads “{shown}”"));
    }

    public static Harm FindIdleServers(Shoppers shoppers)
    {
        var load = shoppers.Waits[^1];
        var requests = shoppers.Simulation.Trace.SendsFrom(load.Client.Name).During(load).ToList();
        var servers = string.Join(", ", requests.Select(sent => sent.Message!.To).Distinct().DefaultIfEmpty("no server"));
        return HarmOf(
            $"After the move, the load called {servers}, and neither db 4 nor db 5.",
            requests.FirstOrDefault().Mark($"The load calls {servers}."));
    }
}
