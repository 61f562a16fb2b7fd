using Fundamentals.Exercises.Checking;
using Fundamentals.Replication;

namespace Fundamentals.Exercises;

/// <summary>Exercise 10.5: what a node does with a request while shards move.</summary>
internal static class HandOverRule
{
    public static Exercise<Func<ShardView, long, RoutingDecision>, HandOverCase, RoutingDecision> Make() => new(
        "10.5",
        "Serve, forward or wait",
        nudge: "A request can reach the shard's owner, a node that is about to become the owner, or some other "
            + "node. Which of them may serve it? Which can be sure that the shard is on its way?",
        idea: "Only the owner serves requests (shard.Owner == shard.Me). On any other node, compare epochs. If "
            + "the request's epoch is newer than the node's, the ownership token is still in flight to this "
            + "node. Otherwise the node knows more than the sender and should forward the request.",
        nearly: "if (shard.Owner == shard.Me) return RoutingDecision.Serve; Then wait if "
            + "epoch > shard.Epoch, and forward otherwise. A client sends 0, which is lower than every real epoch.")
    {
        Cases = HandOverCase.Make(),
        Ask = (answer, one, _) => answer(one.Shard, one.Epoch),
        Right = one => one.Right,
        Describe = one => $"{one.Shard}; a request comes {(one.Epoch == 0 ? "from a client, with epoch 0" : $"from a node that believes {one.Shard.Me} is the owner in epoch {one.Epoch}")}",
        Write = decision => $"{nameof(RoutingDecision)}.{decision}",
        WhenSolved = "The owner serves, the next owner waits for the token, and every other node forwards. Each hop "
            + "carries a higher epoch, so requests can't loop. To run the store with your function, pass it as "
            + $"the {nameof(ShardedOptions.RoutingPolicy)} option.",
        WhenWrong = "This decision either puts the shard's data at risk or leaves the request stuck.",
        Mistakes =
        [
            new("Your function always serves the request. Every node then acts as the owner, and none of them sees "
                + "the others' writes.",
                _ => RoutingDecision.Serve),
            new("Your function always forwards, even on the owner, so no request ever gets a response.",
                _ => RoutingDecision.Forward),
            new("Your function always waits, even on the owner, so no request ever gets a response.",
                _ => RoutingDecision.Wait),
            new("Your function lets the next owner serve before it has the token. Its copy is incomplete, so reads "
                + "miss data, and the parts still in flight overwrite new writes.",
                one => one.IsOwner || one.Epoch > one.Shard.Epoch ? RoutingDecision.Serve : RoutingDecision.Forward,
                one => one.Epoch >= one.Shard.Epoch || one.IsOwner ? RoutingDecision.Serve : RoutingDecision.Forward),
            new("Your function never waits. Until the token arrives, the old owner and the next owner send the "
                + "request back and forth in a forwarding loop.",
                one => one.IsOwner ? RoutingDecision.Serve : RoutingDecision.Forward),
            new("Your function never forwards. A request waits forever if it reaches a node that the shard isn't "
                + "moving to.",
                one => one.IsOwner ? RoutingDecision.Serve : RoutingDecision.Wait),
            new("Your function has the epoch comparison reversed. Forward a request with an older epoch, because "
                + "the shard has moved on. Hold a request with a newer epoch until the token arrives.",
                one => one.IsOwner ? RoutingDecision.Serve
                    : one.Epoch < one.Shard.Epoch ? RoutingDecision.Wait : RoutingDecision.Forward,
                one => one.IsOwner ? RoutingDecision.Serve
                    : one.Epoch <= one.Shard.Epoch ? RoutingDecision.Wait : RoutingDecision.Forward),
            new("Your function waits only for the very next epoch. A node may have missed several migrations, so "
                + "the request's epoch can be far ahead of its own.",
                one => one.IsOwner ? RoutingDecision.Serve
                    : one.Epoch == one.Shard.Epoch + 1 ? RoutingDecision.Wait : RoutingDecision.Forward),
            new("Your function holds every forwarded request on a node that isn't the owner. If the request's "
                + "epoch is older than the node's, the shard has already come and gone, so the request would wait "
                + "forever.",
                one => one.IsOwner ? RoutingDecision.Serve
                    : one.Epoch > 0 ? RoutingDecision.Wait : RoutingDecision.Forward),
            new("Your function serves client requests on every node. Only the owner may serve them, because other "
                + "nodes have stale data or none.",
                one => one.Epoch == 0 ? RoutingDecision.Serve : one.Right,
                one => one.Epoch == 0 || one.IsOwner ? RoutingDecision.Serve : RoutingDecision.Forward),
            new("Your function keeps clients waiting on a node that isn't the owner. Epoch 0 doesn't mean that a "
                + "token is in flight, so forward the request.",
                one => !one.IsOwner && one.Epoch == 0 ? RoutingDecision.Wait : one.Right),
            new("Your function does not serve every request on the owner. The node that holds the token serves "
                + "regardless of the request's epoch, which may be 0 or out of date.")
                { OnlyWhere = attempt => attempt.Right == RoutingDecision.Serve },
        ],
    };
}

/// <summary>A request at a node, to try an answer to exercise 10.5 on.</summary>
/// <param name="Shard">What the node knows of the shard.</param>
/// <param name="Epoch">The epoch that came with the request.</param>
internal sealed record HandOverCase(ShardView Shard, long Epoch)
{
    private static readonly string[] Nodes = ["ash", "birch", "cedar", "elm", "fir"];

    /// <summary>Gets a value indicating whether the shard is at the node.</summary>
    public bool IsOwner => Shard.Owner == Shard.Me;

    /// <summary>Gets the solution.</summary>
    public RoutingDecision Right => ShardedReplica.DecideRouting(Shard, Epoch);

    /// <summary>The story of the chapter first: a client at the owner and elsewhere, the old owner, the next one. Then what can happen in longer stories.</summary>
    public static IEnumerable<HandOverCase> Make()
    {
        yield return new(new("cedar", "cedar", 1), 0);
        yield return new(new("ash", "cedar", 1), 0);
        yield return new(new("cedar", "fir", 2), 1);
        yield return new(new("fir", "cedar", 1), 2);
        yield return new(new("fir", "fir", 2), 2);
        var random = new Random(105);
        for (var story = 0; story < 30; story++)
        {
            foreach (var one in Possible(Owners(random), Nodes[random.Next(Nodes.Length)]))
                yield return one;
        }
    }

    /// <summary>Who owns a shard in one epoch after the other, never the same twice in a row.</summary>
    private static List<string> Owners(Random random)
    {
        List<string> owners = [Nodes[random.Next(Nodes.Length)]];
        while (owners.Count < 6)
        {
            var next = Nodes[random.Next(Nodes.Length)];
            if (next != owners[^1])
                owners.Add(next);
        }

        return owners;
    }

    /// <summary>All that can come to a node in a story: it knows an epoch up to which it has missed none of its own; a request comes from a client, or names it as the owner of an epoch that was its own, or is to be.</summary>
    private static IEnumerable<HandOverCase> Possible(List<string> owners, string me)
    {
        for (var known = 1; known <= owners.Count; known++)
        {
            var view = new ShardView(me, owners[known - 1], known);
            yield return new(view, 0);
            for (var epoch = 1; epoch <= owners.Count; epoch++)
            {
                // The first of its own that is yet to come: it cannot have given away what it has not got.
                var isNamed = owners[epoch - 1] == me && (epoch <= known || !owners.Take(epoch - 1).Skip(known).Contains(me));
                if (isNamed && !(epoch > known && view.Owner == me))
                    yield return new(view, epoch);
            }
        }
    }
}
