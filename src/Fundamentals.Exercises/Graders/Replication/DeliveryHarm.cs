using Fundamentals.Charts.Diagrams;
using Fundamentals.Exercises.Repairs;
using Fundamentals.Simulator;
using static Fundamentals.Exercises.Repairs.Evidence;

namespace Fundamentals.Exercises;

/// <summary>Finds the writes that damaged the list, in a failed run of <see cref="DeliveryJob"/>.</summary>
internal sealed class DeliveryHarm(Shoppers shoppers, List<string> deliveries)
{
    // Several times a healthy link's latency.
    private static readonly TimeSpan NotableDelay = 100.Milliseconds;

    private readonly Trace _trace = shoppers.Simulation.Trace;
    private readonly List<Change<string[]>> _changes = shoppers.Changes.Of(deliveries);

    private string Contents => deliveries is [] ? "nothing" : $"“{string.Join(", ", deliveries)}”";

    public Harm FindLoss(string order)
    {
        var addition = _changes.StepsThatAdd(order).LastOrDefault();
        var removal = _changes.StepsThatRemove(order).LastOrDefault();
        return HarmOf(
            $"The {order} was on the list until {Describe(removal)} erased it, leaving {Contents}.",
            MarkAddition(addition, order),
            MarkWrite(removal, $"erases the {order}"));
    }

    public Harm FindDuplicate()
    {
        var order = deliveries.CountBy(each => each).First(each => each.Value > 1).Key;
        return HarmOf(
            $"The {order} was ordered once, but the list has {Contents}.",
            _changes.StepsThatAdd(order).TakeLast(2).Select(step => MarkAddition(step, order)));
    }

    public Harm FindInvention(string entry) => HarmOf(
        $"No customer had ordered “{entry}”, but it's on the list.",
        MarkWrite(_changes.StepsThatAdd(entry).LastOrDefault(), "adds that entry"));

    public Harm FindFalseConfirmation(string order)
    {
        var wait = shoppers.Served.First(each => order.Equals(each.Result));
        var response = _trace.ResponseTo(wait);
        return HarmOf(
            $"{wait.Client.Name}'s {order} was confirmed, but the list has {Contents}.",
            response.Mark($"{response.Node} confirms the {order}, which isn't on the list."));
    }

    /// <summary>Describes an order that workers kept turning away, or returns null if none did.</summary>
    public Harm? FindRefusedOrder()
    {
        if (shoppers.Waits.Find(each => each.End is null) is not { } wait)
            return null;
        var refusals = _trace.SendsTo(wait.Client.Name).Where(sent => sent.Message!.Body is false).ToList();
        var waited = Words.Time(shoppers.Simulation.Now - wait.Start);
        return refusals is not [var first, _, ..] ? null : HarmOf(
            $"After {waited}, {wait.What} still wasn't confirmed. The workers returned false {refusals.Count} times.",
            first.Mark($"{first.Node} turns {wait.What} away for the first time."));
    }

    private HarmMark? MarkAddition(TraceEvent step, string order) => MarkWrite(step, $"adds the {order}");

    private HarmMark? MarkWrite(TraceEvent step, string effect)
    {
        var sent = _trace.SendOf(step);
        var delay = sent.Exists() ? step.At - sent.At : TimeSpan.Zero;
        var age = delay >= NotableDelay ? $", sent {Words.Time(delay)} earlier," : "";
        return step.Mark($"Here {Describe(step)}{age} {effect}.");
    }

    private string Describe(TraceEvent step)
    {
        if (step.Kind is not TraceKind.Deliver || !DeliveryDepot.Workers.Contains(step.Message!.From))
            return "a write";
        return $"{(_trace.IsDuplicate(step) ? "a duplicate of " : "")}{step.Message.From}'s write";
    }
}
