using Fundamentals.Charts.Diagrams;
using Fundamentals.Exercises.Repairs;
using Fundamentals.Simulator;
using static Fundamentals.Exercises.Repairs.Evidence;

namespace Fundamentals.Exercises;

/// <summary>Finds where the wrong price came from in a failed run of <see cref="PriceCache"/>.</summary>
internal static class PriceCacheHarm
{
    public static Harm FindStalePage(Shoppers shoppers, int savedEuros)
    {
        var trace = shoppers.Simulation.Trace;
        var page = shoppers.Served.Last(wait => wait.Result is PriceRow row && row.Euros != savedEuros);
        var shown = (PriceRow)page.Result!;
        var response = trace.ResponseTo(page);
        var served = response.Mark($"{response.Node} responds to {page.Client.Name} with {shown.Euros} EUR.");
        var saved = FindConfirmation(shoppers);
        if (!saved.Exists())
            return HarmOf($"{page.What} showed {shown.Euros} EUR, which the database never held.", served);

        // Each query creates a row, so the same object identifies the query that the page's price came from.
        var fill = trace.DeliveriesTo(response.Node).FirstOrDefault(each => ReferenceEquals(each.Message!.Body, shown));
        var change = trace.DeliveriesTo(PriceCacheShop.Database).FirstOrDefault(each => each.Message!.Body is SetPrice);
        var save = shoppers.Served.Last(wait => wait.What == PriceCacheShop.MayasSave);
        var when = fill.Id > change.Id ? $"after the change to {savedEuros} EUR" : "during Maya's save";
        var lateFill = fill.Id > save.EventsAtStart
            ? fill.Mark($"{fill.Node} gets {shown.Euros} EUR {when}, and serves it later.")
            : null;
        var confirmation = saved.Mark($"{saved.Node} tells Maya that {savedEuros} EUR is saved.");
        var sentence = $"{page.What} showed {shown.Euros} EUR from {response.Node} after Maya had saved {savedEuros} EUR.";
        return fill.Id > saved.Id
            ? HarmOf(sentence, confirmation, lateFill)
            : HarmOf(sentence, lateFill ?? confirmation, served);
    }

    public static Harm FindLostChange(Shoppers shoppers, int storedEuros)
    {
        var saved = FindConfirmation(shoppers);
        return HarmOf(
            $"Maya was told that her new price was saved while the database had {storedEuros} EUR.",
            saved.Mark($"{saved.Node} responds to Maya, but the database doesn't have her price."));
    }

    private static TraceEvent FindConfirmation(Shoppers shoppers) =>
        shoppers.Served.LastOrDefault(wait => wait.What == PriceCacheShop.MayasSave) is { } save
            ? shoppers.Simulation.Trace.ResponseTo(save)
            : default;
}
