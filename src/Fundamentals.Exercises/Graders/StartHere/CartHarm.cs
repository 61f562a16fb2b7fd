using Fundamentals.Charts.Diagrams;
using Fundamentals.Exercises.Repairs;
using Fundamentals.Histories;
using Fundamentals.Simulator;
using static Fundamentals.Exercises.Repairs.Evidence;

namespace Fundamentals.Exercises;

/// <summary>Finds what happened to Ann's cart in a failed run of <see cref="CartReplication"/>.</summary>
internal sealed class CartHarm(Shoppers shoppers, CartWatcher left, CartWatcher right)
{
    private const string Left = CartReplication.Left, Right = CartReplication.Right;

    private readonly Trace _trace = shoppers.Simulation.Trace;

    private TraceEvent LastToRight => _trace.SendsTo(Right).LastOrDefault(sent => sent.Node == Left);

    public Harm FindRollback()
    {
        var changes = right.ListChanges().ToList();
        var (newer, older, step) = changes.FindLast(change => right.IsOlder(change.After, than: change.Before));
        var stored = changes.Find(change => change.After == newer).Step;
        return HarmOf(
            $"The cart on right went back from {Describe(newer)} to {Describe(older)}.",
            stored.Mark($"right stores {Describe(newer)}."),
            step.Mark($"right replaces {Describe(newer)} with {Describe(older)}."));
    }

    public Harm FindIgnoredWrite(CartSave save) => HarmOf(
        $"Ann's save of {save.Cart} succeeded while left showed {Describe(left.Cart)}.",
        ResponseTo(save).Mark($"left acknowledges {save.Cart} without showing that cart."));

    public Harm FindFailedSave(CartSave save)
    {
        var step = _trace.Events.LastOrDefault(happened => happened.IsStep() && happened.Node == save.Device);
        if (step.Message?.Body is Refusal refusal)
        {
            return HarmOf(
                $"Ann's save of {save.Cart} failed with “{refusal.Reason.TrimEnd('.')}”.",
                ResponseTo(save).Mark("left responds to Ann's save with an error."));
        }

        return HarmOf(
            $"Ann's save of {save.Cart} timed out.",
            _trace.ArrivalOf(step).Mark("left gets Ann's save, and doesn't respond in time."));
    }

    public Harm FindDisagreement()
    {
        var stored = left.ListChanges().LastOrDefault().Step;
        var sentence = $"Ann's cart ended up with {Describe(left.Cart)} on left, but {Describe(right.Cart)} on right.";
        if ((MarkFateOfCopy() ?? MarkLastContact(stored)) is { } mark)
            return HarmOf(sentence, stored.Mark($"left stores {Describe(left.Cart)}."), mark);

        // What's missing is a step, so there is none to mark.
        var length = Words.Time(shoppers.Simulation.Now);
        return LastToRight.Exists()
            ? HarmOf($"{sentence} In a run of {length}, left last tried to reach right at {Words.Time(LastToRight.At)}.")
            : HarmOf($"{sentence} left never sent right anything.");
    }

    private static string Describe(string? cart) => cart ?? "no books";

    private TraceEvent ResponseTo(CartSave save) => _trace.SendOf(_trace.DeliveriesTo(save.Device).LastOrDefault());

    private HarmMark? MarkFateOfCopy()
    {
        if (left.Cart is not { } cart)
            return null;
        var changes = right.ListChanges().ToList();
        if (changes.Exists(change => change.After == cart))
            return changes[^1].Step.Mark($"right stores {Describe(right.Cart)}, and keeps that to the end.");
        var copy = _trace.DeliveriesTo(Right).FirstOrDefault(delivery => delivery.Mentions(cart));
        return copy.Mark($"right gets {cart}, and doesn't store that cart.");
    }

    private HarmMark? MarkLastContact(TraceEvent stored)
    {
        var since = Math.Max(stored.Id, LastToRight.Id);
        var heard = _trace.DeliveriesTo(Left).FirstOrDefault(each => each.Id > since && each.Message!.From == Right);
        return heard.Message?.Body is Refusal
            ? heard.Mark("left's call to right fails with an error, and left never sends it anything again.")
            : heard.Mark("left hears from right, and never sends it anything again.");
    }
}
