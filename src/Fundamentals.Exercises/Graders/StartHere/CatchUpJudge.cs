using Fundamentals.Exercises.Checking;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises;

/// <summary>Finds out from a run what is wrong with the stores. Of what they send it knows nothing but when, and its text.</summary>
internal sealed class CatchUpJudge(CatchUpRun run)
{
    private readonly CatchUpWorld _world = run.World;
    private readonly List<TraceEvent> _sent = [.. run.Trace.Events.Where(happened => happened.Kind == TraceKind.Send && IsBetweenNodes(happened.Message!))];

    // What was sent when there was nothing left to send. What the last reads brought about does not count.
    private int LateCount => _sent.Count(sent => sent.At >= run.SilentFrom && sent.At < run.SilentFrom + TimeSpan.FromMinutes(1));

    public Finding Find() => Failed() ?? Waits() ?? NoText() ?? ThroughTheCut() ?? WentBack() ?? Missing() ?? StillSends()
        ?? InventsAValue() ?? new Finding(_world.Expected);

    private Finding? Failed()
    {
        if (run.Failure is not { } failure)
            return null;

        // What the message goes on with, how to have the run again, is of use only to who can make it.
        var text = failure.Message.Split(" To reproduce:")[0];
        return failure switch
        {
            LeftSimulationException or DeadlockException => new(text, "Your store blocks the simulation, so no "
                + "message can arrive and the clock can't advance. Return from the handler: use node.SetTimer instead "
                + "of sleeping, and messages instead of locks or tasks.") { IsEnough = true, CannotSimulate = true },
            { InnerException: NeverReturnsException } => new(text, "Your store sends in an infinite loop. The "
                + "acknowledgment can't arrive until the handler returns, so send once, set a timer and retry from "
                + "TimerFired."),
            { InnerException: null } => new(text.Split(": it may be in an infinite loop")[0],
                "Your store never goes idle, so the run was stopped after 250,000 events. Wait about a second between "
                + "retries, and don't acknowledge acknowledgments."),
            _ => new(text, "Your store threw an exception, which ended the run."),
        };
    }

    private Finding? Waits()
    {
        if (run.Unanswered.Count == 0)
            return null;
        var (at, node, what, isRead) = run.Unanswered[0];
        return new(
            $"{node} did not respond to {what} within 1 s; the request was sent at {CatchUpWorld.InSeconds(at)}",
            isRead
                ? "Your store keeps a reader waiting. Answer every read with node.Reply from local state, because "
                    + "the other replica is unreachable during a partition."
                : "Your store keeps Ann waiting. Acknowledge her write immediately with node.Reply, and replicate in "
                    + "the background, because the other replica can't respond during a partition.");
    }

    private Finding? NoText()
    {
        var seen = run.Watched.Concat(run.Last).FirstOrDefault(seen => seen.Answer is not string);
        return seen.Answer is null ? null : new(
            $"{seen.Node} answered Read({seen.Key}) with {seen.Answer}, a {seen.Answer.GetType().Name}",
            "Your store responds to a read with the wrong type. Reply with the value itself, as a string.");
    }

    private Finding? ThroughTheCut()
    {
        if (_world.Cut is not var (from, to))
            return null;
        foreach (var seen in run.Watched.Where(seen => seen.At < to && AgeOf(seen) >= 0))
        {
            var written = _world.Writes.First(write => write.Key == seen.Key && write.Value == (string)seen.Answer);
            if (written.At > from)
            {
                return new(
                    $"{seen.Node} had {seen} at {Time(seen)}, during the partition; it was written at {CatchUpWorld.InSeconds(written.At)}",
                    "A value reached the other replica during the partition, so your two stores share memory. Look "
                        + "for a static field or a shared instance. Nodes may communicate only through messages.");
            }
        }

        return null;
    }

    private Finding? WentBack()
    {
        foreach (var key in _world.Keys)
        {
            Seen newest = default;
            foreach (var seen in run.Watched.Concat(run.Last).Where(seen => seen.Node == _world.Reader && seen.Key == key))
            {
                if (newest.Key is not null && AgeOf(seen) < AgeOf(newest))
                {
                    return new(
                        $"{seen.Node} had {newest} at {Time(newest)}, and {seen} at {Time(seen)}",
                        "Your store goes back to an older value, because a delayed update overwrites a newer one. "
                            + "Give each update a version, and apply it only if it is newer than the stored one.");
                }

                newest = seen;
            }
        }

        return null;
    }

    private Finding? Missing()
    {
        var wrong = run.Last.Where(seen => (string)seen.Answer != _world.Newest(seen.Key)).ToList();
        return wrong.Count == 0 ? null : new(
            $"in the end {wrong[0].Node} has {string.Join(", ", run.Last.Where(seen => seen.Node == wrong[0].Node))}",
            wrong[0].Node == _world.Writer ? "The replica that accepted the write does not have the latest value "
                + "itself. Store it locally before you replicate it." : _world.WhyMissing ?? WhyMissing(wrong[0]));
    }

    /// <summary>Finds out why the reader has not got the newest value of a key.</summary>
    private string WhyMissing(Seen last)
    {
        var copies = _sent.Where(sent => sent.Node == _world.Writer).ToList();
        if (_sent.Exists(sent => sent.Node == _world.Reader && IsCausedByClient(sent)))
            return "Your store replicates only when a client reads, so the first read is stale, and so is every read "
                + "during a partition. Use a timer to retry in the background.";
        if (copies.Count == 0)
            return "Your store never sends anything to the other replica.";
        const string neverKeeps = "The latest update was delivered or is still being retried, but the other replica "
            + "does not apply it. Check how you handle incoming updates and compare versions.";
        if (Arrived(_world.Newest(last.Key)))
        {
            return LateCount > 0 || AgeOf(last) < 0
                ? neverKeeps
                : "The latest value arrived, but the other replica ignored it, or a delayed update overwrote it. Give "
                    + "each update a version, and apply it only if it is newer than the one stored for that key.";
        }

        if (!run.Trace.Events.Any(happened => happened.Kind == TraceKind.Timer))
        {
            return copies.Count <= _world.Writes.Count
                ? "Your store sends each update only once, so a dropped update never arrives. Keep it and retry on a "
                    + "timer until it is acknowledged."
                : "Your store retries only when another message arrives, and none arrives after the last write. Retry "
                    + "on a timer.";
        }

        if (_world.Cut is { } cut && copies[^1].At < cut.To)
            return "Your store gives up before the partition heals. A partition can outlast any retry limit, so keep "
                + "retrying until the update is acknowledged.";
        if (LateCount > 0)
            return neverKeeps;
        return _world.Writes.Any(write => Arrived(write.Value))
            ? "Your store stopped retrying an update that never arrived. An acknowledgment covers exactly one update, "
                + "so an ack for an older version must not cancel retries of a newer one. Also track pending updates "
                + "separately for each key."
            : "At the end of the run, the other replica is still missing the latest values.";
    }

    private Finding? StillSends() => LateCount == 0 ? null : new(
        $"{_world.Reader} has the latest values, but the replicas exchanged {LateCount} more messages in the last of the ten minutes",
        "The replicas have converged, but your store keeps sending. Acknowledge every update, even a duplicate or "
            + "stale one, and stop retrying once it is acknowledged.");

    private Finding? InventsAValue()
    {
        var seen = run.Unwritten.Find(seen => seen.Answer is not "nothing");
        return seen.Answer is null ? null : new(
            $"{seen.Node} has {seen}",
            "Your store must respond with \"nothing\" for a key that has no value.")
        {
            Counterexample = ($"Read({seen.Key}), a key that was never written", "\"nothing\""),
        };
    }

    private int AgeOf(Seen seen) => _world.Age(seen.Key, (string)seen.Answer);

    /// <summary>Whether a message that mentions a value has arrived; one that does not show what it holds cannot be told.</summary>
    private bool Arrived(string value) =>
        run.Trace.Events.Any(happened => happened.Kind == TraceKind.Deliver && happened.Node == _world.Reader
            && IsBetweenNodes(happened.Message!) && happened.Message!.Body.ToString()?.Contains(value, StringComparison.Ordinal) == true);

    private bool IsCausedByClient(TraceEvent sent) =>
        sent.Cause > 0 && run.Trace.Events[(int)sent.Cause - 1].Message is { } cause && !IsBetweenNodes(cause);

    private static string Time(Seen seen) => CatchUpWorld.InSeconds(seen.At);

    private static bool IsBetweenNodes(Message message) => IsNode(message.From) && IsNode(message.To);

    private static bool IsNode(string name) => name is "left" or "right";
}
