using Fundamentals.Charts.Diagrams;
using Fundamentals.Exercises.Repairs;
using Fundamentals.Simulator;
using static Fundamentals.Exercises.Repairs.Evidence;

namespace Fundamentals.Exercises;

/// <summary>Finds where the wrong price came from in a failed run of <see cref="PriceCache"/>.</summary>
internal static class PriceCacheHarm
{
    public static Harm FindStalePage(Trace trace, ShopperWait page, PriceSave? missed)
    {
        var shown = (PriceRow)page.Result!;
        var response = trace.ResponseTo(page);
        var served = response.Mark($"{response.Node} responds to {page.Client.Name} with {shown.Euros} EUR.");
        if (missed is null)
            return HarmOf($"{page.What} showed {shown.Euros} EUR, which the database never held.", served);

        // Each query creates a row, so the same object identifies the query that the page's price came from.
        var fill = trace.DeliveriesTo(response.Node)
            .LastOrDefault(each => each.Id < response.Id && ReferenceEquals(each.Message!.Body, shown));
        var change = trace.DeliveriesTo(PriceCacheShop.Database)
            .FirstOrDefault(each => each.Message!.Body is SetPrice write && write.Euros == missed.Euros);
        var when = fill.Id > change.Id ? $"after the change to {missed.Euros} EUR" : $"during {missed.Wait.What}";
        var lateFill = fill.Id > missed.Wait.EventsAtStart
            ? fill.Mark($"{fill.Node} gets {shown.Euros} EUR {when}, and serves it later.")
            : null;
        var saved = trace.ResponseTo(missed.Wait);
        var confirmation = saved.Mark($"{saved.Node} tells {missed.Editor} that {missed.Euros} EUR is saved.");
        var sentence = $"{page.What} showed {shown.Euros} EUR from {response.Node} "
            + $"after {missed.Editor} had saved {missed.Euros} EUR.";
        var lookup = trace.CausesOf(response).FirstOrDefault(cause => cause.Kind is TraceKind.Deliver);
        if (lateFill is null && IsAnswerToEarlierPage(trace, lookup, page))
        {
            var reuse = $"It reused a response that {lookup.Message!.From} had sent for an earlier request.";
            var stale = lookup.Mark($"This response was sent before {page.What} was requested.");
            return HarmOf($"{sentence} {reuse}", stale, served);
        }

        return fill.Id > saved.Id
            ? HarmOf(sentence, confirmation, lateFill)
            : HarmOf(sentence, lateFill ?? confirmation, served);
    }

    public static Harm FindLostChange(Trace trace, PriceSave lost, int storedEuros)
    {
        var saved = trace.ResponseTo(lost.Wait);
        return HarmOf(
            $"{lost.Editor} was told that {lost.Euros} EUR was saved while the database had {storedEuros} EUR.",
            saved.Mark($"{saved.Node} responds to {lost.Editor}, but the database doesn't have that price."));
    }

    private static bool IsAnswerToEarlierPage(Trace trace, TraceEvent lookup, ShopperWait page) =>
        lookup is { Kind: TraceKind.Deliver, Message.Request: > 0 }
        && lookup.Message.From != page.Client.Name
        && trace.SendOf(lookup).Id <= page.EventsAtStart;
}
