using Fundamentals.Charts.Diagrams;
using Fundamentals.Exercises.Repairs;
using Fundamentals.Simulator;
using static Fundamentals.Exercises.Repairs.Evidence;

namespace Fundamentals.Exercises;

/// <summary>Finds what happened to Ann's money in a failed run of <see cref="TopUps"/>.</summary>
internal sealed class TopUpHarm(Shoppers shoppers, TopUps.Books books)
{
    private readonly Trace _trace = shoppers.Simulation.Trace;
    private readonly List<Change<int>> _charged = shoppers.Changes.Of(() => books.ChargedEuros);
    private readonly List<Change<int>> _surplus = shoppers.Changes.Of(() => books.Balance - books.UnspentEuros);

    public Harm FindOvercharge() => HarmOf(
        $"The bank has charged Ann {string.Join(" + ", _charged.Select(EurosOf))} euros, "
            + $"and her wallet on the primary holds {books.Balance}.",
        _charged.TakeLast(2).Select(MarkCharge));

    public Harm FindImbalance()
    {
        // Every top-up unbalances the books for a moment, so only the gap that never closed counts.
        var gap = _surplus.FindLast(change => Math.Sign(change.Before) != Math.Sign(change.After));
        var charge = _charged.Find(each => each.Step.Id == gap.Step.Id);
        var surplus = books.Balance - books.UnspentEuros;
        var difference = surplus > 0 ? $"{surplus} too many" : $"{-surplus} too few";
        return HarmOf(
            $"Ann's wallet ended up with {books.Balance} euros, which is {difference}.",
            MarkCharge(charge)
                ?? gap.Step.Mark($"The wallet changes by {EurosOf(gap):+0;-0} euros, and never balances again."));
    }

    public Harm? FindMissingTopUp()
    {
        if (books.IsToppedUp)
            return null;
        var sentence = $"Ann was left waiting for a top-up, with {books.Balance} euros in her wallet";
        var charge = _charged.LastOrDefault();
        if (books.UnspentEuros > books.Balance)
            return HarmOf($"{sentence} instead of the {books.UnspentEuros} that she had paid for.", MarkCharge(charge));

        var since = Math.Max(charge.Step.Id, shoppers.Waits.LastOrDefault()?.EventsAtStart ?? 0);
        var ignored = _trace.DeliveriesTo("bank").FirstOrDefault(each => each.Id > since);
        var caption = $"The bank charges nothing for this request, with the key “{KeyOf(ignored)}”.";
        return HarmOf($"{sentence}.", _trace.SendOf(ignored).Mark(caption));
    }

    private static int EurosOf(Change<int> change) => change.After - change.Before;

    private static string? KeyOf(TraceEvent request) => (request.Message?.Body as Charge)?.Key;

    private HarmMark? MarkCharge(Change<int> charge) => _trace.SendOf(charge.Step)
        .Mark($"This request charges {EurosOf(charge)} euros with the key “{KeyOf(charge.Step)}”.");
}
