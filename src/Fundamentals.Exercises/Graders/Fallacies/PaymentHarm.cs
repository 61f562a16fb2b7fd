using Fundamentals.Charts.Diagrams;
using Fundamentals.Exercises.Repairs;
using Fundamentals.Histories;
using Fundamentals.Simulator;
using static Fundamentals.Exercises.Repairs.Evidence;

namespace Fundamentals.Exercises;

/// <summary>Finds the extra or missing charge in a failed run of <see cref="PaymentCluster"/>.</summary>
internal sealed class PaymentHarm(Shoppers shoppers, LedgerAudit audit)
{
    private const string Ledger = PaymentCluster.LedgerName;

    private readonly Trace _trace = shoppers.Simulation.Trace;
    private readonly List<Change<string[]>> _charges = shoppers.Changes.Of(audit.Charges);

    private List<Change<string[]>> ChargedOrders => _charges.ConvertAll(change => change with
    {
        Before = Array.ConvertAll(change.Before, audit.OrderOf),
        After = Array.ConvertAll(change.After, audit.OrderOf),
    });

    public Harm FindDoubleCharge()
    {
        var repeats = audit.Charges.GroupBy(audit.OrderOf).MaxBy(group => group.Count())!;
        if (repeats.Count() == 1)
        {
            return HarmOf(
                $"The ledger has {audit.Charges.Count} charges for {string.Join(" and ", audit.Placed)}.",
                _charges.LastOrDefault().Step.Mark("The ledger adds one charge too many."));
        }

        var sentence = $"The ledger has {repeats.Count()} charges for {repeats.Key}.";
        var steps = ChargedOrders.StepsThatAdd(repeats.Key);
        var first = steps.FirstOrDefault();
        var last = steps.LastOrDefault();
        return HarmOf(
            sentence,
            last.Mark($"The ledger charges {repeats.Key} again{DescribeSender(last)}."),
            first.Mark($"The ledger charges {repeats.Key}{DescribeSender(first)}."));
    }

    /// <summary>Describes a confirmed order that the ledger lacks.</summary>
    public Harm FindMissingCharge()
    {
        var order = audit.FindUnpaid()!;
        var payment = shoppers.Served[audit.Confirmed.IndexOf(order)];
        if (ChargedOrders.StepsThatRemove(order) is [.., var removal])
        {
            return HarmOf(
                $"The shop confirmed {order}, but the ledger deleted its charge.",
                removal.Mark($"The ledger deletes the charge for {order}."));
        }

        var held = audit.Charges is [] ? "no charge" : $"only “{string.Join("”, “", audit.Charges)}”";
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
