using Fundamentals.Charts.Diagrams;
using Fundamentals.Exercises.Repairs;
using Fundamentals.Simulator;
using static Fundamentals.Exercises.Repairs.Evidence;

namespace Fundamentals.Exercises;

/// <summary>Finds what left the systems at odds in a failed run of <see cref="StockCheckout"/>.</summary>
internal sealed class StockCheckoutHarm(Shoppers shoppers, StockCheckout.Books books)
{
    private readonly Trace _trace = shoppers.Simulation.Trace;
    private readonly List<Change<OrderState?>> _order = shoppers.Changes.Of(() => books.Order);
    private readonly List<Change<int>> _charges = shoppers.Changes.Of(() => books.Charges);
    private readonly List<Change<string>> _copy = shoppers.Changes.Of(() => books.Copy);

    private string Status => books.Order?.ToString().ToLowerInvariant() ?? "not in the ledger";

    public Harm FindDoubleCharge() => HarmOf(
        $"Ann's card was charged with the key “{string.Join("”, and again with “", _charges.Select(KeyOf))}”.",
        _charges.Take(2).Select(MarkCharge));

    public Harm FindMismatch()
    {
        var card = books.Charges > 0 ? "was charged" : "wasn't charged";
        var copy = books.IsReserved ? "a copy is reserved" : "no copy is reserved";
        var sentence = $"Ann's order is {Status}, her card {card}, and {copy}.";
        var isOnlyReserved = books is { IsReserved: true, Charges: 0, Order: not OrderState.Paid };
        var hasRelease = _trace.DeliveriesTo("Stock").Any(request => request.Message!.Body is "release");

        // If a step is missing, there is none to mark.
        return isOnlyReserved && !hasRelease
            ? HarmOf($"{sentence} Stock never got “release”.")
            : HarmOf(sentence, MarkStatus(), MarkSideEffect());
    }

    public Harm FindMissedSale() =>
        HarmOf($"Ann's card was good and a copy was in stock, but her order is {Status}.", MarkStatus());

    private static string? KeyOf(Change<int> charge) => (charge.Step.Message?.Body as Charge)?.Key;

    private HarmMark? MarkSideEffect()
    {
        var isPaid = books.Order is OrderState.Paid;
        if (!isPaid && _charges is [.., var charge])
        {
            var delay = charge.Step.At - _trace.SendOf(charge.Step).At;
            return MarkRequest(charge, $"charges Ann when it arrives, {Words.Time(delay)} later");
        }

        var doesCopyMatch = books.IsReserved == isPaid;
        return doesCopyMatch
            ? null
            : MarkRequest(_copy.LastOrDefault(), $"leaves the copy {books.Copy} for the rest of the run");
    }

    private HarmMark? MarkStatus() => MarkRequest(_order.LastOrDefault(), $"saves the order as {Status}");

    private HarmMark? MarkCharge(Change<int> charge) =>
        MarkRequest(charge, $"charges Ann with the key “{KeyOf(charge)}”");

    // The reader's code is in the shop, so the mark goes where the request was sent.
    private HarmMark? MarkRequest<T>(Change<T> change, string effect) =>
        _trace.SendOf(change.Step).Mark($"This request {effect}.");
}
