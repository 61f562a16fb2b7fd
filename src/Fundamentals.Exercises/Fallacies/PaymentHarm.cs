using Fundamentals.Charts.Diagrams;
using Fundamentals.Exercises.Repairs;
using Fundamentals.Histories;
using Fundamentals.Simulator;
using static Fundamentals.Exercises.Repairs.Evidence;

namespace Fundamentals.Exercises;

/// <summary>Finds the extra or missing charge in a failed run of <see cref="PaymentCluster"/>.</summary>
internal sealed class PaymentHarm(Shoppers shoppers, List<string> charges)
{
    private const string Ledger = PaymentCluster.LedgerName;

    private readonly Trace _trace = shoppers.Simulation.Trace;
    private readonly List<Change<string[]>> _charges = shoppers.Changes.Of(charges);

    public Harm FindDoubleCharge()
    {
        var repeats = charges.GroupBy(order => order).MaxBy(group => group.Count())!;
        var sentence = $"The ledger has {repeats.Count()} charges for {repeats.Key}.";
        var steps = _charges.StepsThatAdd(repeats.Key);
        var first = steps.FirstOrDefault();
        var last = steps.LastOrDefault();
        return HarmOf(
            sentence,
            last.Mark($"The ledger charges {repeats.Key} again{DescribeSender(last)}."),
            first.Mark($"The ledger charges {repeats.Key}{DescribeSender(first)}."));
    }

    /// <summary>Describes a confirmed order that the ledger lacks.</summary>
    /// <param name="confirmed">The orders, in the order in which their payments ended.</param>
    public Harm FindMissingCharge(List<string> confirmed)
    {
        var (order, payment) = confirmed.Zip(shoppers.Served).First(each => !charges.Contains(each.First));
        if (_charges.StepsThatRemove(order) is [.., var removal])
        {
            return HarmOf(
                $"The shop confirmed {order}, but the ledger deleted its charge.",
                removal.Mark($"The ledger deletes the charge for {order}."));
        }

        var held = charges is [] ? "no charge" : $"only “{string.Join("”, “", charges)}”";
        var sentence = $"The shop confirmed {order} while the ledger had {held}.";
        return HarmOf(sentence, MarkConfirmation(payment, order), MarkAttempt(payment, order));
    }

    private string DescribeSender(TraceEvent step) => step switch
    {
        { Kind: not TraceKind.Deliver } => "",
        _ when _trace.IsDuplicate(step) => $", on a duplicate of {step.Message!.From}'s message",
        _ => $", on a message from {step.Message!.From}",
    };

    private HarmMark? MarkConfirmation(ShopperWait payment, string order)
    {
        var response = _trace.ResponseTo(payment);
        if (response.Message is null or { Body: Refusal })
            return _trace.LastStepOf(payment).Mark($"The shop treats {order} as paid.");

        var request = _trace.CausesOf(response).FirstOrDefault(each => each.Message?.Request == response.Message.Request);
        var firstSent = _trace.SendsFrom(response.Node).First(sent => sent.Id > request.Id);
        var hasCalledNobody = request.Exists() && firstSent.Id == response.Id;
        return hasCalledNobody && response.Node != Ledger
            ? response.Mark($"{response.Node} responds to {order} without calling the ledger.")
            : response.Mark($"{response.Node} responds while {order} has no charge.");
    }

    private HarmMark? MarkAttempt(ShopperWait payment, string order)
    {
        // The server that confirmed is the one whose earlier attempt explains its response.
        var server = _trace.ResponseTo(payment).Node;
        var attempts = _trace.SendsTo(Ledger).Where(each => each.Mentions(order)).ToList();
        var sent = attempts.LastOrDefault(each => each.Node == server, defaultValue: attempts.LastOrDefault());
        if (_trace.IsRefused(sent))
            return sent.Mark($"{sent.Node} sends {order} to the ledger, but that call is refused.");
        return _trace.ArrivalOf(sent).Mark($"The ledger gets this message, and doesn't add “{order}”.")
            ?? sent.Mark($"{sent.Node} sends {order}, but the ledger doesn't get it before the confirmation.");
    }
}
