using Fundamentals.Charts.Diagrams;
using Fundamentals.Exercises.Repairs;
using Fundamentals.Faults;
using Fundamentals.Messaging;
using Fundamentals.Simulator;
using static Fundamentals.Exercises.Repairs.Evidence;

namespace Fundamentals.Exercises;

/// <summary>Follows the repeated or missing line in a failed run of <see cref="OrderFlow"/>.</summary>
internal sealed class OrderFlowHarm(Shoppers shoppers, List<OrderLine> outbox, List<OrderLine> packed)
{
    private readonly Trace _trace = shoppers.Simulation.Trace;
    private readonly List<Change<OrderLine[]>> _outbox = shoppers.Changes.Of(outbox);
    private readonly List<Change<OrderLine[]>> _packed = shoppers.Changes.Of(packed);

    private IEnumerable<TraceEvent> Deliveries => _trace.DeliveriesTo(OrderFlow.WarehouseName);

    public Harm FindRepeat()
    {
        var line = packed.GroupBy(each => each).MaxBy(group => group.Count())!.Key;
        var steps = _packed.StepsThatAdd(line);
        var first = steps.FirstOrDefault();
        var last = steps.LastOrDefault();
        return HarmOf(
            $"The warehouse packed {line}{DescribeNumber(first)}, and then packed it again{DescribeNumber(last)}.",
            last.Mark($"The warehouse packs {line} again{DescribeNumber(last)}."),
            first.Mark($"The warehouse packs {line}{DescribeNumber(first)}."));
    }

    public Harm FindMissing()
    {
        var ordered = OrderFlow.Lines;
        if (ordered.Except(packed).FirstOrDefault() is not { } line)
            return HarmOf($"The warehouse packed {packed.Except(ordered).FirstOrDefault()}, which nobody ordered.");
        if (_packed.StepsThatRemove(line) is [.., var removal])
            return HarmOf($"The warehouse packed and then removed {line}.", removal.Mark($"This step removes {line}."));

        var delivery = Deliveries.FirstOrDefault(each => each.Mentions($"{line}"));
        if (delivery.Exists())
        {
            return HarmOf(
                $"The warehouse got {line} and didn't pack it.",
                delivery.Mark($"The warehouse gets {line}{DescribeNumber(delivery)}, and doesn't pack it."));
        }

        return outbox.Contains(line)
            ? HarmOf($"{line} is still in the outbox, and was never packed.")
            : FindDeletion(line);
    }

    private static string DescribeNumber(TraceEvent step) =>
        step.Message?.Body is Deliver delivery ? $" (message {delivery.Number})" : "";

    private static bool MentionsAnyLine(TraceEvent happened) => OrderFlow.Lines.Any(line => happened.Mentions($"{line}"));

    private Harm FindDeletion(OrderLine line)
    {
        var allPublishes = _trace.SendsTo(OrderFlow.QueueName).Where(sent => sent.Message!.Body is Publish).ToList();
        var publishes = allPublishes.FindAll(sent => sent.Mentions($"{line}"));
        var hasReachedQueue = publishes.Exists(sent => _trace.ArrivalOf(sent).Exists());
        if (hasReachedQueue && FindBlockedQueue(line) is { } blocked)
            return blocked;

        // A message that shows no line could hold any, and then the deletion may have been right.
        var mayBeDisguised = !allPublishes.Concat(Deliveries).All(MentionsAnyLine);
        if (hasReachedQueue || mayBeDisguised || _outbox.StepsThatRemove(line) is not [.., var deletion])
            return HarmOf($"{line} was never packed, and it's no longer in the outbox.");

        var actor = _trace.IsDuplicate(deletion) ? "A duplicate request" : "This step";
        var lastPublish = publishes.LastOrDefault();
        var fate = _trace.IsRefused(lastPublish) ? "is refused" : "never reaches the queue";
        var lostPublish = lastPublish.Mark($"This publish of {line} {fate}.");
        if (FindOldRequest(deletion, lastPublish) is { Message: { } request } old)
        {
            var name = Fault.NameOf(request.Body);
            return HarmOf(
                $"{line} was lost: its publish failed, and an old “{name}” reached the database in the meantime.",
                lostPublish,
                old.Mark($"This request is late or repeated. After it, the relay never publishes {line}."));
        }

        return HarmOf(
            $"{line} was deleted from the outbox, but never {(publishes is [] ? "published" : "reached the queue")}.",
            deletion.Mark($"{actor} deletes {line}, which the queue never got."),
            lostPublish ?? MarkDeleteRequest(deletion, line));
    }

    // A design may move a batch out of the outbox when it's read, and drop it only on a later request.
    private TraceEvent FindOldRequest(TraceEvent deletion, TraceEvent publish)
    {
        if (publish.Id < deletion.Id)
            return default;
        var deletionSentAt = _trace.SendOf(deletion).At;
        return _trace.DeliveriesTo(OrderFlow.DatabaseName)
            .Where(each => each.Id > deletion.Id && each.Message!.From == OrderFlow.RelayName)
            .FirstOrDefault(each => _trace.SendOf(each).At < deletionSentAt);
    }

    private Harm? FindBlockedQueue(OrderLine line)
    {
        var acknowledged = _trace.DeliveriesTo(OrderFlow.QueueName)
            .Select(each => each.Message!.Body).OfType<Acknowledge>().Select(ack => ack.Number).ToHashSet();
        var answered = _trace.SendsTo(OrderFlow.QueueName).Select(sent => sent.Cause).ToHashSet();
        var ignored = Deliveries.Where(each => !answered.Contains(each.Id))
            .FirstOrDefault(each => each.Message!.Body is Deliver message && !acknowledged.Contains(message.Number));
        return !ignored.Exists() ? null : HarmOf(
            $"{line} was never packed. It's waiting in the queue, behind messages that were never acknowledged.",
            ignored.Mark($"The warehouse doesn't acknowledge this delivery{DescribeNumber(ignored)}."));
    }

    private HarmMark? MarkDeleteRequest(TraceEvent deletion, OrderLine line)
    {
        if (_trace.IsDuplicate(deletion))
            return _trace.ArrivalOf(deletion).Mark($"The request's first delivery doesn't delete {line}.");
        var request = _trace.SendOf(deletion);
        var isEarly = request.Id < _outbox.StepsThatAdd(line).FirstOrDefault().Id;
        return request.Mark(isEarly
            ? $"{request.Node} sends this request before {line} is in the outbox."
            : $"{request.Node} sends this request without having published {line}.");
    }
}
